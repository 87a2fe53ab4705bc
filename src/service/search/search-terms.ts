// Turns what people type or paste into what is searched for, so that every notation finds the same on every surface.
import {
  type Address,
  addressBits,
  type Cidr,
  formatAddress,
  formatCidr,
  parseAddress,
  parseCidr,
  parseMac,
} from '../../ledger/index.js'
import { foldCase, isFailure } from '../../lib/index.js'
import { beginningTest } from '../../store/index.js'

/** `text` is in lower case. An address or CIDR has its canonical spelling. */
export type SearchWord = Reading & {
  /** Whether an address begins with the word, in any notation. */
  readonly begins: ReturnType<typeof beginningTest>
}

type Reading = { readonly text: string } & (
  | { readonly type: 'text' }
  /** `text` stays as it was typed: twelve digits may also be a serial number. */
  | { readonly type: 'mac'; readonly mac: string }
  | { readonly type: 'cidr'; readonly cidr: Cidr }
  /** Unless a mask or port shows that it `isComplete`, .10 may be the beginning of .100. */
  | { readonly type: 'address'; readonly address: Address; readonly isComplete: boolean }
)

/** All must match. */
export type SearchTerms = {
  readonly words: readonly SearchWord[]
  /** From "vlan 10" or "vlan10", which is not among the words. */
  readonly vlanId: number | null
}

const VLAN = /(?<!\S)vlan\s*(\d{1,4})(?!\S)/
const SPACE_BEFORE_MASK = /(?<=\d\.\d{1,3})\s+(?:(?:net)?mask\s+)?(?=255(?:\.\d{1,3}){3}(?!\S))/g
const WITH_MASK = /^([^/]+)\/([\d.]+)$/
const URL_OR_HOST = /^(?:\w+:\/\/)?([^/]+)/
const WITH_PORT = /^(\[.+\]|[\d.]+):\d+$/
const PADDED_IPV4 = /^\d{1,3}(?:\.\d{1,3}){3}$/
/** The last octet has only its padding so far. */
const PADDED_BEGINNING = /^(?=.*\b0\d.*\.)(?:\d{3}\.){3}00?$/
/** Not with a last group of `0`, which only the padding of the others tells from a whole group. */
const IPV6_BEGINNING = /^[23f][\da-f]{3}(?::[\da-f]{0,4})+(?<!:0)$/
/** As `arp` prints it on BSD and macOS: 0:1b:2:a:bc:d. */
const UNPADDED_MAC = /^[\da-f]{1,2}(?::[\da-f]{1,2}){5}$/
/** As `dig` prints it. After a single label the dot stays, since `web.` narrows a search. */
const NAME_WITH_FINAL_DOT = /^(?:[\w*-]+\.)+[a-z][\w-]*\.$/

export function searchTerms(pasted: string): SearchTerms {
  const text = foldCase(pasted).replace(SPACE_BEFORE_MASK, '/')
  const vlan = VLAN.exec(text)?.[1]
  const words = text.replace(VLAN, '').split(/\s+/).filter(Boolean)
  return {
    words: withoutRepetitions(words).map(searchWord),
    vlanId: vlan === undefined ? null : Number(vlan),
  }
}

/** Several words never become one, because a search for a single word has rules of its own. */
function withoutRepetitions(words: readonly string[]): readonly string[] {
  const distinct = [...new Set(words)]
  return distinct.length > 1 ? distinct : words.slice(0, 2)
}

/** The one word of a search; null if it has more conditions, or none. */
export function onlyWord({ words, vlanId }: SearchTerms): SearchWord | null {
  return words.length === 1 && vlanId === null ? (words[0] ?? null) : null
}

/** The prefix that the whole search names, without its host bits; null for anything else, such as a single address. */
export function typedPrefix(pasted: string): Cidr | null {
  const cidr = readMasked(foldCase(pasted).replace(SPACE_BEFORE_MASK, '/').trim())?.cidr
  return cidr && cidr.prefixLength < addressBits(cidr.family) ? cidr : null
}

/** The terms as the search index takes them. It reads a bare address as a beginning, and a CIDR exactly. */
export function indexTerms({ words, vlanId }: SearchTerms) {
  const texts = words.map(word =>
    word.type === 'address' && word.isComplete
      ? `${word.text}/${addressBits(word.address.family)}`
      : word.text,
  )
  return { text: texts.join(' '), vlanId }
}

function searchWord(word: string): SearchWord {
  const reading = readWord(word)
  return { ...reading, begins: beginningTest(reading.text) }
}

function readWord(word: string): Reading {
  if (PADDED_BEGINNING.test(word)) return { type: 'text', text: word }
  if (NAME_WITH_FINAL_DOT.test(word)) return { type: 'text', text: word.slice(0, -1) }
  const text = UNPADDED_MAC.test(word) ? word.replace(/\b(?=\w\b)/g, '0') : word
  const mac = parseMac(text)
  if (mac !== null) return { type: 'mac', text, mac }
  const address = WITH_MASK.test(text) ? maskedWord(text) : addressWord(text)
  if (address !== null) return address
  const isIpv6 = IPV6_BEGINNING.test(text)
  return { type: 'text', text: isIpv6 ? text.replace(/:(?=\w{4})0{1,3}/g, ':') : text }
}

/** Accepts a scheme, port or path around the address. */
function addressWord(text: string): Reading | null {
  const authority = URL_OR_HOST.exec(text)?.[1] ?? ''
  const host = WITH_PORT.exec(authority)?.[1] ?? authority
  const address = readAddress(host)
  return address === null ? null : wordOf(address, host !== text)
}

/** 10.0.0.0/24 is a network; 10.0.0.5/24 and 10.0.0.5/32 are an address. */
function maskedWord(text: string): Reading | null {
  const masked = readMasked(text)
  if (masked === null) return null
  const { address, cidr } = masked
  if (cidr.first !== address.value || cidr.prefixLength === addressBits(address.family))
    return wordOf(address, true)
  return { type: 'cidr', text: formatCidr(cidr), cidr }
}

function readMasked(text: string): { address: Address; cidr: Cidr } | null {
  const [, host = '', mask = ''] = WITH_MASK.exec(text) ?? []
  const address = readAddress(host)
  if (address === null) return null
  const cidr = parseCidr(`${formatAddress(address.family, address.value)}/${prefixLengthOf(mask)}`)
  return isFailure(cidr) ? null : { address, cidr }
}

/** 255.255.255.0 gives 24. Anything but a dotted mask is returned as it is. */
function prefixLengthOf(mask: string): string {
  const bits = parseAddress(mask)?.value.toString(2) ?? ''
  return bits.length === addressBits(4) && /^1+0*$/.test(bits)
    ? String(bits.lastIndexOf('1') + 1)
    : mask
}

/** Accepts brackets, a zone, and octets that are padded with zeros, as printers show them. */
function readAddress(host: string): Address | null {
  const bare = host.replace(/^\[(.+)\]$/, '$1')
  if (PADDED_IPV4.test(bare)) return parseAddress(bare.split('.').map(Number).join('.'))
  return bare.includes(':') ? parseAddress(bare.replace(/%.+$/, '')) : null
}

function wordOf(address: Address, isComplete: boolean): Reading {
  const text = formatAddress(address.family, address.value)
  return { type: 'address', text, address, isComplete }
}
