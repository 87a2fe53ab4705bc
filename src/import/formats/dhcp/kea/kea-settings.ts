// What the members of Kea's objects mean for an answer, and which of them win.
import { isIPv4 } from 'node:net'
import { parseIpv4 } from '../../../../ledger/index.js'
import { clause } from '../../../clauses/clause.js'
import { isFilled, type JsonObject, objectsIn, stringIn, stringsIn } from '../../json-values.js'
import { endsOfPool } from '../../scopes.js'
import { allOf, anyOf, type Condition, not } from '../conditions.js'
import { encodeOption, hexOf, plainSpelling, UNREADABLE } from '../option-values.js'
import { COMPARISON_SHARE, type Site } from '../server-model.js'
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
  classesOfReservation,
  isOnRequest,
  type Members,
  membersIn,
  type Reserved,
  reservedIn,
} from './kea-classes.js'
import { keaOption } from './kea-options.js'

/** From the innermost to the server. */
type Levels = readonly JsonObject[]
type Classes = {
  readonly membersOf: Members
  /** The names of those that are evaluated only on request. */
  readonly onRequest: ReadonlySet<unknown>
  /** Those that have settings. The first wins. */
  readonly all: readonly { readonly entry: JsonObject; readonly settings: readonly Setting[] }[]
}
type PoolSpan = { readonly pool: JsonObject; readonly first: number; readonly last: number }

const DEFAULT_LEASE = setting('lease', '7200', {
  row: null,
  statement: "Kea's default valid-lifetime",
})
const MISSING_SERVER = lostSetting(harms.include, {
  row: null,
  statement: 'the "Dhcp4" around this part',
})
const HOST_NAME: Source = { row: null, statement: '"hostname" in a reservation' }
const OF_CLASS: Harm = { effect: clause('row-loss-host'), parts: ['any'] }
const IDENTIFIERS = ['hw-address', 'client-id', 'circuit-id', 'flex-id', 'duid']
const READ_ELSEWHERE =
  /^(?:id|name|comment|user-context|subnet4?|shared-networks|pools?|pool-id|reservations|relay|option-def|ip-address|hw-address|hostname|(?:client|circuit|flex)-id|duid|(?:template-)?test|only-if-required|only-in-additional-list|require-client-classes|evaluate-additional-classes|reservation-mode|reservations-\S+|t[12]-percent|authoritative|(?:min|max)-valid-lifetime)$/
const ABOUT_THE_SERVER =
  /^(?:interfaces?(?:-config)?|control-sockets?|lease-database|expired-leases-processing|loggers|multi-threading|sanity-checks|dhcp-queue-control|server-tag|statistic-\S+|store-extended-info|decline-probation-period|dhcp4o6-port|4o6-\S+|parked-packet-limit|host-reservation-identifiers|ip-reservations-unique|early-global-reservations-lookup|allocator|cache-\S+|offer-lifetime|stash-agent-options|ddns-\S+|hostname-char-\S+)$/
/** Hooks that add commands, logs or a second server. */
const QUIET_HOOK = /_cmds|_ha\.|legal_log|run_script|perfmon|lease_query|ping_check|mysql|pgsql/

const isOption = ({ key }: Setting) => typeof key === 'number' || key.startsWith('sub-option')

export class KeaSettings {
  readonly #own = new Map<JsonObject, readonly Setting[]>()
  /** By the server, and by the subnet and host for which reservations make them differ. */
  readonly #classes = new Map<JsonObject, Map<unknown, Classes>>()
  readonly #reserved = new Map<JsonObject, Reserved>()
  readonly #poolSpans = new Map<JsonObject, readonly PoolSpan[]>()
  /** The classes that reservations name. Note all before asking for settings. */
  readonly given = new Set<string>()

  /** @param isWhole false for a part of a configuration, whose global settings are not known */
  constructor(
    readonly site: Pick<Site, 'ignored' | 'spend'>,
    readonly isWhole: boolean,
  ) {}

  /** A class's options yield to those of a subnet, but its other settings win. Of two classes, the first wins. */
  of(levels: Levels, memberOf: readonly string[] = []): Setting[] {
    const server = levels.at(-1) ?? {}
    const required = levels.flatMap(level =>
      stringsIn(level['require-client-classes'] ?? level['evaluate-additional-classes']),
    )
    const requested = new Set([...required, ...memberOf])
    const { all, onRequest } = this.#classesOf(server, realmsIn(levels), memberOf)
    this.site.spend(required.length + onRequest.size)
    const ofClasses = all
      .filter(({ entry }) => !isOnRequest(entry) || requested.has(stringIn(entry.name) ?? ''))
      .reverse()
      .flatMap(({ settings }) => settings)
    return [
      this.isWhole ? DEFAULT_LEASE : MISSING_SERVER,
      ...this.#settingsIn(server, server),
      ...ofClasses.filter(isOption),
      ...levels
        .slice(0, -1)
        .reverse()
        .flatMap(level => this.#settingsIn(level, server)),
      ...ofClasses.filter(one => !isOption(one)),
      ...levels.slice(0, -1).flatMap(level => this.#guardOf(level, levels)),
    ]
  }

  /** @param levels of the subnet that has its address @param around what it stands in */
  ofHost(host: JsonObject, levels: Levels | null, around: Levels): Setting[] {
    const own = [...this.#settingsIn(host, (levels ?? around).at(-1) ?? {})]
    const inherited = (name: string) => inheritedIn(levels ?? around, name)
    const name = stringIn(host.hostname)
    const suffix = stringIn(
      inherited('ddns-qualifying-suffix') ??
        objectsIn(inherited('dhcp-ddns'))[0]?.['qualifying-suffix'],
    )
    if (name !== null)
      own.push({ ...setting(12, hexOf(qualified(name, suffix)), HOST_NAME), isForced: true })
    const withoutClasses = own.filter(({ lost }) => lost?.effect !== OF_CLASS.effect)
    if (levels === null) return this.isWhole && !('ip-address' in host) ? withoutClasses : own
    const isUsed = looksUp(levels, !('subnet' in (around[0] ?? {})))
    const memberOf = classesOfReservation(host)
    const pools = this.#poolsAround(host, levels[0] ?? {})
    if (isUsed || !this.isWhole)
      return [...this.of([...pools, ...levels], memberOf), ...withoutClasses]
    const harm: Harm = { effect: clause('row-loss-all'), parts: ['any'] }
    return [
      ...this.of(levels),
      lostSetting(harm, { row: null, statement: 'a reservation that Kea does not look up' }),
    ]
  }

  sourceOfHost(host: JsonObject): Source {
    const name = IDENTIFIERS.find(key => key in host) ?? 'ip-address'
    return { row: null, statement: `reservation for ${name} ${stringIn(host[name])}` }
  }

  #poolsAround(host: JsonObject, subnet: JsonObject): JsonObject[] {
    const spans = this.#poolSpans.getOrInsertComputed(subnet, () =>
      objectsIn(subnet.pools).map(spanOf),
    )
    this.site.spend(spans.length * COMPARISON_SHARE)
    const ip = parseIpv4(stringIn(host['ip-address']) ?? '')
    return spans
      .filter(({ first, last }) => ip > 0 && first <= ip && ip <= last)
      .map(({ pool }) => pool)
  }

  /** @param realms whose reservations count @param memberOf the classes of one host with an address */
  #classesOf(server: JsonObject, realms: Levels, memberOf: readonly string[] = []): Classes {
    const owners = realms.filter(owner => this.#reservedBy(owner).size > 0)
    const known = this.#classes.get(server) ?? new Map<unknown, Classes>()
    this.#classes.set(server, known)
    const key = memberOf.length > 0 ? JSON.stringify(memberOf) : owners.at(-1)
    const found = known.get(key)
    if (found !== undefined) return found
    const reserved = new Map<string, Condition>(memberOf.map(name => [name, true]))
    for (const [name, who] of memberOf.length > 0
      ? []
      : owners.flatMap(o => [...this.#reservedBy(o)]))
      reserved.set(name, anyOf([reserved.get(name) ?? false, who]))
    const membersOf = membersIn(server, reserved, this.given)
    const entries = objectsIn(server['client-classes'])
    const all = entries.map(entry => {
      const [name, test] = [stringIn(entry.name) ?? '', stringIn(entry.test) ?? '']
      this.site.spend(1 + test.length)
      const source = { row: null, statement: `class DROP ${test}`.trim() }
      const own =
        name === 'DROP'
          ? [restriction('deny', true, source)]
          : this.#settingsIn(entry, server, `class ${name}: `)
      const when = membersOf(name)
      return { entry, settings: own.map(one => ({ ...one, when: allOf([when, one.when]) })) }
    })
    const onRequest = new Set(entries.filter(isOnRequest).map(({ name }) => name))
    const classes = { membersOf, onRequest, all: all.filter(({ settings }) => settings.length > 0) }
    known.set(key, classes)
    return classes
  }

  #reservedBy(owner: JsonObject): Reserved {
    const reserved = this.#reserved.get(owner) ?? reservedIn([owner])
    this.#reserved.set(owner, reserved)
    return reserved
  }

  /** The classes for which a pool, a subnet or a shared network is kept. */
  #guardOf(level: JsonObject, levels: Levels): Setting[] {
    const key = 'client-class' in level ? 'client-class' : 'client-classes'
    const names = stringsIn(level[key]).filter(name => name !== '')
    if (names.length === 0) return []
    const [server = {}, pool] = [levels.at(-1), stringIn(level.pool)]
    // On a shared network, a subnet's own reservations give their classes only after an address is chosen.
    const isShared = levels.slice(0, -1).some(one => 'subnet4' in one)
    // A subnet on its own is chosen before any reservation is looked up.
    const isEarly = pool === null && !isShared && !server['early-global-reservations-lookup']
    const realms = realmsIn(levels).filter(owner => !isEarly && (!isShared || owner === server))
    const { membersOf, onRequest } = this.#classesOf(server, realms)
    const allowed = names.map(name => {
      const when = membersOf(name)
      const isUnsure = isEarly
        ? when === false || /KNOWN$/.test(name)
        : pool === null && this.given.has(name)
      return isUnsure || onRequest.has(name) ? 'few' : when
    })
    const statement = `${pool === null ? '' : `pool ${pool}: `}${key} ${names.join(', ')}`
    const [source, others] = [{ row: null, statement }, not(anyOf(allowed))]
    const guard = restriction(pool === null ? 'deny' : 'bar', others, source)
    // Kea ignores a client whom the subnet of its relay's address keeps out, even if another would let it in.
    const hasSiblings =
      'subnet' in level && levels.some(one => one !== server && hasSeveralSubnets(one))
    return hasSiblings ? [guard, { ...lostSetting(harms.wholeWire, source), when: 'few' }] : [guard]
  }

  #settingsIn(object: JsonObject, server: JsonObject, lead = ''): readonly Setting[] {
    const known = this.#own.get(object)
    if (known !== undefined) return known
    const pool = stringIn(object.pool)
    const quote = (text: string): Source => ({
      row: null,
      statement: (pool ? `pool ${pool}: ` : lead) + text,
    })
    const settings = Object.entries(object).flatMap(([name, value]) => {
      if (READ_ELSEWHERE.test(name) || !isFilled(value)) return []
      if (name !== 'option-data') return this.#member(name, object, quote)
      return objectsIn(value).map(option => {
        const { name, code, data, 'always-send': isForced } = option
        const words = [
          'option',
          stringIn(name) ?? (typeof code === 'number' ? String(code) : stringIn(code)),
          stringIn(data),
          isForced && '(always-send)',
        ]
        return keaOption(option, [object, server], quote(words.filter(Boolean).join(' ')))
      })
    })
    this.#own.set(object, settings)
    return settings
  }

  #member(name: string, object: JsonObject, quote: (text: string) => Source): Setting[] {
    const value = object[name]
    // An object may hold a password.
    const text = typeof value === 'object' ? stringsIn(value).join(', ') : String(value)
    const source = quote(`${name} ${text}`.trim())
    const lost = (harm: Harm) => [lostSetting(harm, source)]
    switch (name) {
      case 'valid-lifetime':
        return [setting('lease', /^\d+$/.test(text) ? text : UNREADABLE, source)]
      case 'renew-timer':
      case 'rebind-timer':
        return [
          setting(
            name === 'renew-timer' ? 58 : 59,
            encodeOption('u32', [text], plainSpelling),
            source,
          ),
        ]
      case 'calculate-tee-times':
        return value
          ? lost({ effect: clause('row-loss-timers'), parts: ['option-58', 'option-59'] })
          : []
      case 'match-client-id':
        return [setting('ignore-client-id', value ? null : 'true', source)]
      case 'echo-client-id':
        return value ? [] : lost({ ...harms.feature, parts: ['option-61'] })
      case 'next-server':
        return text === '0.0.0.0' ? [] : [setting(name, isIPv4(text) ? text : UNREADABLE, source)]
      case 'boot-file-name':
        return [setting('file', text, source)]
      case 'server-hostname':
        return [setting('sname', text, source)]
      case 'client-class':
      case 'client-classes':
        if (text === '' || !IDENTIFIERS.some(key => key in object)) return []
        return stringsIn(value).includes('DROP')
          ? [restriction('deny', true, source, 'host')]
          : lost(OF_CLASS)
      case 'dhcp-ddns':
        return objectsIn(value)[0]?.['enable-updates'] ? lost(harms.dnsUpdates) : []
      case 'hooks-libraries':
        return stringsIn(objectsIn(value).map(({ library }) => library)).map(library =>
          lostSetting(
            QUIET_HOOK.test(library) ? harms.feature : harms.unknown,
            quote(`hook ${library}`),
          ),
        )
    }
    if (/^(?:hosts-databases?|config-control)$/.test(name)) return lost(harms.include)
    if (!ABOUT_THE_SERVER.test(name)) return lost(harms.unknown)
    this.site.ignored.add(name)
    return []
  }
}

function hasSeveralSubnets({ subnet4 }: JsonObject): boolean {
  return Array.isArray(subnet4) && objectsIn(subnet4.slice(0, 2)).length > 1
}

const inheritedIn = (levels: Levels, name: string) => levels.find(level => name in level)?.[name]

function looksUp(levels: Levels, isGlobal: boolean): unknown {
  const mode = inheritedIn(levels, 'reservation-mode')
  return isGlobal
    ? (inheritedIn(levels, 'reservations-global') ?? mode === 'global')
    : (inheritedIn(levels, 'reservations-in-subnet') ?? (mode !== 'global' && mode !== 'disabled'))
}

/** The server and the subnet, if their reservations are looked up. The subnet's win. */
export function realmsIn(levels: Levels): JsonObject[] {
  const [server, subnet] = [levels.at(-1), levels.find(level => 'subnet' in level)]
  return [
    ...(server && looksUp(levels, true) ? [server] : []),
    ...(subnet && looksUp(levels, false) ? [subnet] : []),
  ]
}

function spanOf(pool: JsonObject): PoolSpan {
  const { first, last } = endsOfPool(0, stringIn(pool.pool) ?? '', '0.0.0.0/0')
  return { pool, first: parseIpv4(first), last: parseIpv4(last) }
}

function qualified(name: string, suffix: string | null): string {
  const [host = '', domain = ''] = [name, suffix ?? ''].map(text =>
    text.replace(/\.$/, '').toLowerCase(),
  )
  return domain === '' || host.endsWith(`.${domain}`) ? host : `${host}.${domain}`
}
