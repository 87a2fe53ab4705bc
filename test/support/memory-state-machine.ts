// A state machine that only lists the commands applied to it. A power cut reverts it to its last durable index.
import { createHash } from 'node:crypto'
import { assert } from '../../src/lib/index.js'
import type { Membership, SnapshotMark } from '../../src/raft/core/index.js'
import type { ApplyEntry, StateMachine } from '../../src/raft/ports.js'

export type AppliedCommand = {
  readonly index: number
  readonly term: number
  readonly timeMs: number
  readonly text: string
}

export class MemoryStateMachine implements StateMachine {
  /** The highest index that survives a power cut. By default everything does. */
  durable: 'all' | number = 'all'
  /** While set, every apply throws. */
  failure: Error | null = null
  /** The number of entries in each `apply` call. */
  readonly slices: number[] = []
  commands: AppliedCommand[] = []
  /** Every membership and the index where it was decided. */
  memberships: { readonly index: number; readonly membership: Membership }[]
  #applied: Omit<SnapshotMark, 'membership'> = { index: 0, term: 0, timeMs: 0 }
  /** The log position after each applied index, so that a power cut can go back to it. */
  readonly #positionsByIndex = new Map<number, Omit<SnapshotMark, 'membership'>>()

  constructor(membership: Membership) {
    this.memberships = [{ index: 0, membership }]
  }

  get applied(): SnapshotMark {
    const membership = this.memberships.at(-1)?.membership
    assert(membership !== undefined, 'there is always a membership')
    return { ...this.#applied, membership }
  }

  get texts(): string[] {
    return this.commands.map(command => command.text)
  }

  apply(entries: readonly ApplyEntry[]): undefined {
    if (this.failure !== null) throw this.failure
    this.slices.push(entries.length)
    for (const { index, term, timeMs, kind, data, membership } of entries) {
      if (index <= this.#applied.index) continue
      assert(index === this.#applied.index + 1, 'entries are applied without a gap')
      assert(timeMs >= this.#applied.timeMs, 'time never goes back along the log')
      assert((kind === 'membership') === (membership !== null), 'changes carry their membership')
      if (membership !== null) this.memberships.push({ index, membership })
      if (kind === 'command')
        this.commands.push({ index, term, timeMs, text: Buffer.from(data).toString() })
      this.#applied = { index, term, timeMs }
      this.#positionsByIndex.set(index, this.#applied)
    }
  }

  /** A hash of the commands up to `index`. As in the real store, entries that change nothing do not affect it. */
  historyAt(index: number): Uint8Array | null {
    if (index > this.#applied.index) return null
    const hash = createHash('sha256')
    for (const command of this.commands)
      if (command.index <= index) hash.update(`${command.index} ${command.text}\n`)
    return hash.digest()
  }

  durableIndex(): number {
    return this.durable === 'all'
      ? this.#applied.index
      : Math.min(this.durable, this.#applied.index)
  }

  /** @returns a function that restores the current state */
  backUp(): () => void {
    const { commands, memberships } = this
    const applied = this.#applied
    return () => {
      this.commands = commands.filter(({ index }) => index <= applied.index)
      this.memberships = memberships.filter(({ index }) => index <= applied.index)
      this.#applied = applied
    }
  }

  /** Simulates a power cut: drops everything that was not durable. */
  dropUndurableState(): void {
    const durable = this.durableIndex()
    this.#applied = this.#positionsByIndex.get(durable) ?? { index: 0, term: 0, timeMs: 0 }
    this.commands = this.commands.filter(command => command.index <= durable)
    this.memberships = this.memberships.filter(({ index }) => index <= durable)
  }
}
