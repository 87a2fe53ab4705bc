// The commands that this node has submitted and that still wait for an outcome, keyed by their sequence number.
import type { Outcome } from '../ledger/index.js'
import { type Deferred, deferred } from '../lib/index.js'

/** Somewhat less than 2 Mbit/s, the slowest link that is supported. */
const SLOW_LINK_BYTES_PER_MS = 150

export type PendingCommand = {
  readonly sequence: number
  readonly bytes: Uint8Array
  /** Monotonic time at which the caller stops waiting, ms. */
  readonly deadlineMs: number
  readonly outcome: Deferred<Outcome>
  /** Number of times it was sent to a leader. 0 guarantees that it is in no log. */
  sendCount: number
  /** The term of the leader to which it was last sent; 0 if it was not sent, or was refused. */
  sentInTerm: number
  /** Monotonic time at which it is resent if still pending, ms. */
  resendAtMs: number
}

export class PendingCommands {
  readonly #bySequence = new Map<number, PendingCommand>()
  #bytes = 0

  /**
   * How long the pending commands may take to reach the leader and return as log entries. Resending them earlier only
   * adds to the congestion: three copies of a 512 KiB command occupy a 2 Mbit/s link for six seconds each way.
   */
  get transferMs(): number {
    return (2 * this.#bytes) / SLOW_LINK_BYTES_PER_MS
  }

  get size(): number {
    return this.#bySequence.size
  }

  /** The lowest pending sequence, or `next` if there is none. Relies on Map insertion order and rising sequences. */
  awaitedFrom(next: number): number {
    const first = this.#bySequence.keys().next()
    return first.done === true ? next : first.value
  }

  add(
    sequence: number,
    { bytes, deadlineMs }: Pick<PendingCommand, 'bytes' | 'deadlineMs'>,
  ): PendingCommand {
    const command: PendingCommand = {
      sequence,
      bytes,
      deadlineMs,
      outcome: deferred<Outcome>(),
      sendCount: 0,
      sentInTerm: 0,
      resendAtMs: 0,
    }
    this.#bySequence.set(sequence, command)
    this.#bytes += bytes.length
    return command
  }

  get(sequence: number): PendingCommand | undefined {
    return this.#bySequence.get(sequence)
  }

  /** Whether its outcome is still awaited. */
  has(command: PendingCommand): boolean {
    return this.#bySequence.has(command.sequence)
  }

  all(): IterableIterator<PendingCommand> {
    return this.#bySequence.values()
  }

  resolve(sequence: number, outcome: Outcome): void {
    const command = this.#bySequence.get(sequence)
    if (command === undefined) return
    this.#bySequence.delete(sequence)
    this.#bytes -= command.bytes.length
    command.outcome.resolve(outcome)
  }

  reject(command: PendingCommand, error: Error): void {
    if (!this.#bySequence.delete(command.sequence)) return
    this.#bytes -= command.bytes.length
    command.outcome.reject(error)
  }
}
