// The settings of a Windows DHCP server, whether netsh or PowerShell wrote them.

import { parseIpv4 } from '../../../../ledger/index.js'
import { standardOption } from '../../../../lib/index.js'
import { readAddress } from '../../../cells/address-cell.js'
import type { RowEmitter } from '../../../row-emitter.js'
import { asHoles, piecesOf, type RawRange, type Scope } from '../../scopes.js'
import { allOf, anyOf, type Condition, named, not, traitTest } from '../conditions.js'
import { type Encoded, encodeOption, plainSpelling, UNREADABLE } from '../option-values.js'
import { Site } from '../server-model.js'
import {
  harms,
  lostSetting,
  restriction,
  type Setting,
  type Source,
  setting,
  subOption,
} from '../settings.js'

export type WindowsScope = Scope & {
  readonly settings: Setting[]
  /** By the reserved address. */
  readonly hostSettings: Map<string, Setting[]>
  superscope: string
  /** The ranges of its policies, in their order. */
  readonly kept?: readonly KeptRange[]
}
export type KeptRange = {
  readonly range: RawRange
  readonly when: Condition
  readonly source: Source
}
export type MacFilter = { readonly source: Source; readonly macs: readonly string[] }
type OptionValue = {
  readonly code: string
  readonly type?: string | undefined
  readonly values: readonly string[]
  /** The classes that it is for. */
  readonly vendor: string | undefined
  readonly user: string | undefined
  /** Of the policy that it belongs to. */
  readonly policy?: Condition
}

const DEFAULT_LEASE = setting('lease', String(8 * 86_400), {
  row: null,
  statement: "Windows' default lease of 8 days",
})
const TYPES: readonly (readonly [RegExp, string])[] = [
  [/^ip(?:v4)?address$/i, 'ip*'],
  [/^byte$/i, 'u8*'],
  [/^word$/i, 'u16*'],
  [/^dword$/i, 'u32*'],
  [/^string$/i, 'text'],
  [/^(?:binary|encapsulated)$/i, 'bytes*'],
  [/^(?:binary|encapsulated)data$/i, 'u8*'],
]

export class WindowsServer {
  readonly site: Site
  readonly settings: Setting[] = [DEFAULT_LEASE]
  /** By vendor class and code, for the values that do not name theirs. */
  readonly types = new Map<string, string>()
  /** By name, the bytes that a client of a vendor or user class sends. */
  readonly classes = new Map<string, string>()
  readonly #superscopes = new Map<string, Source>()
  /** Sub-options are joined if they have the same object as their condition. */
  readonly #conditions = new Map<Condition, Map<string, Condition>>()

  constructor(rows: RowEmitter) {
    this.site = new Site(rows)
  }

  addScope(scope: WindowsScope): void {
    const { row, address, superscope } = scope
    const settings = (own: readonly Setting[] = []) =>
      inOrder([...this.settings, ...scope.settings], own)
    if (superscope !== '' && !this.#superscopes.has(superscope))
      this.#superscopes.set(superscope, { row: null, statement: `superscope ${superscope}` })
    const pools = poolsOf(scope)
    this.site.addSubnet({
      scope: { ...scope, ranges: pools.flatMap(({ ranges }) => ranges).sort(byAddress) },
      source: { row, statement: `scope ${address}` },
      settings,
      pools: () => pools.map(({ ranges, bars }) => ({ ranges, settings: settings(bars) })),
      wire: this.#superscopes.get(superscope),
    })
    for (const { row, ip, mac, hostname: name } of scope.reservations)
      this.site.addHost({
        ...{
          name,
          mac,
          ip: readAddress(ip) ?? ip,
          source: { row, statement: `reservation ${ip}` },
        },
        settings: () => settings(scope.hostSettings.get(ip)),
      })
  }

  option(option: OptionValue, source: Source): Setting[] {
    if (!/^\d+$/.test(option.code)) return [lostSetting(harms.unknown, source)]
    const { vendor, code } = option
    const all = vendor
      ? [
          {
            ...setting(43, null, { ...source, statement: `vendor class ${vendor}` }),
            space: vendor,
          },
          subOption(vendor, Number(code), this.#encode(option), source),
        ]
      : this.#settingsOf(option, source)
    const when = this.#conditionOf(option)
    return all.map(one => ({ ...one, when }))
  }

  /** @param written its name, with a star where the client may send more */
  classOf(kind: 'VendorClass' | 'UserClass', written: string): Condition {
    const [, before = '', name = '', after = ''] = /^(\*?)(.*?)(\*?)$/s.exec(written) ?? []
    const hex = this.classes.get(name)
    if (!hex) return 'few'
    // This class is for all versions of Windows.
    const pattern = before + hex + (name === 'Microsoft Options' ? '*' : after)
    return traitTest(kind === 'VendorClass' ? 'vendor_class' : 'user_class', [pattern])
  }

  /** A list is null unless it is enforced. An empty list of allowed clients may not have been exported. */
  filter(allowed: MacFilter | null, denied: MacFilter | null): Setting[] {
    const whom = ({ macs }: MacFilter) => anyOf(macs.map(macFilterOf))
    const others = allowed && not(named('allowed', allowed.macs.length > 0 ? whom(allowed) : 'few'))
    return [
      ...(allowed ? [restriction('deny', others ?? false, allowed.source, 'others')] : []),
      ...(denied
        ? [restriction('deny', named('denied', whom(denied)), denied.source, 'some')]
        : []),
    ]
  }

  #conditionOf({ vendor, user, policy = true }: OptionValue): Condition {
    const known = this.#conditions.get(policy) ?? new Map<string, Condition>()
    this.#conditions.set(policy, known)
    const key = JSON.stringify([vendor, user])
    const when =
      known.get(key) ??
      allOf([
        policy,
        !vendor || named(vendor, this.classOf('VendorClass', vendor)),
        !user || named(user, this.classOf('UserClass', user)),
      ])
    known.set(key, when)
    return when
  }

  #settingsOf(option: OptionValue, source: Source): Setting[] {
    const [code, value, [first = '']] = [Number(option.code), this.#encode(option), option.values]
    if (code === 51)
      return [
        setting(
          'lease',
          typeof value === 'string' ? String(Number.parseInt(value, 16)) : value,
          source,
        ),
      ]
    // The server keeps its settings for DNS updates there.
    if (code === 81)
      return Number(first) & 1
        ? [lostSetting(harms.dnsUpdates, source, 'dns')]
        : [setting('other dns', null, source)]
    const own = setting(code, value || null, source)
    // These two also go into the fields that PXE reads.
    if (code === 67) return [own, setting('file', first || null, source)]
    if (code !== 66 || first === '') return [own]
    const found = this.site.addresses(first)
    return [own, setting('next-server', 'text' in found ? found : String(found[0]), source)]
  }

  #encode({
    code,
    vendor = '',
    type = this.types.get(`${vendor} ${code}`),
    values,
  }: OptionValue): Encoded {
    const usual = values.every(value => /^0x\w{1,2}$/.test(value))
      ? 'u8*'
      : vendor
        ? undefined
        : standardOption('dhcpd', Number(code))?.type
    const form = type === undefined ? usual : TYPES.find(([name]) => name.test(type))?.[1]
    return form === undefined ? UNREADABLE : encodeOption(form, values, plainSpelling)
  }
}

/** Of `0a-0b`, `0x0a0b` or `0a0b*`. @returns null if it is no such text */
export function bytesPatternOf(text: string): string | null {
  const pattern = text.toLowerCase().replace(/^0x|[-:]/g, '')
  return /^\*?(?:[\da-f]{2})+\*?$/.test(pattern) ? pattern : null
}

/** Of `00-11-22-33-44-55`, `00-11-22-*-*-*` or `001122*`. */
export function macFilterOf(text: string): Condition {
  const pattern = bytesPatternOf(text.replace(/\*[-*]{0,32}$/, '*'))
  return pattern === null ? 'few' : traitTest('mac', [pattern])
}

const byAddress = (one: RawRange, other: RawRange) => parseIpv4(one.first) - parseIpv4(other.first)

/** The clients of a policy with ranges get only those, and all others the rest. */
function poolsOf({ ranges, kept = [] }: WindowsScope): { ranges: RawRange[]; bars: Setting[] }[] {
  if (kept.length === 0) return [{ ranges, bars: [] }]
  const holes = asHoles(kept.map(({ range }) => range))
  return [
    ...kept.map(({ range, when, source }) => ({
      ranges: [range],
      bars: [restriction('bar', not(when), source)],
    })),
    {
      ranges: ranges.flatMap(range => piecesOf(range, holes)),
      bars: kept.map(({ when, source }) => restriction('bar', when, source)),
    },
  ]
}

/** Classes and policies win over the server and the scope. A boot server means nothing without a file. */
function inOrder(common: readonly Setting[], own: readonly Setting[]): Setting[] {
  const all = [
    ...common.toSorted((a, b) => Number(a.when !== true) - Number(b.when !== true)),
    ...own,
  ]
  return all.some(({ key }) => key === 'file')
    ? all
    : all.filter(({ key }) => key !== 'next-server')
}
