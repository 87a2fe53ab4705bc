// Whether a client meets the match of a rule. A match is turned into tests once, and a packet is read once for all rules.
import { PATTERN_KEYS, type PatternKey, type RuleMatch, readPattern } from '../../lib/index.js'
import { codes, type Request } from '../transport/message-codec.js'
import { subOptionIn, subOptions } from '../transport/relay-options.js'
import type { Sender } from './senders.js'

/** The ledger is asked only if a rule needs it. */
export type Standing = { readonly known: () => boolean; readonly static: () => boolean }

/** null if it hangs on option 82, and that is not known. */
export type Test = (traits: Traits) => boolean | null

const NONE: readonly string[] = []

export class Traits {
  readonly #texts: { [Key in PatternKey]?: readonly string[] | null } = {}
  readonly #flags: { known?: boolean; static?: boolean } = {}

  constructor(
    private readonly request: Request,
    private readonly sender: Sender,
    private readonly standing: Standing,
  ) {}

  /** Each way to read the value, as Latin-1. */
  texts(key: PatternKey): readonly string[] | null {
    if (this.#texts[key] === undefined) this.#texts[key] = this.#read(key)
    return this.#texts[key]
  }

  flag(key: keyof Standing): boolean {
    this.#flags[key] ??= this.standing[key]()
    return this.#flags[key]
  }

  /** Firmware may name several; like the choice of a boot file, this goes by the first. */
  get architecture(): number | null {
    const bytes = this.request.options.get(codes.architecture)
    return bytes !== undefined && bytes.length > 1 ? bytes.readUInt16BE() : null
  }

  #read(key: PatternKey): readonly string[] | null {
    const [{ options, mac }, { agent, hostname }] = [this.request, this.sender]
    switch (key) {
      case 'mac':
        return [mac]
      case 'hostname':
        return hostname === null ? NONE : [hostname.replace(/[A-Z]+/g, all => all.toLowerCase())]
      case 'vendor_class':
        return textsOf(options.get(codes.vendorClass))
      case 'client_id':
        return textsOf(options.get(codes.clientId))
      case 'user_class':
        return userClassesOf(options.get(codes.userClass))
      case 'circuit_id':
        return agent === null ? null : textsOf(subOptionIn(agent, subOptions.circuitId))
      case 'remote_id':
        return agent === null ? null : textsOf(subOptionIn(agent, subOptions.remoteId))
    }
  }
}

/** Some clients end a text with a zero byte. */
function textsOf(bytes: Buffer | undefined): readonly string[] {
  if (bytes === undefined) return NONE
  const text = bytes.toString('latin1')
  return /^[ -~]+\0$/.test(text) ? [text, text.slice(0, -1)] : [text]
}

/** RFC 3004 wants a list with a length before each class. iPXE and Windows send a plain text. */
function userClassesOf(bytes: Buffer | undefined): readonly string[] {
  if (bytes === undefined) return NONE
  const listed: string[] = []
  let next = 0
  for (; bytes[next]; next += 1 + Number(bytes[next]))
    listed.push(bytes.toString('latin1', next + 1, next + 1 + Number(bytes[next])))
  return next === bytes.length ? [...textsOf(bytes), ...listed] : textsOf(bytes)
}

export function testOf(match: RuleMatch): Test {
  const tests: Test[] = []
  const addBoth = <Item>(
    wanted: readonly Item[] | undefined,
    unwanted: readonly Item[] | undefined,
    anyOf: (items: readonly Item[]) => Test,
  ) => {
    if (wanted) tests.push(anyOf(wanted))
    if (unwanted) tests.push(negated(anyOf(unwanted)))
  }
  for (const key of PATTERN_KEYS)
    addBoth(match[key], match[`not_${key}`], patterns => anyPattern(key, patterns))
  addBoth(match.arch, match.not_arch, types => traits => types.includes(traits.architecture ?? -1))
  // Last, as they cost a look-up.
  for (const key of ['static', 'known'] as const)
    if (match[key] !== undefined) tests.push(traits => traits.flag(key) === match[key])
  return tests.length === 1 ? (tests[0] as Test) : allOf(tests)
}

function allOf(tests: readonly Test[]): Test {
  return traits => {
    let isSure = true
    for (const test of tests) {
      const holds = test(traits)
      if (holds === false) return false
      isSure &&= holds !== null
    }
    return isSure || null
  }
}

function negated(test: Test): Test {
  return traits => {
    const holds = test(traits)
    return holds === null ? null : !holds
  }
}

function anyPattern(key: PatternKey, patterns: readonly string[]): Test {
  // A list of whole MACs may be long.
  const whole = new Set<string>()
  const partial: ((text: string) => boolean)[] = []
  for (const { texts, hasMoreBefore, hasMoreAfter } of patterns.map(one => readPattern(key, one)))
    for (const part of texts)
      if (hasMoreBefore && hasMoreAfter) partial.push(text => text.includes(part))
      else if (hasMoreBefore) partial.push(text => text.endsWith(part))
      else if (hasMoreAfter) partial.push(text => text.startsWith(part))
      else whole.add(part)
  return traits => {
    const texts = traits.texts(key)
    if (texts === null) return null
    for (const text of texts) {
      if (whole.has(text)) return true
      for (const fits of partial) if (fits(text)) return true
    }
    return false
  }
}
