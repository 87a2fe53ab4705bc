// Which clients have each of dnsmasq's tags.
import { allOf, anyOf, type Condition, not, optionTest } from './conditions.js'
import { codeOf, encodeValues, isHostAddress, type Line, unquoted } from './dnsmasq-syntax.js'
import { hexOf } from './option-values.js'

export const TAG_SETTER =
  /^(?:dhcp-(?:match|name-match|vendorclass|userclass|mac|circuitid|remoteid|subscrid)|tag-if)$/

export const tagOf = (word: string): string => word.replace(/^(?:set|tag|net|interface):/, '')
export const tagsOfHost = ({ values }: Line): string[] =>
  values.filter(value => /^(?:set|net):/.test(value)).map(tagOf)
export const isRequired = (word: string): boolean => /^(?:tag|net|interface):/.test(word)

export class DnsmasqTags {
  /** The tags that depend on the client. One that only hosts with an address have is false for the others. */
  readonly #ofClients = new Map<string, Condition>([
    ['known', 'unknown'],
    ['known-othernet', 'few'],
    ['bootp', false],
  ])
  readonly #ofRanges = new Set<string>()
  readonly #derived: readonly Line[]
  readonly #interfaces: readonly string[]

  constructor(lines: readonly Line[]) {
    const add = (tag: string, when: Condition) =>
      this.#ofClients.set(tag, anyOf([this.#ofClients.get(tag) ?? false, when]))
    this.#derived = lines.filter(({ name }) => name === 'tag-if')
    this.#interfaces = lines.flatMap(({ name, values }) => (name === 'interface' ? values : []))
    for (const line of lines) {
      const { name, values } = line
      if (name === 'dhcp-range') for (const value of values) this.#ofRanges.add(tagOf(value))
      else if (name === 'tag-if') for (const tag of tagsOfHost(line)) add(tag, false)
      else if (TAG_SETTER.test(name)) add(tagOf(values[0] ?? ''), matchOf(line))
      else if (name === 'dhcp-host')
        for (const tag of tagsOfHost(line)) add(tag, !values.some(isHostAddress) && 'few')
    }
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
      for (const tag of tagsOfHost(line)) known.set(tag, anyOf([has(tag), when]))
    }
    return hasAll
  }

  /** A request also has the name of the interface on which it came in. */
  #isInterface(tag: string): Condition {
    if (this.#interfaces.length > 0 && this.#interfaces.every(name => name === tag)) return true
    if (this.#ofRanges.has(tag)) return false
    return this.#interfaces.includes(tag) || tag.endsWith('*') ? 'unknown' : 'few'
  }
}

function matchOf({ name, raw: [, what = '', ...values] }: Line): Condition {
  const within = 'anywhere'
  if (name === 'dhcp-vendorclass') return { option: 60, hex: hexOf(unquoted(what)), within }
  if (name === 'dhcp-userclass') return { option: 77, hex: hexOf(unquoted(what)), within }
  const option = name === 'dhcp-match' ? codeOf(what) : null
  if (option === null) return 'few'
  if (values.length === 0) return optionTest({ option })
  const hex = encodeValues(option, values)
  return typeof hex === 'string' ? optionTest({ option, hex, within }) : 'few'
}
