// An import never starts serving, so it keeps a network's DHCP settings as custom fields, which a take-over reads.
// Our exports write a scope in the same form.

import {
  type HostSettings,
  hostFrom,
  hostSettings,
  isAsIfAbsent,
  NO_ROUTER,
  type ScopeSetting,
  scopeFrom,
  scopeSettings,
  settingIn,
} from '../../../lib/index.js'
import { COMMAND_VERSION, DHCP_VERSION } from '../../records/command-versions.js'
import type { CustomFields } from '../../records/image.js'
import type { Network } from '../entities.js'
import { DEFAULT_DHCP_SCOPE, type DhcpScope, dhcpOf } from './scope.js'

const PREFIX = 'dhcp_'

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

/** All but the ranges. */
export function fieldsOfScope(scope: DhcpScope): CustomFields {
  const fields = scopeSettings.flatMap(setting =>
    Object.entries(setting.fields?.write(settingIn(scope, setting), setting.name) ?? {}),
  )
  return Object.fromEntries(fields.map(([name, value]) => [PREFIX + name, value]))
}

/** Users may have edited the fields, so the result is yet to be validated. */
export function scopeOfFields(all: CustomFields): Partial<DhcpScope> {
  return scopeFrom(setting => {
    const value = setting.fields?.read(textsOf(all, setting), setting.name)
    return setting.key === 'alwaysSend' && isAsIfAbsent(setting, value) ? undefined : value
  })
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

/** A take-over that is repeated keeps what the first has set. */
export function scopeToTakeOver(network: Network): DhcpScope {
  const kept = dhcpOf(network) ?? scopeOfFields(network.subnet?.customFields ?? {})
  return { ...DEFAULT_DHCP_SCOPE, ...kept }
}
