// What one side gave to programs, step by step.
import { masked } from './masks.js'

export class Transcript {
  readonly results = new Map<string, unknown>()
  /** The steps for which the old build has no route or flag. The other sides leave them out, to stay in its state. */
  readonly unknown: Set<string>

  /** @param old the old build's transcript, unless this is it */
  constructor(readonly old: Transcript | null = null) {
    this.unknown = old?.unknown ?? new Set()
  }

  /** A step that comes again gets a number. */
  note(step: string, result: unknown): void {
    const first = masked(step)
    let name = first
    for (let count = 2; this.results.has(name); count++) name = `${first} #${count}`
    this.results.set(name, result)
  }
}
