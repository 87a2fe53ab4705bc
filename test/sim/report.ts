// The result of simulating one seed: its trace, its counters, and the invariant violations (`findings`).

export type SeedReport = {
  readonly seed: number
  readonly findings: readonly string[]
  readonly trace: readonly string[]
  /** How often each event occurred, by name. */
  readonly events: Readonly<Record<string, number>>
  /** How many answers, reads and allocations were verified, by kind. */
  readonly checks: Readonly<Record<string, number>>
  /** How many faults were injected, by kind. */
  readonly faults: Readonly<Record<string, number>>
}

export function emptyReport(seed: number): SeedReport {
  return { seed, findings: [], trace: [], events: {}, checks: {}, faults: {} }
}

/** Counters summed over many runs. */
export class Totals {
  readonly events: Record<string, number> = {}
  readonly checks: Record<string, number> = {}
  readonly faults: Record<string, number> = {}

  add({ events, checks, faults }: SeedReport): this {
    addTo(this.events, events)
    addTo(this.checks, checks)
    addTo(this.faults, faults)
    return this
  }

  lines(): readonly string[] {
    const sum = Object.values(this.checks).reduce((all, count) => all + count, 0)
    return [
      ...linesOf(this.events),
      `operations checked: ${sum}`,
      ...linesOf(this.checks).map(line => `  ${line}`),
      'faults:',
      ...linesOf(this.faults).map(line => `  ${line}`),
    ]
  }
}

function addTo(sums: Record<string, number>, counts: Readonly<Record<string, number>>): void {
  for (const [what, count] of Object.entries(counts)) sums[what] = (sums[what] ?? 0) + count
}

function linesOf(counts: Readonly<Record<string, number>>): readonly string[] {
  return Object.entries(counts).map(([what, count]) => `${what}: ${count}`)
}
