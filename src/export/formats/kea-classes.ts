// Turns the rules that deny clients or give them their own ranges into Kea's client classes.
import { type CustomFields, parseSpan, rulesOfFields } from '../../ledger/index.js'
import {
  type DhcpRule,
  isFailure,
  PATTERN_KEYS,
  type PatternKey,
  type RuleMatch,
  readPattern,
} from '../../lib/index.js'

/** An expression of Kea's, or its value if that is the same for all clients. */
type Test = string | boolean
/** null stands for a condition that Kea cannot test. */
type Condition = Test | null
type Rule = DhcpRule<string>

/** Kea cannot compare the first label of a host name without regard to case. */
const FIELDS: { readonly [Key in PatternKey]: string | null } = {
  mac: "hexstring(pkt4.mac, ':')",
  vendor_class: 'option[60].hex',
  client_id: 'option[61].hex',
  user_class: 'option[77].hex',
  circuit_id: 'relay4[1].hex',
  remote_id: 'relay4[2].hex',
  hostname: null,
}
const KNOWN = "member('KNOWN')"

/** The classes of one file. Pools and subnets that admit the same clients share one. */
export class KeaClasses {
  readonly #names = new Map<string, string>()

  /** The member `client-classes` with a leading comma, or an empty text. */
  get text(): string {
    const classes = [...this.#names].map(([test, name]) => `\n  ${JSON.stringify({ name, test })}`)
    return classes.length === 0 ? '' : `,\n"client-classes": [${classes}\n]`
  }

  /** @returns undefined if the test needs no class */
  nameOf(test: Test): string | undefined {
    if (test === true) return undefined
    const text = test || "'never' == ''"
    if (!this.#names.has(text)) this.#names.set(text, `ipam-rules-${this.#names.size + 1}`)
    return this.#names.get(text)
  }
}

/** Which clients the rules of one scope admit. */
export class Admission {
  readonly #rules: readonly Rule[]

  constructor(settings: CustomFields) {
    const read = rulesOfFields(settings)
    const denyAll = {
      name: 'dhcp_rules',
      match: { hostname: ['*'] },
      settings: {},
      ranges: [],
      deny: true,
    }
    this.#rules = isFailure(read) ? [denyAll] : read.rules
  }

  /** The rules that have settings, or a condition that Kea cannot test. */
  get incomplete(): string[] {
    const isIncomplete = (rule: Rule): boolean =>
      Object.keys(rule.settings).length > 0 ||
      (decides(rule) && conditionsOf(rule.match, KNOWN).includes(null))
    return this.#rules.filter(isIncomplete).map(({ name }) => name)
  }

  /**
   * Keeps denied clients from their reservations. Kea chooses a subnet before it looks for a reservation, so this test
   * admits whoever might be admitted, and the pools decide the rest.
   */
  get ofSubnet(): Test {
    return this.#admits(rule => !rule.deny, true, { known: null, isStrict: false })
  }

  /** Admits only the clients that are certain to be admitted. @param address one of the pool's */
  ofPool(address: bigint): Test {
    const hasPool = ({ ranges }: Rule): boolean =>
      ranges.map(parseSpan).some(span => span && span.first <= address && address <= span.last)
    return this.#admits(hasPool, !this.#rules.some(hasPool), { known: KNOWN, isStrict: true })
  }

  /** The first matching rule that denies or has ranges decides. @param otherwise the result if none matches */
  #admits(
    isAdmitting: (rule: Rule) => boolean,
    otherwise: boolean,
    { known, isStrict }: { readonly known: string | null; readonly isStrict: boolean },
  ): Test {
    return this.#rules.filter(decides).reduceRight<Test>((later, rule) => {
      const admits = isAdmitting(rule)
      const assumed = admits !== isStrict
      const match = allOf(conditionsOf(rule.match, known).map(one => one ?? assumed))
      return admits ? anyOf([match, later]) : allOf([not(match), later])
    }, otherwise)
  }
}

function decides({ deny, ranges }: Rule): boolean {
  return deny || ranges.length > 0
}

/** @param known the test for a client with a reservation, if it can be made */
function conditionsOf(match: RuleMatch, known: string | null): Condition[] {
  const conditions: Condition[] = []
  const add = (tests: readonly Condition[] | undefined, isWanted: boolean): void => {
    if (tests === undefined) return
    const test = tests.includes(null) ? null : anyOf(tests as Test[])
    conditions.push(test === null || isWanted ? test : not(test))
  }
  for (const key of PATTERN_KEYS) {
    const testOf = (pattern: string): Condition => patternTest(key, pattern)
    add(match[key]?.map(testOf), true)
    add(match[`not_${key}`]?.map(testOf), false)
  }
  add(match.arch?.map(architectureTest), true)
  add(match.not_arch?.map(architectureTest), false)
  for (const isWanted of [match.known, match.static])
    if (isWanted !== undefined) add([known], isWanted)
  return conditions
}

function architectureTest(type: number): Test {
  return `substring(option[93].hex, 0, 2) == 0x${type.toString(16).padStart(4, '0')}`
}

function patternTest(key: PatternKey, pattern: string): Condition {
  const field = FIELDS[key]
  if (field === null) return null
  if (pattern === '*') return not(`${field} == ''`)
  const { texts, hasMoreBefore, hasMoreAfter } = readPattern(key, pattern)
  if (hasMoreBefore && hasMoreAfter) return null
  const testOf = (text: string, skipped = 0): string => {
    const isPlain = /^[ -&(-~]*$/.test(text)
    const literal = isPlain ? `'${text}'` : `0x${Buffer.from(text, 'latin1').toString('hex')}`
    if (hasMoreBefore) return `substring(${field}, -${text.length}, all) == ${literal}`
    if (!hasMoreAfter && skipped === 0) return `${field} == ${literal}`
    return `substring(${field}, ${skipped}, ${hasMoreAfter ? text.length : 'all'}) == ${literal}`
  }
  // RFC 3004 puts a length before a user class, but iPXE and Windows send plain text.
  const skips = key === 'user_class' && !hasMoreBefore ? [0, 1] : [0]
  return anyOf(texts.flatMap(text => skips.map(skipped => testOf(text, skipped))))
}

function not(test: Test): Test {
  return typeof test === 'boolean' ? !test : `not (${test})`
}

function anyOf(tests: readonly Test[]): Test {
  return joined(tests, 'or', true)
}

function allOf(tests: readonly Test[]): Test {
  return joined(tests, 'and', false)
}

/** @param decisive the value that settles the result, whatever the other tests give */
function joined(tests: readonly Test[], word: string, decisive: boolean): Test {
  if (tests.includes(decisive)) return decisive
  const open = tests.filter(test => typeof test === 'string')
  return open.length > 1 ? open.map(test => `(${test})`).join(` ${word} `) : (open[0] ?? !decisive)
}
