// The costs that the test holds, and when one counts as raised.

/** Of one operation, on average. */
export type Cost = {
  readonly statements: number
  /** Of functions in `src`. */
  readonly calls: number
  /** Written to SQLite's write-ahead log. */
  readonly bytes: number
  /** How often each statement runs. */
  readonly texts: { readonly [sql: string]: number }
}

export type Figures = {
  /** The definitions of the indexes of `claims`. */
  readonly indexes: readonly string[]
  readonly costs: { readonly [work: string]: Cost }
}

const GROWTH_MAX = 1.03

/** @returns a sentence for each thing that costs more than was recorded */
export function findRaises(recorded: Figures, measured: Figures): string[] {
  const indexes = measured.indexes.filter(index => !recorded.indexes.includes(index))
  return [
    ...indexes.map(index => `new index: ${index}`),
    ...Object.entries(measured.costs).flatMap(([work, cost]) =>
      raisesOf(recorded.costs[work], cost).map(raise => `${work}: ${raise}`),
    ),
  ]
}

function raisesOf(recorded: Cost | undefined, measured: Cost): string[] {
  if (recorded === undefined) return ['not recorded']
  const texts = Object.keys(measured.texts).filter(sql => !(sql in recorded.texts))
  const counts = (['statements', 'calls', 'bytes'] as const).filter(
    name => measured[name] > recorded[name] * GROWTH_MAX,
  )
  return [
    ...texts.map(sql => `new statement: ${sql}`),
    ...counts.map(name => `${name} rose from ${recorded[name]} to ${measured[name]}`),
  ]
}
