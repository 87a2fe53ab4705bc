// Statistics and output helpers for the benchmarks.

/** A percentile of sorted values, with `fraction` from 0 to 1; 0 if there are none. */
export function percentile(sorted: readonly number[], fraction: number): number {
  return sorted[Math.ceil((sorted.length - 1) * fraction)] ?? 0
}

export function median(values: readonly number[]): number {
  return percentile(
    values.toSorted((a, b) => a - b),
    0.5,
  )
}

export function milliseconds(value: number): string {
  return `${value < 10 ? value.toFixed(1) : Math.round(value)} ms`
}

export function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

/**
 * The ratio of two means with its standard error, as in `1.32 ± 0.04 x`. The values at one position are of the same
 * turn. The sides swap places at each turn, so two turns make one sample, and the error needs at least three.
 */
export function formatRatio(ours: readonly number[], theirs: readonly number[]): string {
  const ratio = sum(ours) / sum(theirs)
  const residuals = ours.map((value, turn) => value - ratio * (theirs[turn] as number))
  const count = Math.ceil(ours.length / 2)
  const squares = Array.from(
    { length: count },
    (_, n) => sum(residuals.slice(2 * n, 2 * n + 2)) ** 2,
  )
  const error = Math.sqrt((sum(squares) * count) / (count - 1)) / sum(theirs)
  return `${ratio.toFixed(2)} ± ${count < 2 ? '?' : error.toFixed(error < 0.01 ? 3 : 2)} x`
}

/** Prints the mean of a figure; and that of the older build with the ratio, if it took turns too. */
export function printComparison<Turn>(
  label: string,
  [ours = [], older = []]: readonly (readonly Turn[])[],
  figureOf: (turn: Turn) => number,
): void {
  const [our, old] = [ours.map(figureOf), older.map(figureOf)]
  const mean = (values: readonly number[]) => (sum(values) / values.length).toFixed(1)
  const compared = old.length === 0 ? '' : ` | older ${mean(old)} | ${formatRatio(our, old)}`
  print(`  ${label}: ${mean(our)}${compared}`)
}

/** A checkpoint slows whoever is measured next, so the sides swap places at each turn. */
export function inOrderOf<Side>(turn: number, sides: readonly Side[]): readonly Side[] {
  return turn % 2 === 0 ? sides : sides.toReversed()
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
