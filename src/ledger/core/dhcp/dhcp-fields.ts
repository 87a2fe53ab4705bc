// An import never starts serving, so it keeps a network's DHCP settings as custom fields, which a take-over reads.
// Our exports write a scope in the same form.

import {
  type HostSettings,
  hostFrom,
  hostSettings,
  isAsIfAbsent,
  isFailure,
  NO_ROUTER,
  type ScopeSetting,
  SETTINGS_VERSION,
  scopeFrom,
  scopeSettings,
  settingIn,
} from '../../../lib/index.js'
import { COMMAND_VERSION, DHCP_VERSION } from '../../declarations/command-versions.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import type { AddressRange } from '../../space/address/range.js'
import { RANGES_MAX, type Range } from '../claims/range.js'
import type { Refused } from '../decision.js'
import type { Allocation, Network } from '../entities.js'
import { fieldsOfRules, RULE_FIELD, rulesToTakeOver, spanText } from './rule-fields.js'
import { DEFAULT_DHCP_SCOPE, type DhcpScope, dhcpOf } from './scope.js'

const PREFIX = 'dhcp_'
export const WIRE_FIELD = 'dhcp_shares_wire_with'

export type RangeLookup = { range(id: number): AddressRange | null }

/** The setting that a custom field's name belongs to, and from which command version. */
const owners = scopeSettings.flatMap(({ key, name, fields, added }) =>
  [fields, fields?.later].flatMap(some =>
    some
      ? {
          key,
          pattern: new RegExp(`^${PREFIX}(?:${some.names ?? name})$`),
          since: some.since ?? added?.version ?? DHCP_VERSION,
        }
      : [],
  ),
)

owners.push({ key: 'rules', pattern: RULE_FIELD, since: SETTINGS_VERSION })
const ownerOf = (name: string) =>
  name.startsWith(PREFIX) ? owners.find(({ pattern }) => pattern.test(name)) : undefined

export const isDhcpField = (name: string, version = COMMAND_VERSION): boolean =>
  version >= (ownerOf(name)?.since ?? Infinity)

/** Whether `leaseHolder` can give that name. */
export const isLeaseHolder = (name: string): boolean =>
  /^dhcp\/(?:hash-)?[\da-f]{1,500}$/.test(name)

export function withoutDhcpFields(fields: CustomFields): CustomFields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !isDhcpField(name)))
}

/** All but its ranges. Those of its rules are looked up. */
export function fieldsOfScope(scope: DhcpScope, lookup: RangeLookup): CustomFields {
  const fields = scopeSettings.flatMap(setting =>
    Object.entries(setting.fields?.write(settingIn(scope, setting), setting.name) ?? {}),
  )
  const rules = (scope.rules ?? []).map(rule => ({
    ...rule,
    ranges: rule.ranges.flatMap(id => lookup.range(id) ?? []).map(spanText),
  }))
  return {
    ...Object.fromEntries(fields.map(([name, value]) => [PREFIX + name, value])),
    ...fieldsOfRules(rules),
  }
}

/** Without the rules. Users may have edited the fields, so the result is yet to be validated. */
export function scopeOfFields(all: CustomFields): Partial<DhcpScope> {
  return scopeFrom(setting => {
    const value = setting.fields?.read(textsOf(all, setting), setting.name)
    return Array.isArray(value) && isAsIfAbsent(setting, value) ? undefined : value
  })
}

/** The places that a take-over would name, as they are written. */
export function wirePlacesIn(fields: CustomFieldChanges = {}): readonly string[] {
  const value = fields[WIRE_FIELD] ?? null
  return value === null ? [] : (scopeOfFields({ [WIRE_FIELD]: value }).sharesWireWith ?? [])
}

/** An empty field means that none is sent. */
export function fieldsOfHost(host: HostSettings): CustomFields {
  const said = hostFrom(({ key }) => host[key])
  const all = hostSettings.flatMap(({ key, name, fields }) => {
    const value = said[key]
    if (value === undefined) return []
    const written = Object.entries(fields?.write(value, name) ?? {})
    return written.length > 0 ? written : Object.entries({ [name]: value === false ? value : '' })
  })
  return Object.fromEntries(all.map(([name, value]) => [PREFIX + name, value]))
}

/** The result is yet to be validated. */
export function hostOfFields(all: CustomFields): HostSettings {
  return hostFrom(setting => {
    const { key, name, shape, fields } = setting
    const texts = textsOf(all, setting)
    if (Object.keys(texts).length === 0) return undefined
    if (shape === 'flag' && texts[name] === 'false') return false
    if (key === 'router') return texts[name] || NO_ROUTER
    return key === 'domain' ? texts[name] : fields?.read(texts, name)
  })
}

/** That setting's fields, named without the prefix. */
function textsOf(all: CustomFields, { key }: ScopeSetting): Record<string, string> {
  const own = Object.entries(all).filter(([name]) => ownerOf(name)?.key === key)
  return Object.fromEntries(
    own.map(([name, value]) => [name.slice(PREFIX.length), String(value ?? '')]),
  )
}

type Imports = {
  rangesOf(networkId: number): readonly Range[]
  imported(networkId: number, what: 'scopes', limit: number): readonly Allocation[]
}

/**
 * A take-over that is repeated keeps what the first has set.
 * @param imports null if the caller has rules of its own
 */
export function scopeToTakeOver(network: Network, imports: Imports | null): DhcpScope | Refused {
  const kept = dhcpOf(network)
  if (kept !== null) return { ...DEFAULT_DHCP_SCOPE, ...kept }
  const fields = network.subnet?.customFields ?? {}
  const scope = { ...DEFAULT_DHCP_SCOPE, ...scopeOfFields(fields) }
  if (imports === null) return scope
  const { id } = network
  const ranges = [...imports.rangesOf(id), ...imports.imported(id, 'scopes', RANGES_MAX)]
  const read = rulesToTakeOver(fields, ranges)
  if (isFailure(read)) return read
  return read.rules.length === 0 ? scope : { ...scope, rules: read.rules }
}
