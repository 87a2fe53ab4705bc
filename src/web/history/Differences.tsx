import type { ReactNode } from 'react'
import { nameOfRange } from '../addresses/ranges/ranges'
import { formatLeaseTime } from '../dhcp/scope'
import { bootKinds } from '../dhcp/settings'
import { useNetwork } from '../networks/tree/tree-query'
import { useData } from '../parts/useData'
import { formatRelativeTime, type TextKey, t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { type Difference, differencesOf, type Entry } from './entry'
import { ruleDifferences } from './rule-differences'

/** Labels used elsewhere in the console. Other fields are shown under their API names. */
const fieldLabels: { readonly [field: string]: TextKey } = {
  hostname: 'hostName',
  mac_address: 'mac',
  other_macs: 'dhcpOtherMacs',
  expires_at: 'until',
  reserved_until: 'until',
  held_until: 'held',
  assigned_to: 'owner',
  device_type: 'type',
  location: 'place',
  description: 'description',
  reason: 'description',
  tags: 'tags',
  gateway: 'gateway',
  vlan_id: 'vlan',
  network: 'network',
  ip_address: 'address',
  name: 'name',
  first: 'firstNumber',
  last: 'lastNumber',
  value: 'number',
  vrf_id: 'vrf',
  missing_since: 'missing',
  cloud: 'reservedByCloud',
  expected_interval_seconds: 'sourceInterval',
  hold_hours: 'holdHours',
  custom_fields: 'fields',
  reserved_by: 'by',
  all_usable: 'historyAllUsable',
  username: 'userName',
  networks: 'networks',
  scope_cidr: 'network',
  level: 'level',
  ttl: 'dnsTtl',
  ns_ttl: 'dnsNsTtl',
  ns: 'dnsNameServers',
  contact: 'dnsContact',
  secondaries: 'dnsSecondaries',
  tsig_key: 'dnsKeyName',
  type: 'type',
  data: 'dnsData',
  dhcp_ranges: 'rangesOfNetwork',
  dhcp_lease_time: 'dhcpLeaseTime',
  dhcp_dns_servers: 'dhcpDnsServers',
  dhcp_domain: 'dhcpDomain',
  dhcp_search: 'dhcpSearch',
  dhcp_ntp_servers: 'dhcpNtpServers',
  dhcp_routes: 'dhcpRoutes',
  dhcp_options: 'dhcpOptions',
  dhcp_ping_check: 'dhcpProbing',
  dhcp_enabled: 'dhcpEnabled',
  dhcp_router: 'dhcpRouter',
  dhcp_send_hostname: 'dhcpHostnameSent',
  dhcp_always_send: 'dhcpAlwaysSend',
  dhcp_boot_server: 'dhcpBootServer',
  dhcp_boot_file: 'dhcpBootAny',
  dhcp_boot: 'dhcpBoot',
  dhcp_ignore_client_id: 'dhcpByMac',
  dhcp_shares_wire_with: 'dhcpSharesWire',
}
const fieldsInSeconds = ['dhcp_lease_time', 'expected_interval_seconds']
const ISO_TIME = /^\d{4}-\d\d-\d\dT/

type Props = {
  readonly entry: Entry
  /** The maximum number of fields to show. Set only when this is rendered in a table row. */
  readonly fieldsMax?: number
}

/** Shows old values struck through, next to the new ones. */
export function Differences({ entry, fieldsMax }: Props): ReactNode {
  const all = differencesOf(entry)
  // In a table row, a newly created object shows no fields, since the row already has its name.
  const shown = fieldsMax === undefined ? all : entry.old_values ? all.slice(0, fieldsMax) : []
  return shown.map(difference =>
    difference.field === 'vrf_id' ? (
      <VrfLine key={difference.field} {...difference} />
    ) : difference.field === 'dhcp_ranges' || difference.field === 'dhcp_rules' ? (
      <RangesLine key={difference.field} networkId={`net-${entry.entity_id}`} {...difference} />
    ) : (
      <Line key={difference.field} {...difference} />
    ),
  )
}

function VrfLine({ field, before, after }: Difference): ReactNode {
  const vrfs = useData(['networks', 'vrfs'], { path: '/api/v1/vrfs' })
  const nameOf = (number: string): string =>
    vrfs?.find(({ id }) => id === `vrf-${number}`)?.name ?? t('historyDeletedVrf')
  return vrfs && <Line field={field} before={nameOf(before)} after={nameOf(after)} />
}

/** For the fields that have the ids of ranges. */
function RangesLine(props: Difference & { readonly networkId: string }): ReactNode {
  const { networkId: id, field, before, after } = props
  const exists = useNetwork(id) !== undefined
  const ranges = useData(
    ['addresses', id, 'ranges'],
    { path: '/api/v1/ranges', query: { network_id: id } },
    exists,
  )
  const named = (numbers: string): string =>
    numbers.replace(/\d+/g, number => {
      const range = ranges?.find(each => each.id === `range-${number}`)
      return range ? nameOfRange(range) : `range-${number}`
    })
  if (field === 'dhcp_rules')
    return ruleDifferences(props, range => named(String(range).replace('range-', ''))).map(one => (
      <Line key={one.field} {...one} label={one.field} />
    ))
  return <Line field={field} before={named(before)} after={named(after)} />
}

/** A host has a field for each of its options and boot files. */
function labelOf(field: string): string {
  const label = fieldLabels[field]
  if (label) return t(label)
  const [, code, part] = /^dhcp_(?:option_(\d+)|boot_(.+))$/.exec(field) ?? []
  if (part) return t('dhcpBootFile', { kind: bootKinds[part as keyof typeof bootKinds] ?? part })
  return code ? `${t('dhcpOptions')} (${code})` : field.replaceAll('_', ' ')
}

export function Line(props: Difference & { readonly label?: string }): ReactNode {
  const { field, before, after, label = labelOf(field) } = props
  const format = (value: string): string => {
    if (fieldsInSeconds.includes(field)) return formatLeaseTime(Number(value))
    return ISO_TIME.test(value) ? formatRelativeTime(value) : value
  }
  return (
    <span className="difference">
      <span className="quiet">{label} </span>
      {before && (
        <del>
          <Unbroken>{format(before)}</Unbroken>
        </del>
      )}{' '}
      {after && (
        <ins>
          <Unbroken>{format(after)}</Unbroken>
        </ins>
      )}
    </span>
  )
}
