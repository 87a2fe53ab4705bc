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
