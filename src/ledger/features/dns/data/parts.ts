// The parts that the data of a record is made of, each as words of a zone file and as bytes of a message.

import { ownerNameOf } from '../../../core/dns/names.js'
import {
  type Bytes,
  bytesOfBase64,
  bytesOfHex,
  bytesOfNumber,
  bytesOfWord,
  hexOf,
  numberOfBytes,
  quoted,
  withLengths,
  withoutLengths,
} from './words.js'

/** Both ways, null says that it is not valid. */
export type Part = {
  /** Its length at the start of these bytes. Without it, the part takes all words and bytes that are left. */
  readonly lengthIn?: (bytes: Bytes) => number
  readonly read: (words: readonly string[]) => Bytes | null
  readonly show: (bytes: Bytes) => string | null
}

function unsigned(byteCount: number): Part {
  return {
    lengthIn: () => byteCount,
    read: ([word = '']) =>
      /^\d+$/.test(word) && Number(word) < 256 ** byteCount
        ? bytesOfNumber(Number(word), byteCount)
        : null,
    show: bytes => (bytes.length === byteCount ? String(numberOfBytes(bytes)) : null),
  }
}

export const uint8 = unsigned(1)
export const uint16 = unsigned(2)

/** A full name, or a lone dot. */
export const name: Part = {
  lengthIn(bytes) {
    let at = 0
    while (bytes.charCodeAt(at) > 0) at += 1 + bytes.charCodeAt(at)
    return at + 1
  },
  read([word = '']) {
    const labels = word === '.' ? [] : ownerNameOf(word)?.split('.')
    return labels === undefined ? null : withLengths([...labels, ''])
  },
  show(bytes) {
    const labels = withoutLengths(bytes)
    if (labels?.pop() !== '' || labels.some(label => label.includes('.'))) return null
    return labels.length === 0 ? '.' : ownerNameOf(labels.join('.'))
  },
}

export const strings: Part = {
  read: words => withLengths(words.map(bytesOfWord)),
  show: bytes => withoutLengths(bytes)?.map(quoted).join(' ') || null,
}

export const string: Part = { ...strings, lengthIn: bytes => 1 + bytes.charCodeAt(0) }

export const tag: Part = { ...string, show: bytes => /^.([a-z\d]+)$/is.exec(bytes)?.[1] ?? null }

/** One string of any length. */
export const text: Part = {
  read: ([word, ...others]) => (word === undefined || others.length > 0 ? null : bytesOfWord(word)),
  show: quoted,
}

export const hex: Part = {
  read: words => bytesOfHex(words.join('')),
  show: bytes => hexOf(bytes) || null,
}

export const base64: Part = {
  read: words => bytesOfBase64(words.join('')),
  show: bytes => btoa(bytes) || null,
}

/** `\# 2 beef` (RFC 3597). */
export const opaque: Part = {
  read([mark, length = '', ...words]) {
    const bytes = mark === '\\#' && /^\d+$/.test(length) ? hex.read(words) : null
    return bytes?.length === Number(length) ? bytes : null
  },
  show: bytes => `\\# ${bytes.length} ${hexOf(bytes)}`.trimEnd(),
}

export function readParts(parts: readonly Part[], words: readonly string[]): Bytes | null {
  if (parts.at(-1)?.lengthIn && words.length !== parts.length) return null
  const all = parts.map((part, at) =>
    part.read(words.slice(at, part.lengthIn ? at + 1 : undefined)),
  )
  return all.includes(null) ? null : all.join('')
}

export function showParts(parts: readonly Part[], bytes: Bytes): string | null {
  let rest = bytes
  const all = parts.map(({ lengthIn, show }) => {
    const own = rest.slice(0, lengthIn?.(rest))
    rest = rest.slice(own.length)
    return show(own)
  })
  return all.includes(null) || rest !== '' ? null : all.join(' ').trimEnd()
}
