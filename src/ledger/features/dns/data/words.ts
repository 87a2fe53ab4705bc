// The words and quoted strings of a zone file (RFC 1035, section 5.1).

/** One character for each byte. */
export type Bytes = string

export const STRING_BYTES_MAX = 255
const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`
/** The value in `alpn="h2"` stays with its key. A quote that is never closed becomes a word of its own. */
const WORD = new RegExp(String.raw`${QUOTED}|(?:[^\s"\\]|\\.)+(?:(?<==)${QUOTED})?|\S`, 'gs')

/** With their quotes and escapes. */
export function wordsOfData(text: string): string[] {
  return text.match(WORD) ?? []
}

/** null if a quote or an escape is not closed, or is no byte. */
export function bytesOfWord(word: string): Bytes | null {
  if (word === '"' || word === '\\') return null
  let isValid = true
  const bytes = bytesOfText(word.startsWith('"') ? word.slice(1, -1) : word).replace(
    /\\(\d{1,3}|.)/gs,
    (_, escaped: string) => {
      if (!/^\d/.test(escaped)) return escaped
      isValid &&= escaped.length === 3 && Number(escaped) <= 255
      return String.fromCharCode(Number(escaped))
    },
  )
  return isValid ? bytes : null
}

export function quoted(bytes: Bytes): string {
  const escaped = (byte: string) => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`
  return `"${bytes.replace(/[^ -~]|["\\]/g, escaped)}"`
}

/** In UTF-8. */
export function bytesOfText(text: string): Bytes {
  return /^[ -~]*$/.test(text)
    ? text
    : Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('')
}

/** What is not UTF-8 becomes U+FFFD. */
export function textOfBytes(bytes: Bytes): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  return decoder.decode(Uint8Array.from(bytes, byte => byte.charCodeAt(0)))
}

export function bytesOfHex(hex: string): Bytes | null {
  return /^[\da-f]*$/i.test(hex) && hex.length % 2 === 0
    ? hex.replace(/../g, pair => String.fromCharCode(Number.parseInt(pair, 16)))
    : null
}

export function hexOf(bytes: Bytes): string {
  return bytes.replace(/./gs, byte => byte.charCodeAt(0).toString(16).padStart(2, '0'))
}

export function bytesOfBase64(text: string): Bytes | null {
  return /^[A-Za-z\d+/]+={0,2}$/.test(text) && text.length % 4 === 0 ? atob(text) : null
}

/** Highest byte first. */
export function bytesOfNumber(value: number | bigint, byteCount: number): Bytes {
  return bytesOfHex(value.toString(16).padStart(2 * byteCount, '0')) ?? ''
}

export function numberOfBytes(bytes: Bytes): number {
  return Number.parseInt(hexOf(bytes), 16)
}

/** Each after its length. null if one is null or too long. */
export function withLengths(strings: readonly (Bytes | null)[]): Bytes | null {
  return strings.every(bytes => bytes !== null && bytes.length <= STRING_BYTES_MAX)
    ? strings.map(bytes => `${String.fromCharCode(bytes?.length ?? 0)}${bytes}`).join('')
    : null
}

/** The inverse of `withLengths`; null if the last one is cut short. */
export function withoutLengths(bytes: Bytes): Bytes[] | null {
  const strings: Bytes[] = []
  for (let at = 0; at < bytes.length; at += 1 + bytes.charCodeAt(at)) {
    if (at + 1 + bytes.charCodeAt(at) > bytes.length) return null
    strings.push(bytes.slice(at + 1, at + 1 + bytes.charCodeAt(at)))
  }
  return strings
}
