// Turns the words of a DHCP option's value into its bytes, and back. Bytes are in hex.
import type { OptionType } from './option-table.js'

/** What servers write in different ways. `Why` says why a word cannot be read. */
export type OptionSpelling<Why> = {
  /** A name may stand for several. */
  addresses(word: string): readonly string[] | Why
  bytes(word: string, part: 'text' | 'bytes'): string | Why
}

const NAME = /^(?=.{1,254}$)[\w-]{1,63}(?:\.[\w-]{1,63})*\.?$/
const POINTER = 0xc0

export const hexOf = (value: string | readonly number[]): string =>
  Buffer.from(value as string).toString('hex')
export const textOf = (hex: string): string => Buffer.from(hex, 'hex').toString()
export const hexOfAddress = (ip: string): string => hexOf(ip.split('.').map(Number))

/** A valid name as DNS and DHCP send it (RFC 1035, 3.1). */
export function nameBytesOf(name: string): number[] {
  return [...name.split('.'), ''].flatMap(label => [
    label.length,
    ...Array.from(label, letter => letter.charCodeAt(0)),
  ])
}

/** A list of valid names, each of which ends in a pointer if an earlier one ends alike (RFC 3397). */
export function compressedNameBytesOf(names: readonly string[]): number[] {
  const bytes: number[] = []
  const starts = new Map<string, number>()
  for (const name of names) {
    const labels = name.split('.')
    let end = [0]
    for (const [at, label] of labels.entries()) {
      const tail = labels.slice(at).join('.')
      const start = starts.get(tail)
      if (start !== undefined) {
        end = [POINTER | (start >> 8), start & 255]
        break
      }
      starts.set(tail, bytes.length)
      bytes.push(label.length, ...Buffer.from(label, 'latin1'))
    }
    bytes.push(...end)
  }
  return bytes
}

/** @returns null if the words are not of that type */
export function encodeWords<Why>(
  type: OptionType,
  words: readonly string[],
  spelling: OptionSpelling<Why>,
): string | Why | null {
  const parts = type.replace(/[*+]$/, '').split(' ')
  const [repeatsAll, repeatsLast] = [type.endsWith('*'), type.endsWith('+')]
  const surplus = repeatsAll ? words.length % parts.length : words.length - parts.length
  if (words.length < parts.length || (surplus > 0 && !repeatsLast)) return null
  const pieces = words.map((word, at) =>
    encodePart(parts[repeatsAll ? at % parts.length : at] ?? parts.at(-1), word, spelling),
  )
  const failure = pieces.find(piece => typeof piece !== 'string')
  return failure === undefined ? pieces.join('') : failure
}

function encodePart<Why>(
  part: string | undefined,
  word: string,
  spelling: OptionSpelling<Why>,
): string | Why | null {
  if (part === 'text' || part === 'bytes') return spelling.bytes(word, part)
  if (part === 'ip') {
    const found = spelling.addresses(word)
    return Array.isArray(found) ? found.map(hexOfAddress).join('') : (found as Why)
  }
  if (part === 'name') {
    const name = word.replaceAll('"', '')
    return NAME.test(name) ? hexOf(nameBytesOf(name.replace(/\.$/, ''))) : null
  }
  if (part === 'flag')
    return /^(?:true|on|1)$/i.test(word) ? '01' : /^(?:false|off|0)$/i.test(word) ? '00' : null
  const bits = Number(/^[ui](8|16|32)$/.exec(part ?? '')?.[1])
  const value = /^(?:-?\d+|0x[\da-f]+)$/i.test(word) ? Number(word) : Number.NaN
  if (!(value >= -(2 ** (bits - 1)) && value < 2 ** bits)) return null
  return (value < 0 ? value + 2 ** bits : value).toString(16).padStart(bits / 4, '0')
}

/** Like `namesIn`, it gives nothing if the bytes are not of that form. */
export function addressesIn(hex: string): string[] {
  const groups = hex.length % 8 === 0 ? (hex.match(/.{8}/g) ?? []) : []
  return groups.map(group => Buffer.from(group, 'hex').join('.'))
}

/** A name may end in a pointer into an earlier one (RFC 3397). */
export function namesIn(hex: string): string[] {
  const bytes = Buffer.from(hex, 'hex')
  const names: string[] = []
  const tails = new Map<number, string>()
  for (let at = 0; at < bytes.length;) {
    const starts: number[] = []
    for (; bytes[at] && Number(bytes[at]) < POINTER; at += 1 + Number(bytes[at])) starts.push(at)
    const isPointer = bytes[at++] !== 0
    const target = isPointer ? (Number(bytes[at - 1]) - POINTER) * 256 + Number(bytes[at++]) : null
    let name = target === null ? '' : tails.get(target)
    if (name === undefined) return []
    for (const start of starts.reverse()) {
      name = `${bytes.toString('latin1', start + 1, start + 1 + Number(bytes[start]))}.${name}`
      tails.set(start, name)
    }
    names.push(name.slice(0, -1))
  }
  return names
}
