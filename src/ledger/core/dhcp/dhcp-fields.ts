// An import never starts serving, so it keeps a network's DHCP settings as custom fields, which a take-over reads.
// Our exports write a scope in the same form.

import { scopeFrom, scopeSettings, settingIn } from '../../../lib/index.js'
import { COMMAND_VERSION, DHCP_VERSION } from '../../records/command-versions.js'
import type { CustomFields } from '../../records/image.js'
import type { DhcpScope } from './scope.js'

const PREFIX = 'dhcp_'

/** The setting that a custom field's name belongs to, and from which command version. */
const owners = scopeSettings.flatMap(({ key, name, fields, added }) =>
  fields === null
    ? []
    : {
        key,
        pattern: new RegExp(`^${PREFIX}(?:${fields.names ?? name})$`),
        since: fields.since ?? added?.version ?? DHCP_VERSION,
      },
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
  const given = Object.entries(all).map(([name, value]) => ({
    key: ownerOf(name)?.key,
    entry: [name.slice(PREFIX.length), String(value ?? '')] as const,
  }))
  return scopeFrom(({ key, name, fields }) => {
    const own = given.filter(field => field.key === key).map(({ entry }) => entry)
    return fields?.read(Object.fromEntries(own), name)
  })
}
