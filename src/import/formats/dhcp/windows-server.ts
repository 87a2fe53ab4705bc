// The settings of a Windows DHCP server, whether netsh or PowerShell wrote them.

import { standardOption } from '../../../lib/index.js'
import { readAddress } from '../../address-cell.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { Scope } from '../scopes.js'
import { type Encoded, encodeOption, hexOf, plainSpelling, UNREADABLE } from './option-values.js'
import { harms, lostSetting, type Setting, type Source, setting } from './settings.js'
import { Site } from './site.js'

export type WindowsScope = Scope & {
  readonly settings: Setting[]
  /** By the reserved address. */
  readonly hostSettings: Map<string, Setting[]>
  superscope: string
}
type OptionValue = {
  readonly code: string
  readonly type?: string | undefined
  readonly values: readonly string[]
  /** The classes that it is for. */
  readonly vendor: string | undefined
  readonly user: string | undefined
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
  /** By code, for the values that do not name theirs. */
  readonly types = new Map<string, string>()
  readonly #superscopes = new Map<string, WindowsScope[]>()

  constructor(rows: RowEmitter) {
    this.site = new Site(rows)
  }

  addScope(scope: WindowsScope): void {
    const { row, address, superscope } = scope
    const settings = (own: readonly Setting[] = []) =>
      inOrder([...this.settings, ...scope.settings], own)
    this.site.addSubnet({ scope, source: { row, statement: `scope ${address}` }, settings })
    if (!this.#superscopes.get(superscope)?.push(scope)) this.#superscopes.set(superscope, [scope])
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
    const all = option.vendor
      ? [setting(43, hexOf(source.statement), source)]
      : this.#settingsOf(option, source)
    return option.vendor || option.user ? all.map(one => ({ ...one, when: 'few' })) : all
  }

  finish(): void {
    for (const [name, scopes] of this.#superscopes)
      for (const { settings } of name !== '' && scopes.length > 1 ? scopes : [])
        settings.push(lostSetting(harms.wire, { row: null, statement: `superscope ${name}` }))
    this.site.finish()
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

  #encode({ code, type = this.types.get(code), values }: OptionValue): Encoded {
    const usual = values.every(value => /^0x\w{1,2}$/.test(value))
      ? 'u8*'
      : standardOption('dhcpd', Number(code))?.type
    const form = type === undefined ? usual : TYPES.find(([name]) => name.test(type))?.[1]
    return form === undefined ? UNREADABLE : encodeOption(form, values, plainSpelling)
  }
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
