// What dnsmasq tells the clients of a range, or one host: its defaults, and the lines whose tags they have.
import { isIPv4 } from 'node:net'
import { parseIpv4 } from '../../../../ledger/index.js'
import { cidrOf } from '../../../cells/cidr-cell.js'
import { clause } from '../../../clauses/clause.js'
import type { LostHost } from '../../../loss.js'
import type { RawRange } from '../../scopes.js'
import {
  allOf,
  anyOf,
  type Condition,
  givenStatic,
  holdsFor,
  not,
  ORDINARY,
} from '../conditions.js'
import type { Lose } from '../losses.js'
import { hexOf, hexOfAddress, textOf, UNREADABLE } from '../option-values.js'
import { COMPARISON_SHARE, endsOf, type Site } from '../server-model.js'
import {
  type Harm,
  harms,
  lostSetting,
  restriction,
  type Setting,
  type Source,
  setting,
} from '../settings.js'
import {
  codeOf,
  encodeValues,
  isHostName,
  type Line,
  MAC,
  machineOf,
  NEEDS_OLD_SERVER,
  secondsOf,
  unquoted,
} from './dnsmasq-syntax.js'
import { DnsmasqTags, isRequired, TAG_SETTER, tagOf, tagsOfHost } from './dnsmasq-tags.js'

export type Range = {
  readonly line: Line
  readonly cidr: string
  /** null if it has only fixed addresses. */
  readonly pool: RawRange | null
  /** The old server's address there. */
  readonly self: string | undefined
  /** The name of its interface there. */
  readonly via: string | undefined
  /** `shared-network` serves it where the old server has no address of it. */
  readonly isShared: boolean
  readonly broadcast: string | undefined
  /** Those that it sets and those that it requires, as written. */
  readonly tags: readonly string[]
}
type Tagged = {
  readonly line: Line
  readonly tags: readonly string[]
  readonly rest: readonly string[]
}

const SETTING = /^(?:dhcp-(?:option(?:-force)?|boot|ignore|ignore-clid)|no-ping|domain)$/
/** Those of DHCP that change no answer, or only in the ways in which our server always differs. */
const HARMLESS =
  /^dhcp-(?:authoritative|leasefile|lease-max|no-override|sequential-ip|scriptuser|duid|fqdn|client-update)$/
const features: readonly (readonly [RegExp, Harm])[] = [
  [
    /^pxe-/,
    { ...harms.feature, parts: ['boot', 'option-43', 'option-60', 'option-66', 'option-67'] },
  ],
  [
    /^(?:enable-tftp|bootp-dynamic|dhcp-(?:script|luascript|broadcast|reply-delay|rapid-commit|relay|proxy))$/,
    harms.feature,
  ],
  [/^dhcp-(?:generate|ignore)-names$/, { ...harms.feature, parts: ['option-12'] }],
  [/^(?:shared-network|bridge-interface)$/, harms.wire],
  [/^dhcp-/, harms.unknown],
]
/** An empty value keeps dnsmasq from sending its own. */
const SENT_BY_DEFAULT = [3, 6, 12, 15, 28]
const byDefault = (what: string): Source => ({
  row: null,
  statement: `dnsmasq names itself as ${what}`,
})
const [AS_ROUTER, AS_DNS_SERVER] = [byDefault('router'), byDefault('DNS server')]
/** Of the ranges of a subnet, for a host that is in none. */
const CHOICES_MAX = 32
const HOST_NAME: Source = { row: null, statement: 'the name in a dhcp-host' }

export class DnsmasqSettings {
  readonly tags: DnsmasqTags
  /** The weakest first. */
  readonly #lines: readonly Tagged[]
  readonly #domains: readonly Domain[]
  readonly #servesDns: boolean
  /** Most hosts have the same tags. */
  readonly #known = new Map<string, Setting[]>()

  constructor(
    lines: readonly Line[],
    readonly site: Pick<Site, 'addresses' | 'ignored' | 'losses' | 'rows' | 'spend'>,
  ) {
    this.tags = new DnsmasqTags(
      lines,
      machineOf(site.rows.choices.oldServer).flatMap(({ name }) => name ?? []),
    )
    this.#servesDns =
      lines.findLast(({ name }) => name === 'port')?.values.every(port => port === '53') ?? true
    const rankOf = ({ line, tags, rest }: Tagged) => {
      if (line.name === 'domain') return rest.length > 1 ? -1 : -2
      if (line.name === 'dhcp-boot') return tags.length > 0 ? 4 : 3
      return tags.length === 0 ? 0 : tags.every(tag => this.tags.dependsOnClient(tag)) ? 1 : 2
    }
    this.#lines = lines
      .filter(({ name, statement }) => SETTING.test(name) && !statement.includes('option6:'))
      .map(taggedOf)
      .sort((one, other) => rankOf(one) - rankOf(other))
    this.#domains = this.#lines.flatMap(({ line }) =>
      line.name === 'domain' ? domainOf(line) : [],
    )
  }

  /** Lists or notes a line, unless it is a setting. */
  account(line: Line): void {
    const { name } = line
    if (SETTING.test(name) || TAG_SETTER.test(name)) return
    const [, harm] = features.find(([names]) => names.test(name) && !HARMLESS.test(name)) ?? []
    if (harm === undefined) this.site.ignored.add(name)
    else this.site.losses.within(null)(line, harm)
  }

  /** For a range whose network is not known. */
  loseAll(range: Line, lose: Lose): void {
    lose(range, { kind: 'no-router', effect: NEEDS_OLD_SERVER, parts: ['option-3'] })
    this.site.spend(this.#lines.length)
    for (const line of [range, ...this.#lines.map(({ line }) => line)])
      lose(
        line,
        line.name === 'dhcp-ignore'
          ? harms.restriction
          : { effect: NEEDS_OLD_SERVER, parts: ['any'] },
      )
  }

  /** What the clients of all these ranges, which lie in one subnet, have in common. */
  of(ranges: readonly Range[]): Setting[] {
    const isOpen = (range: Range) =>
      range.pool !== null && holdsFor(this.#clientsOf(range), ORDINARY)
    const main = (ranges.find(isOpen) ?? ranges[0]) as Range
    const tags = this.#tagsOf(main).filter(tag =>
      ranges.every(range => this.#tagsOf(range).includes(tag)),
    )
    return this.#settingsWith(main, tags, main.pool)
  }

  /** Whether it is only for clients with certain tags. */
  isKept({ tags }: Range): boolean {
    return tags.some(tag => this.#restricts(tag))
  }

  ofPool(range: Range): Setting[] {
    return [...this.of([range]), restriction('bar', not(this.#clientsOf(range)), range.line)]
  }

  /** @param own the tags of a host */
  #clientsOf(range: Range, own: readonly string[] = []): Condition {
    const required = range.tags.filter(tag => this.#restricts(tag))
    if (required.length === 0) return true
    this.site.spend(this.tags.derivedCount)
    return this.tags.given(this.#earlyTagsOf(range, [...this.#tagsOf(range), ...own]))(required)
  }

  ofHost(
    line: Line,
    { ip, mac }: Pick<LostHost, 'ip' | 'mac'>,
    ranges: readonly Range[],
  ): Setting[] {
    // Only a static address is known by nothing but its MAC.
    const isStatic = ip !== null && line.values.some(value => MAC.test(value))
    const own = line.values
      .filter(value => isStatic || !value.startsWith('id:'))
      .flatMap(value => hostSettingsOf(value, line))
    const at = { first: ip ?? '', last: ip ?? '' }
    const tags = [...tagsOfHost(line), 'known']
    this.site.spend(ranges.length * COMPARISON_SHARE)
    const span = spanOf(at)
    const around =
      ranges.findLast(({ pool }) => pool && within(span, spanOf(pool)) === true) ??
      ranges.findLast(({ pool }) => pool === null)
    // Outside all ranges, it gets the settings of the last one whose tags it has.
    const choices = (around ? [around] : ranges.toReversed().slice(0, CHOICES_MAX)).map(range => {
      const when = this.#clientsOf(range, tags)
      return { range, when: mac === null ? when : givenStatic(when, mac) }
    })
    const { range } = choices.find(({ when }) => holdsFor(when, ORDINARY)) ?? choices[0] ?? {}
    if (range !== undefined) {
      const leases = choices.flatMap(({ range: other, when }, n) => {
        const earlier = anyOf(choices.slice(0, n).map(choice => choice.when))
        const isSame = leaseOf(other).value === leaseOf(range).value
        return isSame ? [] : { ...leaseOf(other), when: allOf([when, not(earlier)]) }
      })
      return [
        ...this.#settingsWith(range, [...this.#tagsOf(range), ...tags], at),
        ...leases,
        ...own,
      ]
    }
    // What its tags mean may stand in another file.
    const isUnexplained = tagsOfHost(line).length > 0 && (ip !== null || this.#lines.length === 0)
    return isUnexplained
      ? [...own, lostSetting({ effect: clause('row-loss-host'), parts: ['any'] }, line, 'tags')]
      : own
  }

  #restricts(word: string): boolean {
    return isRequired(word) && this.tags.dependsOnClient(word)
  }

  #tagsOf({ tags, via }: Range): string[] {
    return [...tags.filter(tag => !this.#restricts(tag)).map(tagOf), ...(via ? [via] : [])]
  }

  /** A range sets its own tag only after dnsmasq has decided whether to answer, and from which range. */
  #earlyTagsOf(range: Range, tags: readonly string[]): string[] {
    const late = range.tags.filter(tag => !isRequired(tag)).map(tagOf)
    return tags.filter(tag => !late.includes(tag))
  }

  #settingsWith(range: Range, tags: readonly string[], addresses: Ends | null): Setting[] {
    const { line, cidr, self, broadcast = endsOf(cidr).last } = range
    const inner = spanOf(addresses ?? endsOf(cidr))
    const domains = this.#domains.map(domainAt => domainAt(inner))
    const key = [line.row, ...tags].join()
    let settings = this.#known.get(key)
    if (settings === undefined) {
      const [hasAll, own] = [this.tags.given(tags), self ? hexOfAddress(self) : NEEDS_OLD_SERVER]
      const hadAll = this.tags.given(this.#earlyTagsOf(range, tags))
      settings = [
        leaseOf(range),
        setting(3, range.isShared ? null : own, AS_ROUTER),
        this.#ownDnsServer(self),
        setting(28, hexOfAddress(broadcast), line),
        ...this.#lines.flatMap(tagged => {
          const when = (tagged.line.name === 'dhcp-ignore' ? hadAll : hasAll)(tagged.tags)
          const all = when === false ? [] : this.#settingsOf(tagged, self)
          return all.map(one => ({ ...one, when: allOf([when, one.when]) }))
        }),
      ]
      this.#known.set(key, settings)
    }
    this.site.spend(this.#lines.length)
    return [...domains, ...settings]
  }

  /** Behind a relay it names the address at which it was reached. Any of its own is better than none, but is listed. */
  #ownDnsServer(self: string | undefined): Setting {
    if (!this.#servesDns) return setting(6, null, AS_DNS_SERVER)
    const address = self ?? machineOf(this.site.rows.choices.oldServer)[0]?.ip
    const one = setting(6, address ? hexOfAddress(address) : null, AS_DNS_SERVER)
    return self ? one : { ...one, lost: { effect: NEEDS_OLD_SERVER } }
  }

  #settingsOf({ line, rest }: Tagged, self: string | undefined): Setting[] {
    if (line.name === 'domain') return []
    if (line.name === 'no-ping') return [setting('ping-check', 'false', line)]
    if (line.name === 'dhcp-ignore-clid') return [setting('ignore-client-id', 'true', line)]
    if (line.name === 'dhcp-ignore') return [restriction('deny', true, line)]
    if (line.name === 'dhcp-boot') return this.#bootOf(line, rest.map(unquoted), self)
    const [first = '', ...values] = rest
    const [, wrapper, outer] = /^(vendor|vi-encap|encap):(.*)/.exec(first) ?? []
    if (wrapper !== undefined) {
      const code = wrapper === 'encap' ? codeOf(outer) : wrapper === 'vendor' ? 43 : 125
      if (code === null) return [lostSetting(harms.unknown, line)]
      const effect = clause(wrapper === 'vendor' && outer ? 'row-loss-some' : 'row-loss-unfit')
      const echo = wrapper === 'vendor' ? (['option-60'] as const) : []
      return [lostSetting({ effect, parts: [`option-${code}`, ...echo] }, line)]
    }
    const code = codeOf(first)
    if (code === null) return [lostSetting(harms.unknown, line)]
    const value =
      values.join('') === ''
        ? SENT_BY_DEFAULT.includes(code)
          ? null
          : ''
        : encodeValues(code, values, self)
    const one = { ...setting(code, value, line), isForced: line.name.endsWith('force') }
    // These two go into the packet's fields if the client does not ask for them.
    if (typeof value !== 'string' || (code !== 66 && code !== 67)) return [one]
    if (code === 66) return [one, setting('sname', textOf(value), line)]
    return [
      one,
      setting('file', textOf(value), line),
      setting('next-server', self ?? NEEDS_OLD_SERVER, line),
    ]
  }

  #bootOf(
    line: Line,
    [file, name, server]: readonly string[],
    self: string | undefined,
  ): Setting[] {
    const found =
      server && server !== '0.0.0.0'
        ? this.site.addresses(server)
        : self
          ? [self]
          : NEEDS_OLD_SERVER
    return [
      { ...setting('file', file || null, line), parts: ['boot', 'option-67'] },
      { ...setting('sname', name || null, line), parts: ['boot', 'option-66'] },
      setting(
        'next-server',
        'text' in found ? found : String(found[0]),
        found === NEEDS_OLD_SERVER ? { ...byDefault('boot server'), row: line.row } : line,
      ),
    ]
  }
}

const leaseOf = ({ line }: Range) => setting('lease', secondsOf(line.values.at(-1)) ?? '3600', line)

/** Before an option's number, a tag needs no `tag:`. */
function taggedOf(line: Line): Tagged {
  const { name, raw } = line
  const isTag = (word: string) =>
    name.startsWith('dhcp-option')
      ? !/^(?:\d+$|(?:option|vendor|encap|vi-encap):)/.test(word)
      : name === 'dhcp-ignore' || isRequired(word)
  const end = raw.findIndex(word => !isTag(word))
  const tags = end < 0 ? raw : raw.slice(0, end)
  return { line, tags: tags.map(unquoted), rest: raw.slice(tags.length) }
}

function hostSettingsOf(value: string, line: Line): Setting[] {
  const seconds = secondsOf(value)
  if (seconds !== null) return [setting('lease', seconds, line)]
  const isSure = !line.values.some(one => one.startsWith('tag:'))
  if (value === 'ignore') return [restriction('deny', isSure || 'unknown', line, 'host')]
  if (value.startsWith('tag:'))
    return [lostSetting({ effect: clause('row-loss-all'), parts: ['any'] }, line, value)]
  if (/^id:[^*]/.test(value))
    return [lostSetting({ effect: clause('row-loss-client-id'), parts: ['address'] }, line, value)]
  if (!isHostName(value)) return []
  const [label = '', ...domain] = value.split('.')
  const name = setting(12, hexOf(label), HOST_NAME)
  return domain.length === 0 ? [name] : [name, setting(15, hexOf(domain.join('.')), line)]
}

type Ends = Pick<RawRange, 'first' | 'last'>
/** null unless both ends are IPv4 addresses. */
type Span = { readonly from: number; readonly to: number } | null
type Domain = (addresses: Span) => Setting

/** `domain=NAME`, which may be only for a network, a range or an interface. */
function domainOf(line: Line): Domain {
  const [name = '', first, last = first] = line.values
  const one = setting(15, name === '#' ? UNREADABLE : hexOf(name), line)
  if (first === undefined) return () => one
  if (first.includes(':')) return () => ({ ...one, when: false })
  const cidr = cidrOf(first)
  const outer = spanOf(cidr ? endsOf(cidr) : { first, last: String(last) })
  return addresses => ({ ...one, when: within(addresses, outer) })
}

/** Each host is compared with all ranges of its subnet. */
const spans = new WeakMap<Ends, Span>()

function spanOf(ends: Ends): Span {
  return spans.getOrInsertComputed(ends, ({ first, last }) =>
    isIPv4(first) && isIPv4(last) ? { from: parseIpv4(first), to: parseIpv4(last) } : null,
  )
}

function within(inner: Span, outer: Span): Condition {
  if (inner === null || outer === null) return 'unknown'
  if (inner.to < outer.from || inner.from > outer.to) return false
  return (inner.from >= outer.from && inner.to <= outer.to) || 'few'
}
