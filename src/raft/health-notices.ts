// Lets a node tell its leader that its disk hangs, that its main thread is stalled, or that it cannot serve clients.
// The leader cannot see these for itself: a heartbeat is answered without the disk, and an entry is acknowledged before
// it is applied. A healthy node sends nothing.

import type { NodeId } from './core/index.js'
import { packr } from './frame-packr.js'
import type { Transport } from './ports.js'

/** Frame type. Lower numbers are used by other messages on the same link. */
const HEALTH_NOTICE = 24
/** A notice may be lost, so it is repeated while the fault lasts, and expires unless it is. */
const REPEAT_MS = 2_000
const VALID_MS = 7_000

type Faults = {
  readonly isDiskStuck: boolean
  readonly cannotServe: boolean
  readonly isStalled: boolean
}

const NO_FAULTS: Faults = { isDiskStuck: false, cannotServe: false, isStalled: false }

export class HealthNotices {
  /** Whether this node can serve clients, as the main thread last reported. */
  canServe = true
  readonly #transport: Pick<Transport, 'sendApplication'>
  readonly #received = new Map<NodeId, { readonly faults: Faults; readonly untilMs: number }>()
  /** The last notice of this node's faults; null once it has been withdrawn. */
  #sent: (Faults & { readonly leaderId: NodeId; readonly atMs: number }) | null = null
  #ownFaults = NO_FAULTS

  constructor(transport: Pick<Transport, 'sendApplication'>) {
    this.#transport = transport
  }

  /** What the peer has reported about itself. */
  faultsOf(nodeId: NodeId): Faults {
    return this.#received.get(nodeId)?.faults ?? NO_FAULTS
  }

  /** As of the last tick. */
  get ownFaults(): Faults {
    return this.#ownFaults
  }

  /**
   * Called on every tick.
   * @param leaderId 0 if no other node is known to lead
   */
  onTime(
    nowMs: number,
    { isDiskStuck, isStalled }: Omit<Faults, 'cannotServe'>,
    leaderId: NodeId,
  ): void {
    for (const [nodeId, { untilMs }] of this.#received)
      if (nowMs >= untilMs) this.#received.delete(nodeId)
    const cannotServe = isStalled || !this.canServe
    this.#ownFaults = { isDiskStuck, cannotServe, isStalled }
    const sent = this.#sent
    const told = sent ?? NO_FAULTS
    const hasChanged =
      told.isDiskStuck !== isDiskStuck ||
      told.cannotServe !== cannotServe ||
      told.isStalled !== isStalled
    const isRepeatDue =
      sent !== null && (sent.leaderId !== leaderId || nowMs - sent.atMs >= REPEAT_MS)
    if (leaderId === 0 || !(hasChanged || isRepeatDue)) return
    // New faults go at the end, where earlier releases ignore them.
    this.#transport.sendApplication(
      leaderId,
      packr.pack([HEALTH_NOTICE, isDiskStuck, cannotServe, isStalled]),
    )
    const hasFault = isDiskStuck || cannotServe
    this.#sent = hasFault ? { ...this.#ownFaults, leaderId, atMs: nowMs } : null
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, frame: Uint8Array, nowMs: number): boolean {
    // A small number is its own byte, after that of the array. So forwarded commands are not unpacked here.
    if (frame[1] !== HEALTH_NOTICE) return false
    this.#received.set(from, { faults: decodeFaults(frame), untilMs: nowMs + VALID_MS })
    return true
  }
}

function decodeFaults(frame: Uint8Array): Faults {
  try {
    const fields = packr.unpack(frame)
    return {
      isDiskStuck: fields[1] === true,
      cannotServe: fields[2] === true,
      isStalled: fields[3] === true,
    }
  } catch {
    return NO_FAULTS
  }
}
