// The classes of a dhcpd.conf, and whom its pools let in.
import { allOf, anyOf, type Condition, KNOWN, named, not } from '../conditions.js'
import { restriction, type Setting } from '../settings.js'
import { quoted, type Statement, tokensOf } from './dhcpd-syntax.js'
import type { DhcpdTests } from './dhcpd-tests.js'

type Class = {
  readonly test: Condition
  /** What its subclasses are told apart by. */
  readonly subject: string | undefined
  readonly values: string[]
  members?: Condition
}

const PERMITTED = new Map<string, Condition>([
  ['known-clients', KNOWN],
  ['unknown-clients', not(KNOWN)],
  ['all-clients', true],
  ['dynamic-bootp-clients', false],
])

export const isPermit = ({ words: [word] }: Statement): boolean =>
  word === 'allow' || word === 'deny'

/** Ask for members only when the whole file is read, as subclasses may come anywhere. */
export class DhcpdClasses {
  readonly #classes = new Map<string, Class>()

  constructor(readonly tests: DhcpdTests) {}

  /** @returns who is in this class or subclass */
  declare(statement: Statement): () => Condition {
    const [kind, name = ''] = statement.words
    if (kind === 'subclass') {
      const [parent, value] = [this.#classes.get(name), tokensOf(statement).slice(2).join(' ')]
      if (parent?.subject === undefined) return () => 'few'
      parent.values.push(value)
      const members = named(name, allOf([parent.test, this.tests.equals(parent.subject, [value])]))
      return () => members
    }
    const matches = (statement.inside ?? [])
      .filter(({ words }) => words[0] === 'match' || words[0] === 'spawn')
      .map(tokensOf)
    const test = matches.find(tokens => /^if$/i.test(tokens[1] ?? ''))
    const key = matches.find(tokens => tokens !== test)
    const isSpawning = /^spawn$/i.test(key?.[0] ?? '')
    const subject = key?.slice(isSpawning ? 2 : 1).join(' ')
    const own = test ? this.tests.conditionOf(test.slice(2), true) : key !== undefined || 'few'
    // A class that is declared again keeps its test.
    if (matches.length > 0 || !this.#classes.has(name))
      this.#classes.set(name, {
        test: own,
        subject,
        values: [],
        ...(isSpawning && { members: named(name, allOf([own, this.#spawns(String(subject))])) }),
      })
    return () => this.membersOf(name)
  }

  membersOf(name: string): Condition {
    const found = this.#classes.get(name)
    if (found === undefined) return 'few'
    const { test, subject, values } = found
    found.members ??= named(
      name,
      allOf([
        test,
        subject === undefined || (values.length > 0 ? this.tests.equals(subject, values) : 'few'),
      ]),
    )
    return found.members
  }

  /** A client needs one `allow` of a pool, if it has any, and no `deny`. @param lead is quoted before each */
  barsOf(permits: readonly Statement[], lead: string): Setting[] {
    const allowed = permits.filter(({ words }) => words[0] === 'allow').map(one => this.#whom(one))
    const isOpen = allowed.includes(KNOWN) && allowed.some(one => not(one) === KNOWN)
    const others = !isOpen && not(anyOf(allowed))
    return permits.map(permit => {
      const source = { row: permit.row, statement: lead + quoted(permit) }
      return restriction('bar', permit.words[0] === 'allow' ? others : this.#whom(permit), source)
    })
  }

  #whom({ words: [, ...words] }: Statement): Condition {
    if (/^members$/i.test(words[0] ?? '')) return this.membersOf(words.at(-1) ?? '')
    return PERMITTED.get(words.join('-').toLowerCase()) ?? 'unknown'
  }

  /** Each client that has a value gets a subclass. */
  #spawns(subject: string): Condition {
    if (/^hardware$/i.test(subject)) return true
    const [, name] = /^option (\S+)$/i.exec(subject) ?? []
    return name === undefined ? 'unknown' : this.tests.conditionOf(['exists', name])
  }
}
