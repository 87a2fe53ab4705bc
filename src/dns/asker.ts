// The other end of one question, whichever transport brought it.
import type { ZoneKey } from '../ledger/index.js'

export type Asker = {
  readonly address: string
  /** What signing adds to each message, if the question was signed. */
  readonly signatureBytes?: number
  /** Whether it signed rightly with the zone's key for transfers. */
  readonly hasTransferKey?: boolean
  /** The key for updates with which it signed rightly. */
  readonly updateKey?: ZoneKey | null
  /**
   * Sends one of several messages; null over UDP. Resolves once it is written, and not in this event loop turn.
   * @throws when the connection is gone
   */
  readonly stream: ((message: Buffer) => Promise<void>) | null
  /** Sends the last message. With null, nothing is sent and a connection is closed. Call it exactly once. */
  finish(message: Buffer | null): void
}

export const dropReasons = [
  'not-allowed',
  'not-a-question',
  'overloaded',
  'too-many-connections',
  'too-long',
  'send-failed',
] as const
export type DropReason = (typeof dropReasons)[number]

/** What a transport needs of the server. */
export type Receiver = {
  allows(address: string): boolean
  receive(bytes: Buffer, asker: Asker): void
  countDrop(reason: DropReason): void
}
