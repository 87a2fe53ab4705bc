// Reads that wait for their index: at the leader for a round of heartbeats (thesis 6.4), at a follower for the leader's answer.
import type { Index, NodeId } from './types.js'

/** `from` is the node that asked, the leader itself included. */
export type WaitingRead = { readonly from: NodeId; readonly context: number }

type Round = {
  readonly number: number
  /** The commit index when the round began. */
  readonly index: Index
  readonly reads: readonly WaitingRead[]
}

/**
 * The leader's reads. A round of heartbeats is shared by all reads that arrived before it began; later ones gather for
 * the next round. A round proves that no newer leader existed when it began, so its reads must wait for the commit index
 * of that moment.
 */
export class ReadRounds {
  #gathered: WaitingRead[] = []
  /** The rounds in progress, oldest first. */
  #rounds: Round[] = []
  #lastNumber = 0

  get waitingCount(): number {
    return this.#rounds.reduce((count, { reads }) => count + reads.length, this.#gathered.length)
  }

  get hasGathered(): boolean {
    return this.#gathered.length > 0
  }

  /** The number of the newest round in progress, which heartbeats carry; 0 if there is none. */
  get round(): number {
    return this.#rounds.at(-1)?.number ?? 0
  }

  add(read: WaitingRead): void {
    this.#gathered.push(read)
  }

  begin(commit: Index): void {
    this.#rounds.push({ number: ++this.#lastNumber, index: commit, reads: this.#gathered })
    this.#gathered = []
  }

  /** A quorum has answered this round. That also confirms all earlier rounds, whose responses may have been lost. */
  finish(answered: number): readonly Round[] {
    return this.#rounds.splice(0, this.#rounds.findLastIndex(round => round.number <= answered) + 1)
  }

  /** Gives up every read, because this node no longer leads. */
  drop(): readonly WaitingRead[] {
    const reads = [...this.#rounds.flatMap(round => round.reads), ...this.#gathered]
    this.#rounds = []
    this.#gathered = []
    return reads
  }
}

/** Reads that a follower sent on to its leader. An answer may get lost, so none is awaited for longer than two sweeps. */
export class ForwardedReads {
  #recent = new Set<number>()
  #old = new Set<number>()

  get count(): number {
    return this.#recent.size + this.#old.size
  }

  add(context: number): void {
    this.#recent.add(context)
  }

  /** @returns whether the read was still awaited */
  answered(context: number): boolean {
    return this.#recent.delete(context) || this.#old.delete(context)
  }

  /** @returns the contexts given up, which were sent before the sweep before this one */
  sweep(): readonly number[] {
    if (this.count === 0) return []
    const overdue = [...this.#old]
    this.#old = this.#recent
    this.#recent = new Set()
    return overdue
  }

  /** @returns all contexts, given up */
  drop(): readonly number[] {
    if (this.count === 0) return []
    const contexts = [...this.#old, ...this.#recent]
    this.#old = new Set()
    this.#recent = new Set()
    return contexts
  }
}
