// Encoded answers to plain questions. Each is good until a name that was looked at for it changes.
import { serialOf } from '../ledger/index.js'
import type { View } from '../service/index.js'
import { ChangedNames, slotOf } from './changed-names.js'
import { OPT_BYTES } from './plain-query.js'
import { HEADER_BYTES, PLAIN_UDP_BYTES, type Query, type Reply } from './wire.js'

/** About 180,000 usual answers. */
const BYTES_MAX = 32 << 20
/** What the heap spends on an entry besides its characters. */
const OVERHEAD_BYTES = 88
const [REVISION_BYTES, SLOT_BYTES] = [6, 3]
const SLOTS_AT = REVISION_BYTES + 1
const SLOTS_MAX = 16
/** The five numbers that end an SOA, of which the serial is the first. */
const SOA_NUMBERS_BYTES = 20
/** In the header's third byte. */
const TRUNCATED = 2

export class AnswerCache {
  /**
   * By the question's key, oldest first. An entry is one latin1 string, which gives the collector least to do: the
   * revision at which it was made, the count of slots, the slots, the message.
   */
  readonly #entries = new Map<string, string>()
  /** Kept, as a new iterator would walk over all that was deleted. */
  #oldest: Iterator<[string, string]> | null = null
  #bytes = 0
  #changed: ChangedNames | null = null

  constructor(private readonly bytesMax = BYTES_MAX) {}

  /** @param view has every write that was answered before the question came */
  get(query: Query, view: View): Buffer | null {
    if (query.key === null) return null
    const changed = this.#catchUp(view)
    const text = this.#entries.get(query.key)
    const zone = text === undefined ? null : view.reads.zones().longestFor(query.name)
    if (text === undefined || zone === null) return null
    const entry = Buffer.from(text, 'latin1')
    const revision = entry.readUIntBE(0, REVISION_BYTES)
    if (changed.ofZone(zone) > revision) return null
    const messageAt = SLOTS_AT + SLOT_BYTES * (entry[REVISION_BYTES] as number)
    for (let at = SLOTS_AT; at < messageAt; at += SLOT_BYTES)
      if (changed.ofSlot(entry.readUIntBE(at, SLOT_BYTES)) > revision) return null
    return fitTo(query, entry.subarray(messageAt), serialOf(zone))
  }

  /** Keeps the message if it fits every asker. @param reply made since `get` missed, with no await between */
  put({ key }: Query, { lookedAt, isStale }: Reply, message: Buffer): void {
    if (key === null || this.#changed === null || isStale || lookedAt === undefined) return
    const isWhole = ((message[2] as number) & TRUNCATED) === 0
    if (!isWhole || message.length > PLAIN_UDP_BYTES || lookedAt.length > SLOTS_MAX) return
    const entry = Buffer.allocUnsafe(SLOTS_AT + SLOT_BYTES * lookedAt.length + message.length)
    entry.writeUIntBE(this.#changed.revision, 0, REVISION_BYTES)
    let at = entry.writeUInt8(lookedAt.length, REVISION_BYTES)
    for (const name of lookedAt) at = entry.writeUIntBE(slotOf(name), at, SLOT_BYTES)
    entry.set(message, at)
    this.#set(key, entry.toString('latin1'))
  }

  #set(key: string, text: string): void {
    const old = this.#entries.get(key)
    this.#bytes += bytesOf(key, text) - (old === undefined ? 0 : bytesOf(key, old))
    this.#entries.set(key, text)
    while (this.#bytes > this.bytesMax) {
      this.#oldest ??= this.#entries.entries()
      const [oldestKey, oldestText] = this.#oldest.next().value as [string, string]
      this.#entries.delete(oldestKey)
      this.#bytes -= bytesOf(oldestKey, oldestText)
    }
  }

  #catchUp(view: View): ChangedNames {
    if (this.#changed?.catchUp(view)) return this.#changed
    this.#entries.clear()
    this.#oldest = null
    this.#bytes = 0
    this.#changed = new ChangedNames(view)
    return this.#changed
  }
}

function bytesOf(key: string, text: string): number {
  return key.length + text.length + OVERHEAD_BYTES
}

/** Writes in the asker's id and letter case, and into a denial the serial of now. */
function fitTo({ bytes, questionEnd, edns }: Query, message: Buffer, serial: number): Buffer {
  message.writeUInt16BE(bytes.readUInt16BE(0))
  for (let at = HEADER_BYTES; at < questionEnd; at++) message[at] = bytes[at] as number
  const recordsEnd = message.length - (edns === null ? 0 : OPT_BYTES)
  const hasAuthority = message.readUInt16BE(8) > 0
  if (hasAuthority) message.writeUInt32BE(serial, recordsEnd - SOA_NUMBERS_BYTES)
  return message
}
