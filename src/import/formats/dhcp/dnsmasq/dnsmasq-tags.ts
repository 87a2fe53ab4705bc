// Which clients have each of dnsmasq's tags.
import {
  allOf,
  anyOf,
  type Condition,
  DECLARED,
  KNOWN,
  named,
  not,
  optionTest,
  STATIC,
  traitTest,
} from '../conditions.js'
import { hexOf, readHex } from '../option-values.js'
import {
  codeOf,
  encodeValues,
  isHostAddress,
  isHostName,
  type Line,
  MAC,
  unquoted,
} from './dnsmasq-syntax.js'

const MAC_BYTES = 6

export const TAG_SETTER =
  /^(?:dhcp-(?:match|name-match|vendorclass|userclass|mac|circuitid|remoteid|subscrid)|tag-if)$/

export const tagOf = (word: string): string => word.replace(/^(?:set|tag|net|interface):/, '')
export const tagsOfHost = ({ values }: Line): string[] =>
  values.filter(value => /^(?:set|net):/.test(value)).map(tagOf)
export const isRequired = (word: string): boolean => /^(?:tag|net|interface):/.test(word)

export class DnsmasqTags {
  /** The tags that depend on the client. One that only hosts with an address have is false for the others. */
  readonly #ofClients = new Map<string, Condition>([
    ['known', DECLARED],
    ['known-othernet', allOf([KNOWN, not(DECLARED)])],
    ['bootp', false],
  ])
  readonly #ofRanges = new Set<string>()
  readonly #derived: readonly Line[]
  readonly #interfaces: ReadonlySet<string>

  /** The hosts without an address that have a whole MAC. */
  readonly #exact: Condition

  /** @param others the names of interfaces of which it is known which ranges are theirs */
  constructor(lines: readonly Line[], others: readonly string[]) {
    const members = new Map<string, Condition[]>()
    const add = (tag: string, when: Condition) =>
      members.get(tag)?.push(when) ?? members.set(tag, [this.#ofClients.get(tag) ?? false, when])
    const isGuest = ({ name, values }: Line) => name === 'dhcp-host' && !values.some(isHostAddress)
    const macs = lines.filter(isGuest).flatMap(({ values }) => values.filter(one => MAC.test(one)))
    this.#exact = anyOf(macs.filter(mac => !mac.includes('*')).map(macTestOf))
    this.#derived = lines.filter(({ name }) => name === 'tag-if')
    this.#interfaces = new Set(
      lines.flatMap(({ name, values }) => (name === 'interface' ? values : [])),
    )
    for (const name of others) this.#ofRanges.add(name)
    for (const line of lines) {
      const { name, values } = line
      if (name === 'dhcp-range') for (const value of values) this.#ofRanges.add(tagOf(value))
      else if (name === 'tag-if') for (const tag of tagsOfHost(line)) add(tag, false)
      else if (TAG_SETTER.test(name)) add(tagOf(values[0] ?? ''), matchOf(line))
      else if (name === 'dhcp-host')
        for (const tag of tagsOfHost(line)) add(tag, isGuest(line) && this.identityOf(line))
    }
    for (const [tag, all] of members) this.#ofClients.set(tag, named(tag, anyOf(all)))
  }

  /** Whom a `dhcp-host` is for. A name or a MAC with stars counts only for a client that has no line of its own. */
  identityOf({ values }: Line): Condition {
    if (values.some(value => value.startsWith('tag:'))) return 'few'
    const macs = values.filter(value => MAC.test(value))
    const ids = values.filter(value => /^id:[^*]/.test(value)).map(id => bytesOf(id.slice(3)))
    const name = macs.length + ids.length === 0 ? values.find(isHostName) : undefined
    const vague = anyOf([
      ...macs.filter(mac => mac.includes('*')).map(macTestOf),
      name !== undefined && nameTestOf(name.replace(/\..*/, '')),
    ])
    return anyOf([
      ...macs.filter(mac => !mac.includes('*')).map(macTestOf),
      traitTest('client_id', ids),
      allOf([vague, not(this.#exact), not(STATIC)]),
    ])
  }

  /** Each call of `given` goes through this many lines. */
  get derivedCount(): number {
    return this.#derived.length
  }

  /** Otherwise it is a range's own, or the name of an interface. */
  dependsOnClient(word: string): boolean {
    return this.#ofClients.has(tagOf(word).replace(/^[!#]/, ''))
  }

  /** @param present those of the range and the host @returns what it takes to have all of some tags */
  given(present: readonly string[]): (words: readonly string[]) => Condition {
    const known = new Map<string, Condition>(present.map(tag => [tag, true]))
    const has = (tag: string): Condition =>
      known.get(tag) ?? this.#ofClients.get(tag) ?? this.#isInterface(tag)
    const hasAll = (words: readonly string[]) =>
      allOf(words.map(tagOf).map(tag => (/^[!#]/.test(tag) ? not(has(tag.slice(1))) : has(tag))))
    for (const line of this.#derived) {
      const when = hasAll(line.values.filter(value => value.startsWith('tag:')))
      for (const tag of tagsOfHost(line)) known.set(tag, named(tag, anyOf([has(tag), when])))
    }
    return hasAll
  }

  /** A request also has the name of the interface on which it came in. */
  #isInterface(tag: string): Condition {
    if (this.#interfaces.size === 1 && this.#interfaces.has(tag)) return true
    if (this.#ofRanges.has(tag)) return false
    return this.#interfaces.has(tag) || tag.endsWith('*') ? 'unknown' : 'few'
  }
}

/** Stars are understood only at its end. */
function macTestOf(text: string): Condition {
  if (!MAC.test(text)) return 'few'
  const all = text.toLowerCase().split(/[:-]/)
  const [type = '01'] = all.splice(0, all.length - MAC_BYTES)
  const bytes = all.slice(0, all.findLastIndex(byte => byte !== '*') + 1)
  if (type !== '01' || bytes.some(byte => byte.includes('*'))) return 'few'
  const digits = bytes.map(byte => byte.padStart(2, '0')).join('')
  return digits === '' || traitTest('mac', [bytes.length === MAC_BYTES ? digits : `${digits}*`])
}

function nameTestOf(name: string): Condition {
  const start = name.toLowerCase().replace(/\*$/, '')
  return traitTest('hostname', [hexOf(start) + (name.endsWith('*') ? '*' : '')])
}

/** Hex with colons, or else a text. */
function bytesOf(text: string): string {
  const hex = /^[\da-f]+(?::[\da-f]+)+$/i.test(text) && readHex(text)
  return typeof hex === 'string' ? hex : hexOf(text)
}

function matchOf({ name, raw: [, what = '', ...values] }: Line): Condition {
  const within = 'anywhere'
  if (name === 'dhcp-vendorclass') return { option: 60, hex: hexOf(unquoted(what)), within }
  if (name === 'dhcp-userclass') return { option: 77, hex: hexOf(unquoted(what)), within }
  if (name === 'dhcp-mac') return macTestOf(unquoted(what))
  if (name === 'dhcp-name-match') return nameTestOf(unquoted(what))
  if (name === 'dhcp-circuitid') return traitTest('circuit_id', [bytesOf(unquoted(what))])
  if (name === 'dhcp-remoteid') return traitTest('remote_id', [bytesOf(unquoted(what))])
  const option = name === 'dhcp-match' ? codeOf(what) : null
  if (option === null) return 'few'
  if (values.length === 0) return optionTest({ option })
  const hex = encodeValues(option, values)
  return typeof hex === 'string' ? optionTest({ option, hex, within }) : 'few'
}
