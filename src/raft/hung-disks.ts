// Lets a node tell its leader that its disk hangs. The leader cannot see that for itself unless an entry is waiting,
// because a heartbeat is answered without the disk.

import type { NodeId } from './core/index.js'
import { packr } from './frame-packr.js'
import type { Transport } from './ports.js'

/** Frame type. Lower numbers are used by other messages on the same link. */
const DISK_NOTICE = 24
/** A notice may be lost, so it is repeated while the disk hangs, and expires unless it is. */
const REPEAT_MS = 2_000
const VALID_MS = 7_000

export class HungDisks {
  readonly #transport: Pick<Transport, 'sendApplication'>
  /** When each peer's notice expires. */
  readonly #hungUntilMs = new Map<NodeId, number>()
  /** The last notice that this node's disk hangs; null once it has been withdrawn. */
  #sent: { readonly leaderId: NodeId; readonly atMs: number } | null = null

  constructor(transport: Pick<Transport, 'sendApplication'>) {
    this.#transport = transport
  }

  /** Whether the peer has reported that its disk hangs. */
  has(nodeId: NodeId): boolean {
    return this.#hungUntilMs.has(nodeId)
  }

  /**
   * Called on every tick.
   * @param leaderId 0 if no other node is known to lead
   */
  onTime(nowMs: number, isOwnDiskHung: boolean, leaderId: NodeId): void {
    for (const [nodeId, untilMs] of this.#hungUntilMs)
      if (nowMs >= untilMs) this.#hungUntilMs.delete(nodeId)
    const sent = this.#sent
    const isRepeatDue = sent?.leaderId !== leaderId || nowMs - sent.atMs >= REPEAT_MS
    const isNoticeDue = isOwnDiskHung ? isRepeatDue : sent !== null
    if (leaderId === 0 || !isNoticeDue) return
    this.#transport.sendApplication(leaderId, packr.pack([DISK_NOTICE, isOwnDiskHung]))
    this.#sent = isOwnDiskHung ? { leaderId, atMs: nowMs } : null
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, frame: Uint8Array, nowMs: number): boolean {
    // A small number is its own byte, after that of the array. So forwarded commands are not unpacked here.
    if (frame[1] !== DISK_NOTICE) return false
    if (saysHung(frame)) this.#hungUntilMs.set(from, nowMs + VALID_MS)
    else this.#hungUntilMs.delete(from)
    return true
  }
}

function saysHung(frame: Uint8Array): boolean {
  try {
    return packr.unpack(frame)[1] === true
  } catch {
    return false
  }
}
