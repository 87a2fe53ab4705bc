// A statement of any DHCP server, as what it does to an answer; and which of several statements count.
import { type Clause, clause } from '../../clauses/clause.js'
import type { AnswerPart, LossKind } from '../../loss.js'
import { allOf, type Client, type Condition, holdsFor } from './conditions.js'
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
  /** Of two settings with one key, the later counts. A number is the code of an option. */
  readonly key: number | keyof typeof fieldParts | `sub-option ${string}` | `other ${string}`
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

export const harms = {
  restriction: { kind: 'restriction', effect: clause('row-loss-restriction'), parts: ['address'] },
  // It may hold restrictions.
  include: { kind: 'restriction', effect: clause('row-loss-include'), parts: ['any'] },
  unknown: { effect: clause('row-loss-unknown'), parts: ['any'] },
  wire: { effect: clause('row-loss-wire'), parts: ['address'] },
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
export function winnerOf(chain: readonly Setting[] = [], client: Client = {}): Setting | undefined {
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
    (isSameValue(one, other) && JSON.stringify(one.when) === JSON.stringify(other?.when))
  )
}

export function isSameChain(one: readonly Setting[] = [], other: readonly Setting[] = []): boolean {
  return one.length === other.length && one.every((each, at) => isSameSetting(each, other[at]))
}

/** Takes the setting out, if it holds for everybody and has a value. */
function takeFirst(chain: Setting[] = []): Setting | undefined {
  return chain[0]?.when === true && chain[0].value !== null ? chain.shift() : undefined
}

function limitLease(settings: Settings, key: Setting['key'], limit: typeof Math.min): void {
  const [bound, leases] = [takeFirst(settings.get(key)), settings.get('lease') ?? []]
  for (const [at, lease] of leases.entries())
    if (bound && lease.value !== null && limit(+lease.value, Number(bound.value)) !== +lease.value)
      leases[at] = { ...lease, value: bound.value, source: bound.source }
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
  const pieces = new Map<string, Setting[]>()
  for (const [key, chain] of settings) {
    const [, space] = /^sub-option (.*) /.exec(String(key)) ?? []
    if (space === undefined) continue
    const piece = takeFirst(chain)
    if (piece && !pieces.get(space)?.push(piece)) pieces.set(space, [piece])
    const parts = outers.find(outer => outer.space === space)?.parts
    settings.set(
      key,
      chain.map(one => ({ ...one, parts: parts ?? [`option-${VENDOR_OPTION}`] })),
    )
  }
  for (const outer of outers) {
    const [chain = [], own = []] = [settings.get(outer.key), pieces.get(outer.space ?? '')]
    const statement = [outer, ...own].map(({ source }) => source.statement).join('; ')
    const value =
      own
        .map(piece => piece.value)
        .sort()
        .join('') || null
    chain[chain.indexOf(outer)] = { ...outer, value, source: { ...outer.source, statement } }
  }
}
