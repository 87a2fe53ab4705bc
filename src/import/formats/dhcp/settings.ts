// A statement of any DHCP server, as what it does to an answer; and which of several statements count.
import { type Clause, clause } from '../../clauses/clause.js'
import type { AnswerPart, LossKind } from '../../loss.js'
import {
  allOf,
  type Client,
  type Condition,
  holdsFor,
  isSameCondition,
  ORDINARY,
} from './conditions.js'
import { type Encoded, hexOf } from './option-values.js'

export type Source = { readonly row: number | null; readonly statement: string }
export type Harm = {
  readonly effect: Clause
  readonly parts: readonly AnswerPart[]
  readonly kind?: LossKind
}

const fieldParts = {
  file: ['boot'],
  'next-server': ['boot'],
  sname: ['boot'],
  lease: ['option-51', 'option-58', 'option-59'],
  'lease-min': ['option-51', 'option-58', 'option-59'],
  'lease-max': ['option-51', 'option-58', 'option-59'],
  'ignore-client-id': [],
  'ping-check': [],
  enabled: ['address'],
} as const satisfies Record<string, readonly AnswerPart[]>

export type Setting = {
  /**
   * Of two settings with one key, the later counts. A number is the code of an option. `deny` keeps clients out of a
   * subnet, and `bar` out of a pool.
   */
  readonly key:
    | number
    | keyof typeof fieldParts
    | `${'sub-option' | 'deny' | 'bar' | 'other'} ${string}`
  /** Of an option, its bytes in hex. null: nothing is sent. */
  readonly value: string | null
  readonly parts: readonly AnswerPart[]
  readonly source: Source
  readonly when: Condition
  /** Why the value is missing or in doubt, although the old server acts on it. */
  readonly lost?: Omit<Harm, 'parts'>
  /** It is sent to clients that do not ask for it. */
  readonly isForced?: boolean
  /** The option consists of the sub-options of this space. */
  readonly space?: string
}
/** For each key, the last setting without a condition, and then the later ones. */
export type Settings = Map<Setting['key'], Setting[]>

const VENDOR_OPTION = 43
const SUB_OPTION_BYTES_MAX = 255
const VARIANTS_MAX = 1000

export const harms = {
  restriction: { kind: 'restriction', effect: clause('row-loss-restriction'), parts: ['address'] },
  // It may hold restrictions.
  include: { kind: 'restriction', effect: clause('row-loss-include'), parts: ['any'] },
  unknown: { effect: clause('row-loss-unknown'), parts: ['any'] },
  wire: { effect: clause('row-loss-wire'), parts: ['address'] },
  wholeWire: { effect: clause('row-loss-whole-wire'), parts: ['address'] },
  dnsUpdates: { effect: clause('row-loss-dns-updates'), parts: ['option-81'] },
  feature: { effect: clause('row-loss-feature'), parts: [] },
} as const satisfies Record<string, Harm>

export function setting(key: Setting['key'], value: Encoded | null, source: Source): Setting {
  const parts: readonly AnswerPart[] =
    typeof key === 'number' ? [`option-${key}`] : (fieldParts[key as 'file'] ?? [])
  if (value === null || typeof value === 'string') return { key, value, parts, source, when: true }
  return { key, value: null, parts, source, when: true, lost: { effect: value } }
}

/** @param name by which a later statement overrules it */
export function lostSetting(
  { parts, ...lost }: Harm,
  source: Source,
  name = source.statement,
): Setting {
  return { key: `other ${name}`, value: null, parts, source, when: true, lost }
}

/** It counts as lost until a rule takes its place. @param when who is kept out */
export function restriction(
  of: 'deny' | 'bar',
  when: Condition,
  source: Source,
  name = source.statement,
): Setting {
  return { ...lostSetting(harms.restriction, source), key: `${of} ${name}`, when }
}

export const isDenial = (key: Setting['key']): boolean => String(key).startsWith('deny ')
export const isBar = (key: Setting['key']): boolean => String(key).startsWith('bar ')

export function subOption(
  space: string,
  code: number,
  value: Encoded | null,
  source: Source,
): Setting {
  const isLong = typeof value === 'string' && value.length > 2 * SUB_OPTION_BYTES_MAX
  const whole =
    isLong || code > 255
      ? clause('row-loss-unfit')
      : typeof value === 'string'
        ? hexOf([code, value.length / 2]) + value
        : value
  return setting(`sub-option ${space} ${code}`, whole, source)
}

/** @param list the weakest first */
export function settingsOf(list: readonly Setting[]): Settings {
  const settings: Settings = new Map()
  for (const one of list)
    if (one.when !== false && (one.when === true || !settings.get(one.key)?.push(one)))
      settings.set(one.key, [one])
  limitLease(settings, 'lease-min', Math.max)
  limitLease(settings, 'lease-max', Math.min)
  spreadSiteOptions(settings)
  joinSubOptions(settings)
  return settings
}

/** By default for an ordinary client. */
export function winnerOf(
  chain: readonly Setting[] = [],
  client: Client = ORDINARY,
): Setting | undefined {
  return chain.findLast(({ when }) => holdsFor(when, client))
}

export function isSameValue(one?: Setting, other?: Setting): boolean {
  const gist = (of?: Setting) =>
    of?.lost ? `lost ${of.source.statement}` : `${of?.value ?? null} ${of?.isForced === true}`
  return one === other || gist(one) === gist(other)
}

export function isSameSetting(one: Setting, other?: Setting): boolean {
  return (
    one === other ||
    (other !== undefined && isSameValue(one, other) && isSameCondition(one.when, other.when))
  )
}

export function isSameChain(one: readonly Setting[] = [], other: readonly Setting[] = []): boolean {
  return one.length === other.length && one.every((each, at) => isSameSetting(each, other[at]))
}

/** The last with a value under each condition, where several settings stand in one block or class. */
function byCondition(chain: readonly Setting[] = []): Map<Condition, Setting> {
  return new Map(chain.flatMap(one => (one.value === null ? [] : [[one.when, one]])))
}

/** A bound holds for the lease time with the same condition, or else for the one without any. */
function limitLease(settings: Settings, key: Setting['key'], limit: typeof Math.min): void {
  const [chain, [first, ...others] = []] = [settings.get(key), settings.get('lease')]
  if (chain === undefined || first === undefined) return
  const [bounds, own] = [byCondition(chain), byCondition([first, ...others])]
  const limited = (lease: Setting): Setting => {
    const { value, source } = bounds.get(lease.when) ?? bounds.get(true) ?? lease
    const isWithin = lease.value === null || limit(+lease.value, Number(value)) === +lease.value
    return isWithin ? lease : { ...lease, value, source }
  }
  const added = [...bounds.keys()]
    .filter(when => when !== true && !own.has(when))
    .map(when => limited({ ...first, when }))
    .filter(({ value }) => value !== limited(first).value)
  settings.set('lease', [limited(first), ...added, ...others.map(limited)])
  settings.set(
    key,
    chain.filter(({ value }) => value === null),
  )
}

/** How many settings the list may stand for. Each conditional `site-option-space` repeats its options. */
export function spreadCountOf(list: readonly Setting[]): number {
  const spaces = list.filter(({ key, when }) => key === 'other site-space' && when !== true)
  return list.length * (1 + spaces.length)
}

/** dhcpd sends those of its `site-option-space` as plain options. */
function spreadSiteOptions(settings: Settings): void {
  for (const { space, when } of settings.get('other site-space') ?? [])
    for (const [key, chain] of settings) {
      const code = Number(String(key).split(`sub-option ${space} `)[1])
      if (Number.isNaN(code)) continue
      const plain = chain.map(one => ({
        ...one,
        ...setting(code, one.value?.slice(4) ?? null, one.source),
        when: allOf([when, one.when]),
      }))
      settings.set(code, [...(settings.get(code) ?? []), ...plain])
    }
  settings.delete('other site-space')
}

function joinSubOptions(settings: Settings): void {
  const outers = [...settings.values()].flatMap(chain => chain.filter(({ space }) => space))
  const spaces = new Map<string, Map<Condition, Setting[]>>()
  for (const [key, chain] of settings) {
    const space = spaceOf(key)
    if (space === undefined) continue
    const pieces = spaces.get(space) ?? new Map<Condition, Setting[]>()
    spaces.set(space, pieces)
    for (const [when, piece] of byCondition(chain))
      if (!pieces.get(when)?.push(piece)) pieces.set(when, [piece])
  }
  const joined = new Map(
    outers.map(outer => [outer, variantsOf(outer, spaces.get(outer.space ?? ''), outers)]),
  )
  const outersBySpace = Map.groupBy(outers, ({ space }) => space)
  const used = new Set([...joined.values()].flatMap(all => all.flatMap(({ pieces }) => pieces)))
  for (const [key, chain] of settings) {
    const space = spaceOf(key)
    if (space !== undefined) {
      const parts = outersBySpace.get(space)?.[0]?.parts
      const left = chain.filter(one => !used.has(one) && (one.when !== true || one.value === null))
      settings.set(
        key,
        left.map(one => ({ ...one, parts: parts ?? [`option-${VENDOR_OPTION}`] })),
      )
    } else if (chain.some(one => joined.has(one)))
      settings.set(
        key,
        chain.flatMap(one => joined.get(one)?.map(variant => withPieces(one, variant)) ?? one),
      )
  }
}

const spaceOf = (key: Setting['key']) => /^sub-option (.*) /.exec(String(key))?.[1]

type Variant = { readonly when: Condition; readonly pieces: readonly Setting[] }

/**
 * What an option of sub-options consists of, the weakest first. Sub-options with conditions of their own make further
 * variants, but only if each replaces the others: a client may meet several conditions.
 */
function variantsOf(
  outer: Setting,
  pieces: ReadonlyMap<Condition, readonly Setting[]> = new Map(),
  outers: readonly Setting[],
): Variant[] {
  const common = [...(pieces.get(true) ?? []), ...(pieces.get(outer.when) ?? [])]
  const first = { when: outer.when, pieces: common }
  if (outers.length * pieces.size > VARIANTS_MAX) return [first]
  const further = [...pieces].filter(
    ([when]) => when !== true && !outers.some(one => one.when === when),
  )
  if (new Set(further.map(([, own]) => own.map(({ key }) => key).join())).size > 1) return [first]
  return [
    first,
    ...further.map(([when, own]) => ({
      when: allOf([outer.when, when]),
      pieces: [...common, ...own],
    })),
  ]
}

function withPieces(outer: Setting, { when, pieces }: Variant): Setting {
  const own = [...new Map(pieces.map(piece => [piece.key, piece])).values()]
  const statement = [outer, ...own].map(({ source }) => source.statement).join('; ')
  const value =
    own
      .map(piece => piece.value)
      .sort()
      .join('') || null
  return { ...outer, when, value, source: { ...outer.source, statement } }
}
