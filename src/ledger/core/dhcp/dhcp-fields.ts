// An import never starts serving, so it keeps a network's DHCP settings as custom fields, which a take-over reads.
// Our exports write a scope in the same form.

import {
  COMMAND_VERSION,
  DHCP_VERSION,
  IMPORT_EDIT_VERSION,
} from '../../records/command-versions.js'
import type { CustomFields } from '../../records/image.js'
import type { DhcpScope } from './scope.js'

const FIELD =
  /^dhcp_(?:lease_time|dns_servers|domain|ntp_servers|search|routes|option_\d+|ignore_client_id|ping_check|boot_(?:server|ipxe|bios|uefi|arm64))$/

export const isDhcpField = (name: string, version = COMMAND_VERSION): boolean =>
  FIELD.test(name) && version >= (name === 'dhcp_ping_check' ? IMPORT_EDIT_VERSION : DHCP_VERSION)

/** Whether `leaseHolder` can give that name. */
export const isLeaseHolder = (name: string): boolean =>
  /^dhcp\/(?:hash-)?[\da-f]{1,500}$/.test(name)

export function withoutDhcpFields(fields: CustomFields): CustomFields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !isDhcpField(name)))
}

/** All but the ranges. */
export function fieldsOfScope(scope: DhcpScope): CustomFields {
  const fields: (readonly [string, CustomFields[string] | null])[] = [
    ['lease_time', scope.leaseSeconds],
    ['dns_servers', scope.dnsServers.join(', ')],
    ['domain', scope.domain],
    ['ntp_servers', scope.ntpServers.join(', ')],
    ['search', scope.search.join(', ')],
    ['routes', scope.routes.map(({ cidr, via }) => `${cidr} via ${via}`).join(', ')],
    ['ignore_client_id', scope.ignoreClientId],
    ...scope.options.map(({ code, hex }) => [`option_${code}`, hex] as const),
    ...Object.entries(scope.boot ?? {}).map(([name, value]) => [`boot_${name}`, value] as const),
  ]
  const isSet = (name: string, value: unknown) => Boolean(value) || name.startsWith('option_')
  const set = fields.flatMap(([name, value]) =>
    isSet(name, value) ? [[`dhcp_${name}`, value ?? '']] : [],
  )
  // A new scope checks unless it is told not to.
  return { ...Object.fromEntries(set), ...(!scope.pingCheck && { dhcp_ping_check: false }) }
}

/** Users may have edited the fields, so the result is yet to be validated. */
export function scopeOfFields(fields: CustomFields): Partial<DhcpScope> {
  const text = (name: string) => String(fields[`dhcp_${name}`] ?? '') || null
  const list = (name: string) => text(name)?.split(/\s*,\s*/) ?? []
  const boot = {
    ...{ server: text('boot_server'), ipxe: text('boot_ipxe'), bios: text('boot_bios') },
    ...{ uefi: text('boot_uefi'), arm64: text('boot_arm64') },
  }
  return {
    ...(text('lease_time') !== null && { leaseSeconds: Number(text('lease_time')) }),
    dnsServers: list('dns_servers'),
    domain: text('domain'),
    ntpServers: list('ntp_servers'),
    search: list('search'),
    routes: list('routes').map(route => {
      const [cidr = '', via = ''] = route.split(' via ')
      return { cidr, via }
    }),
    options: Object.entries(fields)
      .filter(([name]) => /^dhcp_option_\d+$/.test(name))
      .map(([name, hex]) => ({ code: Number(name.split('_')[2]), hex: String(hex) })),
    ignoreClientId: text('ignore_client_id') === 'true',
    ...(text('ping_check') === 'false' && { pingCheck: false }),
    boot: Object.values(boot).some(Boolean) ? boot : null,
  }
}
