// A human-readable log of what happened in one simulated cluster (a "world"), ordered by virtual time.

export type Trace = {
  /** @param who a node id, or the name of another actor */
  add(who: number | string, what: string): void
}

const LINES_KEPT = 50_000

export class WorldTrace implements Trace {
  readonly lines: string[] = []

  constructor(readonly nowMs: () => number) {}

  add(who: number | string, what: string): void {
    if (this.lines.length >= LINES_KEPT) return
    const time = (this.nowMs() / 1000).toFixed(4).padStart(9)
    const actor = (typeof who === 'number' ? `node ${who}` : who).padEnd(9)
    this.lines.push(`${time} s  ${actor} ${what}`)
  }
}
