// What the members of Kea's objects mean for an answer, and which of them win.
import { isIPv4 } from 'node:net'
import { parseIpv4 } from '../../../ledger/index.js'
import { cidrOf, contains } from '../../cidr-cell.js'
import { clause } from '../../clauses/clause.js'
import type { NameList } from '../../name-list.js'
import { isFilled, type JsonObject, objectsIn, stringIn, stringsIn } from '../json-values.js'
import { endsOfPool } from '../scopes.js'
import { allOf, type Condition } from './conditions.js'
import { builtInClass, keaCondition, keaOption } from './kea-options.js'
import { encodeOption, hexOf, plainSpelling, UNREADABLE } from './option-values.js'
import { type Harm, harms, lostSetting, type Setting, type Source, setting } from './settings.js'

/** From the innermost to the server. */
type Levels = readonly JsonObject[]
type Class = {
  readonly name: string
  readonly isOnRequest: boolean
  readonly settings: readonly Setting[]
  /** The same without the test, for a host that is put into the class. */
  readonly ofMembers: readonly Setting[]
}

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
  /^(?:id|name|comment|user-context|subnet4?|shared-networks|pools?|pool-id|reservations|option-def|ip-address|hw-address|hostname|(?:client|circuit|flex)-id|duid|(?:template-)?test|only-if-required|only-in-additional-list|require-client-classes|evaluate-additional-classes|reservation-mode|reservations-\S+|t[12]-percent|authoritative|(?:min|max)-valid-lifetime)$/
const ABOUT_THE_SERVER =
  /^(?:interfaces?(?:-config)?|control-sockets?|lease-database|expired-leases-processing|loggers|multi-threading|sanity-checks|dhcp-queue-control|server-tag|statistic-\S+|store-extended-info|decline-probation-period|dhcp4o6-port|4o6-\S+|parked-packet-limit|host-reservation-identifiers|ip-reservations-unique|early-global-reservations-lookup|allocator|cache-\S+|offer-lifetime|stash-agent-options|ddns-\S+|hostname-char-\S+)$/
/** Hooks that add commands, logs or a second server. */
const QUIET_HOOK = /_cmds|_ha\.|legal_log|run_script|perfmon|lease_query|ping_check|mysql|pgsql/

const isOption = ({ key }: Setting) => typeof key === 'number' || key.startsWith('sub-option')

export class KeaSettings {
  readonly #own = new Map<JsonObject, readonly Setting[]>()
  readonly #classes = new Map<JsonObject, readonly Class[]>()

  /** @param isWhole false for a part of a configuration, whose global settings are not known */
  constructor(
    readonly ignored: NameList,
    readonly isWhole: boolean,
  ) {}

  /** A class's options yield to those of a subnet, but its other settings win. Of two classes, the first wins. */
  of(levels: Levels, memberOf: readonly string[] = []): Setting[] {
    const server = levels.at(-1) ?? {}
    const required = levels.flatMap(level =>
      stringsIn(level['require-client-classes'] ?? level['evaluate-additional-classes']),
    )
    const ofClasses = this.#classesOf(server)
      .filter(
        ({ name, isOnRequest }) =>
          !isOnRequest || required.includes(name) || memberOf.includes(name),
      )
      .reverse()
      .flatMap(({ name, settings, ofMembers }) => (memberOf.includes(name) ? ofMembers : settings))
    return [
      this.isWhole ? DEFAULT_LEASE : MISSING_SERVER,
      ...this.#settingsIn(server, server),
      ...ofClasses.filter(isOption),
      ...levels
        .slice(0, -1)
        .reverse()
        .flatMap(level => this.#settingsIn(level, server)),
      ...ofClasses.filter(one => !isOption(one)),
    ]
  }

  ofHost(host: JsonObject, levels: Levels | null, isGlobal: boolean): Setting[] {
    const [known = {}] = this.#classes.keys()
    const own = [...this.#settingsIn(host, levels?.at(-1) ?? known)]
    const inherited = (name: string) => levels?.find(level => name in level)?.[name]
    const name = stringIn(host.hostname)
    const suffix = stringIn(
      inherited('ddns-qualifying-suffix') ??
        objectsIn(inherited('dhcp-ddns'))[0]?.['qualifying-suffix'],
    )
    if (name !== null)
      own.push({ ...setting(12, hexOf(qualified(name, suffix)), HOST_NAME), isForced: true })
    if (levels === null) return own
    const mode = inherited('reservation-mode')
    const isUsed = isGlobal
      ? (inherited('reservations-global') ?? mode === 'global')
      : (inherited('reservations-in-subnet') ?? (mode !== 'global' && mode !== 'disabled'))
    const memberOf = stringsIn(host['client-classes'])
    const pools = objectsIn(levels[0]?.pools).filter(pool => isInPool(host, pool))
    if (isUsed || !this.isWhole)
      return [
        ...this.of([...pools, ...levels], memberOf),
        ...own.filter(({ lost }) => lost?.effect !== OF_CLASS.effect),
      ]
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

  #classesOf(server: JsonObject): readonly Class[] {
    const conditions = new Map<string, Condition>()
    const classes =
      this.#classes.get(server) ??
      objectsIn(server['client-classes']).map(entry => {
        const [name, test] = [stringIn(entry.name) ?? '', stringIn(entry.test)]
        const when = test === null ? builtInClass(name) : keaCondition(test, conditions)
        conditions.set(name, when)
        const own =
          name === 'DROP'
            ? [
                lostSetting(harms.restriction, {
                  row: null,
                  statement: `class DROP ${test ?? ''}`.trim(),
                }),
              ]
            : this.#settingsIn(entry, server, `class ${name}: `)
        const settings = own.map(one => ({ ...one, when: allOf([when, one.when]) }))
        return {
          name,
          settings,
          ofMembers: own,
          isOnRequest: (entry['only-if-required'] ?? entry['only-in-additional-list']) === true,
        }
      })
    this.#classes.set(server, classes)
    return classes
  }

  #settingsIn(object: JsonObject, server: JsonObject, lead = ''): readonly Setting[] {
    const known = this.#own.get(object)
    if (known !== undefined) return known
    const pool = stringIn(object.pool)
    const quote = (text: string): Source => ({
      row: null,
      statement: (pool ? `pool ${pool}: ` : lead) + text,
    })
    const definitions = [object, server].flatMap(level => objectsIn(level['option-def']))
    const settings = Object.entries(object).flatMap(([name, value]) => {
      if (READ_ELSEWHERE.test(name) || !isFilled(value)) return []
      if (name !== 'option-data') return this.#member(name, object, quote)
      return objectsIn(value).map(option => {
        const { name, code, data, 'always-send': isForced } = option
        const words = [
          'option',
          stringIn(name) ?? JSON.stringify(code),
          stringIn(data),
          isForced && '(always-send)',
        ]
        return keaOption(option, definitions, quote(words.filter(Boolean).join(' ')))
      })
    })
    if ('name' in object && objectsIn(object.subnet4).length > 1)
      settings.push(lostSetting(harms.wire, quote(`shared network ${stringIn(object.name)}`)))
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
        if (text === '' || text === 'ALL') return []
        return lost(
          IDENTIFIERS.some(key => key in object) && !text.includes('DROP')
            ? OF_CLASS
            : harms.restriction,
        )
      case 'relay':
        return foreignRelaysOf(object).map(ip => lostSetting(harms.wire, quote(`relay ${ip}`)))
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
    this.ignored.add(name)
    return []
  }
}

function isInPool(host: JsonObject, { pool }: JsonObject): boolean {
  const { first, last } = endsOfPool(0, stringIn(pool) ?? '', '0.0.0.0/0')
  const ip = parseIpv4(stringIn(host['ip-address']) ?? '')
  return ip > 0 && parseIpv4(first) <= ip && ip <= parseIpv4(last)
}

function qualified(name: string, suffix: string | null): string {
  const [host = '', domain = ''] = [name, suffix ?? ''].map(text =>
    text.replace(/\.$/, '').toLowerCase(),
  )
  return domain === '' || host.endsWith(`.${domain}`) ? host : `${host}.${domain}`
}

/** The relays of a subnet or shared network whose addresses lie outside it. */
function foreignRelaysOf(object: JsonObject): string[] {
  const subnets = stringsIn([object, ...objectsIn(object.subnet4)].map(({ subnet }) => subnet))
  return objectsIn(object.relay)
    .flatMap(relay => stringsIn(relay['ip-addresses'] ?? relay['ip-address']))
    .filter(ip => ip !== '0.0.0.0' && !subnets.some(cidr => contains(cidrOf(cidr) ?? '', ip)))
}
