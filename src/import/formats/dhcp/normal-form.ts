// Turns a condition into the matches of rules, one of which must hold: its disjunctive normal form.
import { patternOf, RULES_CHARACTERS_MAX, RULES_MAX } from '../../../lib/index.js'
import {
  type Condition,
  type Flag,
  type OptionTest,
  patternWithin,
  type Trait,
  type TraitTest,
} from './conditions.js'
import { hexOf } from './option-values.js'
import { ANYTHING, cross, isCovered, isExact, partsOf, wildIn } from './patterns.js'

type Patterns = ReadonlySet<string>
/** One of `some` fits, unless that is null, and none of `none`. */
type Demand = { readonly some: Patterns | null; readonly none: Patterns }
type Term = ReadonlyMap<Trait, Demand>
/** null if rules cannot say it. */
type Terms = readonly Term[] | null
export type Match = { readonly [key: string]: boolean | readonly (string | number)[] }
/** The work that is left for a file. When it is used up, no further condition becomes a rule. */
export type Effort = { steps: number }

const OPTION_TRAITS: { readonly [option: number]: Trait } = {
  12: 'hostname',
  60: 'vendor_class',
  61: 'client_id',
  77: 'user_class',
  93: 'arch',
}
const IPXE_OPTION = 175
/** Who sends that option also names itself so. */
const IPXE: TraitTest = { trait: 'user_class', patterns: new Set([hexOf('iPXE'), hexOf('gPXE')]) }
const NONE: Patterns = new Set()
const NO_DEMAND: Demand = { some: null, none: NONE }
/** No more would fit into the rules of a scope. */
const PATTERNS_MAX = RULES_CHARACTERS_MAX / 4
const TERMS_MAX = 2 * RULES_MAX
/** What the clients of PXE send before their architecture. */
const PXE_LEAD = hexOf('PXEClient:Arch:')

export class NormalForm {
  /** @param others who else has a flag here, besides the static addresses that a rule's own flags stand for */
  constructor(
    readonly others: Readonly<Record<Flag, Condition>>,
    readonly effort: Effort,
  ) {}

  /** @returns none if it never holds, and null if rules cannot say it */
  matchesOf(condition: Condition): Match[] | null {
    return this.#termsOf(condition, true, false)?.map(matchOf) ?? null
  }

  /** As `matchesOf`, but leaves out the clients that fit two patterns which `cross`. */
  plainMatchesOf(condition: Condition): Match[] | null {
    return this.#termsOf(condition, true, true)?.map(matchOf) ?? null
  }

  mayHold(condition: Condition): boolean {
    return this.#termsOf(condition, true, false)?.length !== 0
  }

  #termsOf(condition: Condition, holds: boolean, isPlain: boolean): Terms {
    if (typeof condition === 'boolean') return condition === holds ? [new Map()] : []
    if (typeof condition === 'string' || --this.effort.steps < 0) return null
    if ('not' in condition) return this.#termsOf(condition.not, !holds, isPlain)
    const join = (parts: readonly Terms[], isAll: boolean) =>
      isAll ? this.#all(parts, isPlain) : this.#any(parts)
    if ('all' in condition)
      return join(
        condition.all.map(part => this.#termsOf(part, holds, isPlain)),
        holds,
      )
    const test = demandsOf(condition)
    if (test === null) return null
    const { trait } = test
    const demand = holds ? test.met : test.missed
    const own = [new Map([[trait === 'declared' ? 'static' : trait, demand]])]
    if (!isFlag(trait)) return own
    return join([own, this.#termsOf(this.others[trait], holds, isPlain)], !holds)
  }

  #any(parts: readonly Terms[]): Terms {
    const terms: Term[] = []
    for (const part of parts) {
      if (part === null) return null
      for (const term of part) if (!this.#add(terms, term)) return null
    }
    return terms
  }

  #all(parts: readonly Terms[], isPlain: boolean): Terms {
    let terms: Term[] = [new Map()]
    // The narrowest first, as what contradicts them needs no more work.
    for (const part of parts.filter(one => one !== null).sort((a, b) => a.length - b.length)) {
      const next: Term[] = []
      for (const one of terms)
        for (const other of part) {
          const both = this.#both(one, other, isPlain)
          if (both === null || (both !== false && !this.#add(next, both))) return null
        }
      terms = next
    }
    return terms.length > 0 && parts.includes(null) ? null : terms
  }

  /** @returns false if no client meets both */
  #both(one: Term, other: Term, isPlain: boolean): Term | false | null {
    const term = new Map(one)
    let isCrossed = false
    for (const [trait, added] of other) {
      const known = term.get(trait) ?? NO_DEMAND
      if (!this.#afford(known, added)) return null
      const demand = bothOf(known, added)
      const [first, second] = [known, added].map(({ some }) => wildIn(some ?? NONE))
      if (!isPlain && first?.some(a => second?.some(b => cross(a, b)))) isCrossed = true
      else if (demand.some?.size === 0) return false
      term.set(trait, demand)
    }
    // Who has a static address is known.
    if (term.get('known')?.none.size) {
      if (term.get('static')?.some) return false
      term.delete('static')
    }
    return isCrossed ? null : term
  }

  /** Merges it with a term from which it differs in one trait. @returns false if there are too many */
  #add(terms: Term[], term: Term): boolean {
    for (const [at, known] of terms.entries()) {
      for (const [trait, demand] of term)
        if (!this.#afford(known.get(trait) ?? NO_DEMAND, demand)) return false
      const merged = eitherOf(known, term)
      if (merged === null) continue
      terms.splice(at, 1)
      return this.#add(terms, merged)
    }
    return terms.push(term) <= TERMS_MAX
  }

  /** Long lists cost their length only when two meet for the first time. */
  #afford(one: Demand, other: Demand): boolean {
    const lists = [one, other].flatMap(({ some, none }) => [some ?? NONE, none])
    const size = met.get(one)?.has(other) ? 0 : lists.reduce((sum, list) => sum + list.size, 0)
    const wild = lists.reduce((sum, list) => sum + wildIn(list).length, 0)
    this.effort.steps -= 1 + size * (1 + wild) + wild * wild
    if (this.effort.steps >= 0) bothOf(one, other)
    return this.effort.steps >= 0
  }
}

/** The subnets of a file share most conditions, so these results are kept. */
function remembered<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new WeakMap<Key, Value>()
  return key => {
    if (!known.has(key)) known.set(key, compute(key))
    return known.get(key) as Value
  }
}

const demandsOf = remembered((condition: OptionTest | TraitTest) => {
  const test = 'option' in condition ? traitTestOf(condition) : condition
  if (test === null || test.patterns.size > PATTERNS_MAX) return null
  const { trait, patterns } = test
  if (![...patterns].every(pattern => canSay(trait, pattern))) return null
  return { trait, met: { some: patterns, none: NONE }, missed: { some: null, none: patterns } }
})

const isFlag = (trait: Trait): trait is Flag => /^(?:known|declared|static)$/.test(trait)

function traitTestOf({ option, hex, within }: OptionTest): TraitTest | null {
  if (option === IPXE_OPTION && hex === undefined) return IPXE
  const trait = OPTION_TRAITS[option]
  if (trait === undefined) return null
  if (hex === undefined) return { trait, patterns: new Set([ANYTHING]) }
  const isArchitecture = option === 60 && within?.[0] === PXE_LEAD.length / 2
  const pattern = isArchitecture
    ? patternWithin(PXE_LEAD + hex, [0, PXE_LEAD.length / 2 + Number(within[1])])
    : patternWithin(trait === 'hostname' ? hexInLowerCase(hex) : hex, within)
  if (pattern === null) return null
  return { trait, patterns: new Set([trait === 'arch' ? partsOf(pattern).hex : pattern]) }
}

const hexInLowerCase = (hex: string) =>
  hexOf(Buffer.from(hex, 'hex').toString('latin1').toLowerCase())

function canSay(trait: Trait, pattern: string): boolean {
  if (trait === 'arch') return /^[\da-f]{4}$/.test(pattern)
  if (trait === 'mac') return /^(?:[\da-f]{12}|[\da-f]{0,11}\*)$/.test(pattern)
  const { hex } = partsOf(pattern)
  if (pattern === ANYTHING) return true
  // A rule sees only the first label of a name.
  if (trait === 'hostname') return /^[\w-]{1,63}$/.test(Buffer.from(hex, 'hex').toString('latin1'))
  return /^(?:[\da-f]{2}){1,255}$/.test(hex)
}

const met = new WeakMap<Demand, WeakMap<Demand, Demand>>()

/** Is one of the two, if the other adds nothing to it. */
function bothOf(one: Demand, other: Demand): Demand {
  const known = met.get(one) ?? new WeakMap<Demand, Demand>()
  met.set(one, known)
  const found = known.get(other)
  if (found !== undefined) return found
  const both = narrowed(one, other)
  const isSame = ({ some, none }: Demand) =>
    isSameList(some, both.some) && isSameList(none, both.none)
  known.set(other, [other, one].find(isSame) ?? both)
  return bothOf(one, other)
}

function narrowed(one: Demand, other: Demand): Demand {
  const widest = (list: Patterns, others: Patterns) =>
    [...list].filter(pattern => others.has(pattern) || !isCovered(pattern, others))
  const none = new Set([...widest(one.none, other.none), ...widest(other.none, one.none)])
  const inside = (inner: Patterns, outer: Patterns) => [...inner].filter(p => isCovered(p, outer))
  const all =
    one.some && other.some
      ? [...inside(one.some, other.some), ...inside(other.some, one.some)]
      : (one.some ?? other.some)
  if (all === null) return { some: null, none }
  const some = new Set([...all].filter(pattern => !isCovered(pattern, none)))
  const wild = wildIn(some)
  const matters = (pattern: string) =>
    isCovered(pattern, some) || (!isExact(pattern) && wild.some(each => cross(each, pattern)))
  return { some, none: new Set([...none].filter(matters)) }
}

const isSameList = (one: Patterns | null, other: Patterns | null): boolean =>
  one === other || (one?.size === other?.size && [...(one ?? [])].every(each => other?.has(each)))

/** Whether each client that meets `inner` meets `outer`. */
const includes = (outer: Demand, inner: Demand): boolean => bothOf(outer, inner) === inner

/** @returns null if no single term stands for both */
function eitherOf(one: Term, other: Term): Term | null {
  const traits = [...new Set([...one.keys(), ...other.keys()])]
  const pairs = traits.map(trait => {
    const [a, b] = [one.get(trait) ?? NO_DEMAND, other.get(trait) ?? NO_DEMAND]
    return { trait, a, b, isFirstWider: includes(a, b), isSecondWider: includes(b, a) }
  })
  if (pairs.every(({ isFirstWider }) => isFirstWider)) return one
  if (pairs.every(({ isSecondWider }) => isSecondWider)) return other
  const [pair, ...more] = pairs.filter(each => !each.isFirstWider || !each.isSecondWider)
  if (pair === undefined || more.length > 0) return null
  const { trait, a, b } = pair
  if (a.some && b.some && isSameList(a.none, b.none))
    return new Map([...one, [trait, { some: new Set([...a.some, ...b.some]), none: a.none }]])
  const isOpposite = (yes: Demand, no: Demand) =>
    no.some === null && yes.none.size === 0 && isSameList(yes.some, no.none)
  return isOpposite(a, b) || isOpposite(b, a)
    ? new Map([...one].filter(([each]) => each !== trait))
    : null
}

function matchOf(term: Term): Match {
  const entries = [...term].flatMap(([trait, { some, none }]): [string, Match[string]][] => {
    if (isFlag(trait)) return [[trait, some !== null]]
    const lists = { [trait]: some ?? NONE, [`not_${trait}`]: none }
    return Object.entries(lists)
      .filter(([, list]) => list.size > 0)
      .map(([key, list]) => [key, writtenOf(list)(trait)])
  })
  return Object.fromEntries(entries.sort(([one], [other]) => one.localeCompare(other)))
}

const writtenOf = remembered((patterns: Patterns) => {
  let list: (string | number)[] | undefined
  return (trait: Trait) => {
    list ??= [...patterns].sort().map(pattern => written(trait, pattern))
    return list
  }
})

function written(trait: Trait, pattern: string): string | number {
  if (pattern === ANYTHING) return pattern
  if (trait === 'mac') return pattern.replace(/[\da-f]{2}(?!$)/g, '$&:')
  const { hex, ...ends } = partsOf(pattern)
  return trait === 'arch' ? Number.parseInt(hex, 16) : patternOf(hex, ends)
}
