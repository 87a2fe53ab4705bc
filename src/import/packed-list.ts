// A long list in pieces that each fit into a part of a stored import: JSON, deflated, in base64.
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { PART_CHARACTERS_MAX } from '../ledger/index.js'
import { tooLarge } from './refusal.js'

/** Of JSON. So much fits into a part even if it does not compress. */
const PIECE_BYTES_MAX = PART_CHARACTERS_MAX / 2
const PIECES_MAX = 1000

export type ListPiece = { readonly count: number; readonly text: string }

/** @throws FileRefused */
export function* packList(items: Iterable<unknown>): Generator<ListPiece> {
  let lines: string[] = []
  let bytes = 0
  let pieceCount = 0
  const pack = (): ListPiece => {
    const text = deflateRawSync(`[${lines.join()}]`, { level: 1 }).toString('base64')
    if (text.length > PART_CHARACTERS_MAX || ++pieceCount > PIECES_MAX)
      throw tooLarge('has too much that is not carried over to list it all')
    return { count: lines.length, text }
  }
  for (const item of items) {
    const line = JSON.stringify(item)
    const lineBytes = Buffer.byteLength(line)
    if (lines.length > 0 && bytes + lineBytes > PIECE_BYTES_MAX) {
      yield pack()
      lines = []
      bytes = 0
    }
    lines.push(line)
    bytes += lineBytes
  }
  if (lines.length > 0) yield pack()
}

export function unpackList<Item>(text: string): Item[] {
  return JSON.parse(inflateRawSync(Buffer.from(text, 'base64')).toString())
}
