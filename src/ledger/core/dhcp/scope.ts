// A scope is what DHCP serves in one IPv4 network. The network stores it as JSON, and history shows it field by field.

import {
  assert,
  type HostSettings,
  type ScopeSetting,
  type ScopeValues,
  type SettingShape,
  STORED_OPTION,
  scopeFrom,
  scopeSettings,
  settingsOfRule,
} from '../../../lib/index.js'
import { since } from '../../declarations/command.js'
import {
  type Field,
  flag,
  historyFields,
  maybe,
  number,
  numbers,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import type { Image } from '../../declarations/image.js'
import { listOf, part, type RecordDescription } from '../../declarations/record.js'

export { DHCP_LEASE_SECONDS, DHCP_LIST_MAX, NO_BOOT } from '../../../lib/index.js'

export type DhcpScope = ScopeValues
export const DhcpScope: RecordDescription<DhcpScope> = {
  fields: scopeSettings.map(({ key, shape, added }) => {
    const field = fieldOf(shape)
    if (added === undefined) return [key, field]
    assert(!field.isNullable, `${key} cannot be null, which the log takes for an omitted setting`)
    return [key, since(added.version, optional(field))]
  }),
}

function fieldOf(shape: SettingShape): Field<unknown> {
  if (shape === 'option') return fieldOf(STORED_OPTION)
  if (typeof shape === 'string')
    return {
      flag,
      integer: number,
      range: number,
      word: text,
      text,
      blank: text,
      code: number,
    }[shape]
  if ('added' in shape) return since(shape.since, optional(fieldOf(shape.added)))
  if ('optional' in shape) return optional(fieldOf(shape.optional))
  if ('maybe' in shape) return maybe(fieldOf(shape.maybe))
  if ('parts' in shape)
    return part({ fields: Object.entries(shape.parts).map(([name, of]) => [name, fieldOf(of)]) })
  const item = fieldOf(shape.list)
  if (item.form === 'part' && item.of !== null) return listOf(item.of)
  assert(item === text || item === number, 'a list has texts, numbers or items with parts')
  return item === text ? texts : numbers
}

export type ScopeWarning =
  /** `ip` lies in a served range, and is a server's or router's. */
  | { readonly code: 'range-has-equipment'; readonly ip: string; readonly what: Equipment }
  /** `count` leases were inside the ranges of `cidr`, and are now outside them. */
  | { readonly code: 'leases-left-ranges'; readonly cidr: string; readonly count: number }
  /** A small reply to the clients of `subject`, a CIDR, a rule or an address, has no room for these `options`. */
  | { readonly code: 'options-do-not-fit'; readonly subject: string; readonly options: string }
  /** Added by the node, not by the ledger. `list` is the API path that lists what a cutover did not carry over. */
  | {
      readonly code: 'left-behind'
      readonly cidr: string
      readonly count: number
      readonly list: string
    }
  /** Also added by the node. A cutover left out these imported `places`, which overlap the served `scopes`. */
  | {
      readonly code: 'wire-not-joined'
      readonly cidr: string
      readonly places: string
      readonly scopes: string
    }
  | { readonly code: 'address-of-node'; readonly ip: string; readonly node: number }

/** Without the added settings, which keep their values when they are omitted. */
export const DEFAULT_DHCP_SCOPE = scopeFrom(({ initial, added }) => (added ? undefined : initial))

/** Cached because every packet needs the scope. A change replaces the network object, which invalidates the entry. */
const parsed = new WeakMap<object, DhcpScope>()

export function dhcpOf(network: { readonly dhcp?: string }): DhcpScope | null {
  if (network.dhcp === undefined) return null
  const scope = parsed.get(network) ?? (JSON.parse(network.dhcp) as DhcpScope)
  parsed.set(network, scope)
  return scope
}

/** Whether it has a scope, and that is not switched off. */
export function isDhcpOn(network: { readonly dhcp?: string }): boolean {
  const scope = dhcpOf(network)
  return scope !== null && scope.enabled !== false
}

/** The scope's own settings, and then those of each rule. */
export function settingLayersOf(
  scope: Partial<DhcpScope>,
): readonly (Partial<DhcpScope> | HostSettings)[] {
  return [scope, ...(scope.rules ?? []).map(settingsOfRule)]
}

/** The longest lease time of the scope and its rules, or 0 if there is no scope. */
export function longestLeaseSeconds(scope: DhcpScope | null): number {
  return Math.max(...settingLayersOf(scope ?? {}).map(({ leaseSeconds = 0 }) => leaseSeconds))
}

/** The ledger keeps a lease 2 % and 10 s longer than the client is told, since the cluster's time may run 1 % fast. */
const MARGIN = { msPerSecond: 1020, ms: 10_000 }

export function leaseMsOf({ leaseSeconds }: Pick<DhcpScope, 'leaseSeconds'>): number {
  return leaseSeconds * MARGIN.msPerSecond + MARGIN.ms
}

/** The longest lease time that a client may be told if its address ends in `ms`. */
export function leaseSecondsWithin(ms: number): number {
  return Math.floor((ms - MARGIN.ms) / MARGIN.msPerSecond)
}

/** Encodes option 121. It includes the default route, because a client that receives it ignores option 3 (RFC 3442). */
export function routeBytesOf(routes: DhcpScope['routes'], gateway: string | null): number[] {
  const lacksDefault = routes.length > 0 && !routes.some(({ cidr }) => cidr.endsWith('/0'))
  const all = lacksDefault && gateway ? [...routes, { cidr: '0.0.0.0/0', via: gateway }] : routes
  return all.flatMap(({ cidr, via }) => {
    const [address = '', length] = cidr.split('/')
    const prefix = address.split('.', Math.ceil(Number(length) / 8))
    return [length, ...prefix, ...via.split('.')].map(Number)
  })
}

const shown =
  ({ key, history }: ScopeSetting) =>
  (json: string | undefined) => {
    const value = json === undefined ? undefined : JSON.parse(json)[key]
    return value === undefined || history === undefined ? value : history.write(value)
  }

/** The network's `dhcp` field. For a network without a scope, the audit log has none of the `dhcp_*` names. */
export const dhcpFacet = historyFields(
  text,
  Object.fromEntries(
    scopeSettings
      // The audit log is hashed, so the field order must not change, and `boot` has always been last.
      .toSorted((a, b) => Number(a.key === 'boot') - Number(b.key === 'boot'))
      .map(setting => [`dhcp_${setting.name}`, shown(setting)]),
  ),
)

/** The scope in a network's image in history; null if it had none. */
export function dhcpOfImage(image: Image): DhcpScope | null {
  if (image.dhcp_lease_time === undefined) return null
  return scopeFrom(({ name, history }) => {
    const value = image[`dhcp_${name}`]
    return value === undefined || history === undefined ? value : history.read(value)
  })
}

export type Equipment = 'gateway' | 'node' | 'router' | 'dns-server' | 'ntp-server' | 'boot-server'
