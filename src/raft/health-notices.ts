// Lets a node tell its leader that its disk hangs, or that it cannot serve clients. The leader cannot see either for
// itself: a heartbeat is answered without the disk, and an entry is acknowledged before it is applied. A healthy node
// sends nothing.

import type { NodeId } from './core/index.js'
import { packr } from './frame-packr.js'
import type { Transport } from './ports.js'

/** Frame type. Lower numbers are used by other messages on the same link. */
const HEALTH_NOTICE = 24
/** A notice may be lost, so it is repeated while the fault lasts, and expires unless it is. */
const REPEAT_MS = 2_000
const VALID_MS = 7_000
const SERVING_CHECK_EVERY_MS = 250

type Faults = { readonly isDiskStuck: boolean; readonly cannotServe: boolean }

const NO_FAULTS: Faults = { isDiskStuck: false, cannotServe: false }

export class HealthNotices {
  /** Whether this node can serve clients. Raft cannot judge that, so the rest of the program supplies the check. */
  servingCheck: () => boolean = () => true
  readonly #transport: Pick<Transport, 'sendApplication'>
  readonly #received = new Map<NodeId, Faults & { readonly untilMs: number }>()
  /** The last notice of this node's faults; null once it has been withdrawn. */
  #sent: (Faults & { readonly leaderId: NodeId; readonly atMs: number }) | null = null
  #cannotServe = false
  #nextCheckMs = Number.NEGATIVE_INFINITY

  constructor(transport: Pick<Transport, 'sendApplication'>) {
    this.#transport = transport
  }

  /** What the peer has reported about itself. */
  faultsOf(nodeId: NodeId): Faults {
    return this.#received.get(nodeId) ?? NO_FAULTS
  }

  /** The latest result of this node's `servingCheck`, negated. */
  get cannotServe(): boolean {
    return this.#cannotServe
  }

  /**
   * Called on every tick.
   * @param leaderId 0 if no other node is known to lead
   */
  onTime(nowMs: number, isDiskStuck: boolean, leaderId: NodeId): void {
    for (const [nodeId, { untilMs }] of this.#received)
      if (nowMs >= untilMs) this.#received.delete(nodeId)
    if (nowMs >= this.#nextCheckMs) {
      this.#nextCheckMs = nowMs + SERVING_CHECK_EVERY_MS
      this.#cannotServe = !this.servingCheck()
    }
    const cannotServe = this.#cannotServe
    const sent = this.#sent
    const told = sent ?? NO_FAULTS
    const hasChanged = told.isDiskStuck !== isDiskStuck || told.cannotServe !== cannotServe
    const isRepeatDue =
      sent !== null && (sent.leaderId !== leaderId || nowMs - sent.atMs >= REPEAT_MS)
    if (leaderId === 0 || !(hasChanged || isRepeatDue)) return
    // New faults go at the end, where earlier releases ignore them.
    this.#transport.sendApplication(leaderId, packr.pack([HEALTH_NOTICE, isDiskStuck, cannotServe]))
    const hasFault = isDiskStuck || cannotServe
    this.#sent = hasFault ? { isDiskStuck, cannotServe, leaderId, atMs: nowMs } : null
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, frame: Uint8Array, nowMs: number): boolean {
    // A small number is its own byte, after that of the array. So forwarded commands are not unpacked here.
    if (frame[1] !== HEALTH_NOTICE) return false
    this.#received.set(from, { ...decodeFaults(frame), untilMs: nowMs + VALID_MS })
    return true
  }
}

function decodeFaults(frame: Uint8Array): Faults {
  try {
    const fields = packr.unpack(frame)
    return { isDiskStuck: fields[1] === true, cannotServe: fields[2] === true }
  } catch {
    return NO_FAULTS
  }
}
