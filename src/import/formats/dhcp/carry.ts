// Turns what an ordinary client of a subnet gets into a gateway and the custom fields from which a take-over makes a
// scope, and lists the rest.
import {
  DHCP_LEASE_SECONDS,
  DHCP_LIST_MAX,
  dnsNameOf,
  OPTION_ROOM_BYTES,
  readHostTerms,
} from '../../../ledger/index.js'
import { isFailure, LONG_LEASE_SECONDS_MAX, leaseTimeText } from '../../../lib/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { FIELD_VALUE_MAX } from '../../fitting.js'
import type { Fields } from '../../rows.js'
import { bootClients, carryBoot, isBootKey } from './carry-boot.js'
import { isShownBy } from './conditions.js'
import type { Lose } from './losses.js'
import { addressesIn, namesIn, routesIn, textOf } from './option-values.js'
import { isSameValue, type Setting, type Settings, type Source, winnerOf } from './settings.js'

export type Carried = { readonly gateway: string | null; readonly customFields: Fields }
export type Place = {
  readonly source: Source
  readonly isHost?: true
  readonly lose: Lose
  isUsable(ip: string): boolean
}
type Result = { readonly fields?: Fields; readonly effect?: Clause | false }
type Facts = {
  readonly gateway: string | null
  readonly seconds: number
  readonly rawCount: number
}

export const ROUTER = 3
export const HOST_NAME = 12
const DEFAULT_ROUTE = '0.0.0.0/0'
/** The mask takes the rest. */
const OPTION_BYTES_MAX = OPTION_ROOM_BYTES - 6
const UNFIT: Result = { effect: clause('row-loss-unfit') }

export function carry(settings: Settings, { source, lose, isUsable, isHost }: Place): Carried {
  const router = winnerOf(settings.get(ROUTER))
  const gateway =
    addressesIn(router?.value ?? '')
      .slice(0, 1)
      .find(isUsable) ?? null
  if (gateway === null) {
    const effect = router?.lost?.effect ?? clause('row-loss-no-router')
    lose(router?.source ?? source, { kind: 'no-router', effect, parts: ['option-3'] })
  }
  const [{ min }, max] = [DHCP_LEASE_SECONDS, LONG_LEASE_SECONDS_MAX]
  const seconds = Math.min(Math.max(Number(winnerOf(settings.get('lease'))?.value), min), max)
  const customFields = carryBoot(settings, lose)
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
  for (const list of settings.get('other request-list') ?? []) {
    const parts = sent.flatMap(one => one.parts).filter(part => !list.parts.includes(part))
    if (parts.length > 0) lose(list.source, { effect: clause('row-loss-all'), parts })
  }
  if (sent.reduce((sum, { value }) => sum + 2 + String(value).length / 2, 0) > OPTION_BYTES_MAX)
    lose(
      source,
      { effect: clause('row-loss-size'), parts: sent.flatMap(({ parts }) => parts) },
      'some',
    )
  const forced = [...settings.values()]
    .map(chain => winnerOf(chain))
    .flatMap(one => (one?.isForced ? one.parts : []))
  const codes = sent
    .filter(({ key }) => forced.includes(`option-${Number(key)}`) && key !== 58 && key !== 59)
    .map(({ key }) => String(key))
  const { fields, effect } = listField('always_send', codes)
  if (effect && codes.length > 0) lose(source, { effect: clause('row-loss-forced'), parts: forced })
  return { gateway, customFields: { ...customFields, ...fields } }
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
): Result {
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
      return listField('domain', [dnsNameOf(textOf(value))])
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

function listField(name: string, items: readonly (string | null)[]): Result {
  const text = items.join(', ')
  const fits = text !== '' && text.length <= FIELD_VALUE_MAX && items.length <= DHCP_LIST_MAX
  return fits && !items.includes(null) ? { fields: { [`dhcp_${name}`]: text } } : UNFIT
}

/** A scope adds the default route by itself, and so follows a new gateway. */
function routesField(value: string, gateway: string | null): Result {
  const routes = routesIn(value).map(({ cidr, via }) => `${cidr} via ${via}`)
  const gainsOne = gateway !== null && !routes.some(route => route.startsWith(DEFAULT_ROUTE))
  if (routes.length > 1 && routes.at(-1) === `${DEFAULT_ROUTE} via ${gateway}`) routes.pop()
  return { effect: gainsOne && clause('row-loss-default-route'), ...listField('routes', routes) }
}
