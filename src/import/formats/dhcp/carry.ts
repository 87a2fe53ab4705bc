// Turns what an ordinary client of a subnet gets into a gateway and the custom fields from which a take-over makes a
// scope, and lists the rest.
import {
  DHCP_LEASE_SECONDS,
  DHCP_LIST_MAX,
  dnsNameOf,
  domainTextOf,
  readHostTerms,
} from '../../../ledger/index.js'
import { isFailure, LONG_LEASE_SECONDS_MAX, leaseTimeText, NO_ROUTER } from '../../../lib/index.js'
import { FIELD_VALUE_MAX } from '../../cells/field-limits.js'
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { bootClients, carryBoot, FILE, isBootKey } from './carry-boot.js'
import { loseUnfit } from './carry-size.js'
import { isShownBy } from './conditions.js'
import type { Lose } from './losses.js'
import { addressesIn, hexOf, namesIn, routesIn, textOf } from './option-values.js'
import { isSameValue, type Setting, type Settings, type Source, winnerOf } from './settings.js'
import type { Given } from './split-settings.js'

export type Carried = { readonly gateway: string | null; readonly customFields: Fields }
export type Place = {
  readonly source: Source
  readonly isHost?: true
  readonly lose: Lose
  /** What the scope's rules give. */
  readonly granted?: ReadonlySet<Setting>
  isUsable(ip: string): boolean
}
type Facts = {
  readonly gateway: string | null
  readonly seconds: number
  readonly rawCount: number
}

export const ROUTER = 3
export const HOST_NAME = 12
/** With the option of each. A host or rule that has one empty sends none. */
export const LISTS = {
  dhcp_dns_servers: 6,
  dhcp_domain: 15,
  dhcp_ntp_servers: 42,
  dhcp_search: 119,
  dhcp_routes: 121,
}
const DEFAULT_ROUTE = '0.0.0.0/0'
const UNFIT: Given = { effect: clause('row-loss-unfit') }

export function carry(settings: Settings, place: Place): Carried {
  const { source, lose, isUsable, isHost, granted } = place
  const router = winnerOf(settings.get(ROUTER))
  const gateway =
    addressesIn(router?.value ?? '')
      .slice(0, 1)
      .find(isUsable) ?? null
  if (gateway === null) {
    const effect = router?.lost?.effect ?? clause('row-loss-no-router')
    lose(router?.source ?? source, { kind: 'no-router', effect, parts: ['option-3'] })
  }
  const seconds = leaseSecondsOf(winnerOf(settings.get('lease'))?.value)
  const customFields = carryBoot(settings, lose, granted)
  const sent: Setting[] = []
  for (const [key, chain] of settings) {
    const usual = winnerOf(chain)
    loseOthers(chain, usual, lose)
    if (usual === undefined || usual.value === null || isBootKey(key)) continue
    const rawCount = Object.keys(customFields).filter(name => name.includes('_option_')).length
    // In a scope, clients that have a name of their own would get this one too.
    const { fields, effect } =
      key === HOST_NAME && !isHost
        ? UNFIT
        : fieldsOf(key, usual.value, { gateway, seconds, rawCount })
    Object.assign(customFields, fields)
    if (effect) lose(usual.source, { effect, parts: usual.parts })
    if (fields && typeof key === 'number') sent.push(usual)
  }
  const ofRules = [...(granted ?? [])].filter(({ key, value }) => typeof key === 'number' && value)
  for (const list of settings.get('other request-list') ?? []) {
    const parts = [...sent, ...ofRules]
      .flatMap(one => one.parts)
      .filter(part => !list.parts.includes(part))
    if (parts.length > 0) lose(list.source, { effect: clause('row-loss-all'), parts })
  }
  loseUnfit(sent, customFields, place)
  const forced = forcedField(settings, { sent, ofRules }, place)
  return { gateway, customFields: { ...customFields, ...forced } }
}

function leaseSecondsOf(value: string | null | undefined): number {
  return Math.min(Math.max(Number(value), DHCP_LEASE_SECONDS.min), LONG_LEASE_SECONDS_MAX)
}

/** The options that are sent unasked. The scope has this list for its rules too, as one rule's would hide another's. */
function forcedField(
  settings: Settings,
  { sent, ofRules }: { readonly sent: readonly Setting[]; readonly ofRules: readonly Setting[] },
  { source, lose }: Place,
): Fields {
  const usual = [...settings.values()].flatMap(chain => winnerOf(chain) ?? [])
  const listed = usual.flatMap(one =>
    one.isForced && typeof one.key === 'string' ? one.parts : [],
  )
  const isForced = ({ isForced, key }: Setting) =>
    (isForced || listed.includes(`option-${Number(key)}`)) && key !== 58 && key !== 59
  const added = ofRules.filter(one => !sent.some(({ key }) => key === one.key))
  const forced = [...sent, ...added].filter(isForced)
  const codes = [...new Set(forced.map(({ key }) => String(key)))]
  for (const one of ofRules.filter(
    each => Boolean(isForced(each)) !== codes.includes(String(each.key)),
  )) {
    const effect = clause(isForced(one) ? 'row-loss-forced' : 'row-loss-all')
    lose(one.source, { effect, parts: one.parts }, 'some')
  }
  const { fields = {}, effect } = listField('always_send', codes)
  if (effect && codes.length > 0)
    lose(source, { effect: clause('row-loss-forced'), parts: forced.flatMap(one => one.parts) })
  return fields
}

/** The fields of a rule or host that gives this setting in place of the scope's; none if it cannot. */
export function givenByRule(one: Setting, scope: Carried, { isUsable }: Place): Given {
  const { key, value, lost } = one
  if (lost) return {}
  if (value === null) {
    const [name] = Object.entries(LISTS).find(([, code]) => code === key) ?? []
    if (key === ROUTER) return { fields: { dhcp_router: NO_ROUTER } }
    return name === undefined ? {} : { fields: { [name]: '' } }
  }
  if (key === 'file') return FILE.test(value) ? { fields: { dhcp_boot_file: value } } : {}
  if (key === 'next-server') return { fields: { dhcp_boot_server: value } }
  if (key === ROUTER) {
    const [first, ...others] = addressesIn(value)
    if (first === undefined || !isUsable(first)) return {}
    return {
      fields: { dhcp_router: first },
      effect: others.length > 0 && clause('row-loss-routers'),
    }
  }
  const seconds =
    key === 'lease' ? leaseSecondsOf(value) : Number(scope.customFields.dhcp_lease_time)
  return fieldsOf(key, value, { gateway: scope.gateway, seconds, rawCount: 0 })
}

/** Lists the settings of one key that could not be read, or that depend on the client. */
function loseOthers(chain: readonly Setting[], usual: Setting | undefined, lose: Lose): void {
  for (const one of chain) {
    const { key, source, parts, when, lost } = one
    if (lost) {
      // `carry` deals with a missing router, and with a list of options to send unasked.
      if (one !== usual || !(key === ROUTER || (one.isForced && typeof key === 'string')))
        lose(source, { ...lost, parts }, one === usual ? 'all' : 'some')
      continue
    }
    const isSettled = isBootKey(key)
      ? isShownBy(when, bootClients)
      : one === usual
        ? when === true || chain.every(({ value }) => value === null)
        : when === true || isSameValue(one, usual)
    const effect = clause(one === usual ? 'row-loss-all' : 'row-loss-some')
    if (!isSettled && !String(key).startsWith('other ')) lose(source, { effect, parts }, 'some')
  }
}

function fieldsOf(
  key: Setting['key'],
  value: string,
  { gateway, seconds, rawCount }: Facts,
): Given {
  switch (key) {
    case 'lease': {
      const effect = clause('row-loss-lease-time', { time: leaseTimeText(seconds) })
      return { fields: { dhcp_lease_time: seconds }, effect: seconds !== Number(value) && effect }
    }
    case 'ignore-client-id':
      return { fields: { dhcp_ignore_client_id: true } }
    case 'ping-check':
      return { fields: { dhcp_ping_check: false } }
    case 'enabled':
      return { fields: { dhcp_scope_enabled: false } }
    case ROUTER:
      if (gateway === null) return {}
      return { fields: {}, effect: addressesIn(value).length > 1 && clause('row-loss-routers') }
    case 6:
      return listField('dns_servers', addressesIn(value))
    case 15:
      return listField('domain', [domainIn(value)])
    case 42:
      return listField('ntp_servers', addressesIn(value))
    case 119:
      return listField(
        'search',
        namesIn(value).map(name => dnsNameOf(name)),
      )
    case 121:
      return routesField(value, gateway)
    default: {
      if ((key === 58 || key === 59) && Number.parseInt(value, 16) >= seconds)
        return { effect: clause('row-loss-timers') }
      const isFree =
        typeof key === 'number' &&
        !isFailure(readHostTerms({ options: [{ code: key, hex: value }] }))
      return isFree && rawCount < DHCP_LIST_MAX ? listField(`option_${key}`, [value]) : UNFIT
    }
  }
}

/** Some files end it with a zero byte. null if the bytes are no text. */
function domainIn(hex: string): string | null {
  const text = textOf(hex)
  return hexOf(text) === hex ? domainTextOf(text.replace(/\0$/, '')) : null
}

function listField(name: string, items: readonly (string | null)[]): Given {
  const text = items.join(', ')
  const fits = text !== '' && text.length <= FIELD_VALUE_MAX && items.length <= DHCP_LIST_MAX
  return fits && !items.includes(null) ? { fields: { [`dhcp_${name}`]: text } } : UNFIT
}

/** A scope adds the default route by itself, and so follows a new gateway. */
function routesField(value: string, gateway: string | null): Given {
  const routes = routesIn(value).map(({ cidr, via }) => `${cidr} via ${via}`)
  const gainsOne = gateway !== null && !routes.some(route => route.startsWith(DEFAULT_ROUTE))
  if (routes.length > 1 && routes.at(-1) === `${DEFAULT_ROUTE} via ${gateway}`) routes.pop()
  return { effect: gainsOne && clause('row-loss-default-route'), ...listField('routes', routes) }
}
