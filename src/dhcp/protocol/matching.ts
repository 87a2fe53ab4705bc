// Tests whether a client matches a rule's conditions. The conditions are compiled into functions once, and each
// attribute of a packet is parsed at most once for all rules.
import { PATTERN_KEYS, type PatternKey, type RuleMatch, readPattern } from '../../lib/index.js'
import { codes, type Request } from '../transport/message-codec.js'
import { subOptionIn, subOptions } from '../transport/relay-options.js'
import type { Sender } from './senders.js'

/** What the ledger knows about the client. These are functions, so that it is queried only if a rule needs it. */
export type Standing = { readonly known: () => boolean; readonly static: () => boolean }

/** Returns null if the result depends on an option 82 that is unknown. */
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

  /** All possible readings of the attribute, as Latin-1 strings, or null if it is part of an unknown option 82. */
  texts(key: PatternKey): readonly string[] | null {
    if (this.#texts[key] === undefined) this.#texts[key] = this.#read(key)
    return this.#texts[key]
  }

  flag(key: keyof Standing): boolean {
    this.#flags[key] ??= this.standing[key]()
    return this.#flags[key]
  }

  /** Firmware may list several architectures. The first is used, as it is for choosing the boot file. */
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

/** RFC 3004 specifies a list of length-prefixed classes, but iPXE and Windows send plain text, so both are accepted. */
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
  // These tests come last, because they query the ledger.
  for (const key of ['static', 'known'] as const)
    if (match[key] !== undefined) tests.push(traits => traits.flag(key) === match[key])
  return tests.length === 1 ? (tests[0] as Test) : allOf(tests)
}

function allOf(tests: readonly Test[]): Test {
  return traits => {
    let isSure = true
    for (const test of tests) {
      const isMatch = test(traits)
      if (isMatch === false) return false
      isSure &&= isMatch !== null
    }
    return isSure || null
  }
}

function negated(test: Test): Test {
  return traits => {
    const isMatch = test(traits)
    return isMatch === null ? null : !isMatch
  }
}

function anyPattern(key: PatternKey, patterns: readonly string[]): Test {
  // Patterns without wildcards go into a set, because a list of MAC addresses may be long.
  const exact = new Set<string>()
  const partial: ((text: string) => boolean)[] = []
  for (const { texts, hasMoreBefore, hasMoreAfter } of patterns.map(one => readPattern(key, one)))
    for (const part of texts)
      if (hasMoreBefore && hasMoreAfter) partial.push(text => text.includes(part))
      else if (hasMoreBefore) partial.push(text => text.endsWith(part))
      else if (hasMoreAfter) partial.push(text => text.startsWith(part))
      else exact.add(part)
  return traits => {
    const texts = traits.texts(key)
    if (texts === null) return null
    for (const text of texts) {
      if (exact.has(text)) return true
      for (const fits of partial) if (fits(text)) return true
    }
    return false
  }
}
