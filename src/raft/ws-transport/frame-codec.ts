// Encodes a batch of Raft messages and application frames, in order, as one msgpack array.
import { Packr, Unpackr } from 'msgpackr'
import type { Message } from '../core/index.js'
import { FRAME_ITEMS_MAX } from './limits.js'
import { decodeMessage, type Endpoints, MalformedFrame, type WireMessage } from './message-codec.js'

/** An encoded Raft message, or the raw bytes of an application (non-Raft) frame. */
export type FrameItem = WireMessage | Uint8Array

/** Part of a decoded frame. Consecutive Raft messages are grouped together. */
export type FramePart =
  | { readonly type: 'messages'; readonly messages: readonly Message[] }
  | { readonly type: 'application'; readonly frame: Uint8Array }

// msgpackr's records are stateful, and would make a frame depend on earlier ones.
const packr = new Packr({ useRecords: false })
const unpackr = new Unpackr({ useRecords: false, structuredClone: false })

export function encodeFrame(items: readonly FrameItem[]): Uint8Array {
  return packr.pack(items)
}

/** @throws MalformedFrame on anything that `encodeFrame` does not write */
export function decodeFrame(bytes: Uint8Array, endpoints: Endpoints): FramePart[] {
  const items = unpackItems(bytes)
  const parts: FramePart[] = []
  let messages: Message[] = []
  for (const item of items) {
    if (!(item instanceof Uint8Array)) {
      // The part shares the array, so it also gets the messages that follow.
      if (messages.length === 0) parts.push({ type: 'messages', messages })
      messages.push(decodeMessage(item, endpoints))
      continue
    }
    parts.push({ type: 'application', frame: item })
    messages = []
  }
  return parts
}

function unpackItems(bytes: Uint8Array): readonly unknown[] {
  let items: unknown
  try {
    items = unpackr.unpack(bytes)
  } catch (cause) {
    throw new MalformedFrame('a frame is not msgpack', { cause })
  }
  if (!Array.isArray(items) || items.length > FRAME_ITEMS_MAX)
    throw new MalformedFrame('a frame is not an array of items')
  return items
}
