// The costs that the test holds, and when one counts as raised.

/** Of one operation, on average. */
export type Cost = {
  readonly statements: number
  /** Of functions in `src`; 0 beside many rows, where they are not counted. */
  readonly calls: number
  /** Written to SQLite's write-ahead log; 0 for whole requests, whose state is in memory. */
  readonly bytes: number
  /** Appended to the Raft log. Only whole requests have this count and the next. */
  readonly logBytes?: number
  /** Sent between nodes. */
  readonly messages?: number
  /** How often each statement runs. */
  readonly texts: { readonly [sql: string]: number }
}

export type Figures = {
  /** The definitions of the indexes of `claims`. */
  readonly indexes: readonly string[]
  readonly costs: { readonly [work: string]: Cost }
}

/** Calls and bytes in SQLite depend slightly on the version of Node. The other counts are exact. */
const GROWTH_MAX = { statements: 1, calls: 1.03, bytes: 1.03, logBytes: 1, messages: 1 } as const

type Count = keyof typeof GROWTH_MAX

function countsOf(cost: Cost): Count[] {
  return (Object.keys(GROWTH_MAX) as Count[]).filter(name => name in cost)
}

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

/** Keeps the lower of each count. Otherwise every recording would allow another 3 %. */
export function withoutRises(recorded: Figures, measured: Figures): Figures {
  const costs = Object.entries(measured.costs).map(([work, cost]) => {
    const before = recorded.costs[work] ?? cost
    const lower = countsOf(cost).map(name => [name, Math.min(cost[name] ?? 0, before[name] ?? 0)])
    return [work, { ...cost, ...Object.fromEntries(lower) }]
  })
  return { ...measured, costs: Object.fromEntries(costs) }
}

function raisesOf(recorded: Cost | undefined, measured: Cost): string[] {
  if (recorded === undefined) return ['not recorded']
  const texts = Object.keys(measured.texts).filter(sql => !(sql in recorded.texts))
  const counts = countsOf(measured).filter(
    name => (measured[name] ?? 0) > (recorded[name] ?? 0) * GROWTH_MAX[name],
  )
  return [
    ...texts.map(sql => `new statement: ${sql}`),
    ...counts.map(name => `${name} rose from ${recorded[name]} to ${measured[name]}`),
  ]
}
