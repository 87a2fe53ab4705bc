// GET /api/v1/addresses/{ip}/related: the DNS records and DHCP settings that refer to an address, and the other addresses of its host.
import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  DEFAULT_VRF_ID,
  formatAddress,
  formatCidr,
  fqdnOf,
  macsOf,
  type Reference,
  shareMac,
} from '../../../../ledger/index.js'
import { idSchema, listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { vrfHistoryFilter } from '../../../lists/address-changes.js'
import { formatId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'
import { DnsRecord, recordJson } from '../dns/zone-views.js'
import { vrfName } from '../schemas.js'
import { networkId, networkVrf, vrfNameOf } from '../views.js'
import { requireAddress } from './allocation-command.js'
import { named } from './found-allocations.js'
import { allocationsAt } from './lookups.js'

const SHOWN_MAX = 20

type Related = Allocation & { readonly hasName: boolean; readonly hasMac: boolean }

const RelatedAddress = view<Related, Call>('RelatedAddress', {
  allocation_id: [idSchema('alloc-789'), ({ id }) => formatId.allocation(id)],
  ip: [Type.String(), ({ family, first }) => formatAddress(family, first)],
  vrf: [networkVrf, (row, call) => vrfNameOf(row, call.view.reads)],
  network_id: [networkId, row => formatId.network(row.networkId)],
  hostname: [stringOrNull, ({ hostname }) => hostname],
  same_name: [Type.Boolean(), ({ hasName }) => hasName],
  same_mac: [Type.Boolean(), ({ hasMac }) => hasMac],
})

type Setting = Exclude<Reference, { kind: 'record' }>

const nullableText = (description: string) => Type.String({ nullable: true, description })

const DhcpReference = view<Setting, Call>('DhcpReference', {
  role: [
    Type.String({ enum: ['router', 'dns-server', 'ntp-server', 'boot-server'] }),
    ({ role }) => role,
  ],
  network_id: [
    networkId,
    one => formatId.network(one.kind === 'scope' ? one.network.id : one.host.networkId),
  ],
  scope: [
    nullableText('The CIDR of the scope that has the setting; null if a host has it.'),
    one => (one.kind === 'scope' ? formatCidr(one.network) : null),
  ],
  rule: [
    nullableText("The name of the scope's rule, if a rule has the setting."),
    one => (one.kind === 'scope' ? one.rule : null),
  ],
  host: [
    nullableText('The address of the host that has the setting; null if a scope has it.'),
    one => (one.kind === 'host' ? formatAddress(one.host.family, one.host.first) : null),
  ],
})

const AddressRelations = Type.Object(
  {
    records: listOf(DnsRecord.schema),
    addresses: listOf(RelatedAddress.schema),
    truncated: Type.Boolean({ description: `Whether a list was cut to ${SHOWN_MAX}.` }),
    dhcp_settings: listOf(DhcpReference.schema),
  },
  { title: 'AddressRelations', ...noExtraFields },
)

const addressRelations = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses/:ip/related'],
  id: 'addressRelations',
  tag: 'Allocations',
  summary: "List what refers to an address, and its host's other addresses",
  description:
    "The A or AAAA records that point to it, even if it is free, and the CNAMEs of its host's name; the DHCP scopes, rules and hosts that name it as a router or server; the allocations with that name in its VRF, or with its MAC in any.",
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({ vrf: Type.Optional(vrfName) }),
  answers: { 200: { description: 'What the caller may see of them.', schema: AddressRelations } },
  handle: async (call, { query }) => {
    const { family, value } = requireAddress('ip', call.param('ip'))
    const ip = formatAddress(family, value)
    await call.awaitRead()
    const { vrfId = DEFAULT_VRF_ID } = vrfHistoryFilter(call, query.vrf)
    const host = (await allocationsAt(call, ip, query.vrf)).find(row => row.vrfId === vrfId)
    const others = host === undefined ? [] : await otherAddressesOf(call, host)
    const { reads } = call.view
    const name = host === undefined ? null : fqdnOf(host, reads.zones())
    // The lookup has limits of its own. A shared limit here would let many records hide the settings.
    const references = reads.plan.referencesTo(vrfId, { family, value }, Number.POSITIVE_INFINITY)
    const settings = references.filter(one => one.kind !== 'record')
    const records = [
      ...references.flatMap(one => (one.kind === 'record' ? one.record : [])),
      ...(name === null ? [] : reads.names.recordsTo('CNAME', name, SHOWN_MAX + 1)),
    ]
    const shownRecords = records.slice(0, SHOWN_MAX).map(record => recordJson(call, record))
    const addresses = others.slice(0, SHOWN_MAX).map(row => RelatedAddress.toJson(row, call))
    const shownSettings = settings.slice(0, SHOWN_MAX).map(one => DhcpReference.toJson(one, call))
    const isCut = Math.max(settings.length, records.length, others.length) > SHOWN_MAX
    const body = `{"records":[${shownRecords.join(',')}],"addresses":[${addresses.join(',')}],"truncated":${isCut},"dhcp_settings":[${shownSettings.join(',')}]}`
    return { status: 200, body }
  },
})

async function otherAddressesOf(call: Call, host: Allocation): Promise<Related[]> {
  const namesakes = await namesakesOf(call, host)
  // Two more: the host itself, and one that shows that the list is cut.
  const withMac = macsOf(host).flatMap(mac => call.view.reads.macPage(mac, null, SHOWN_MAX + 2))
  const byId = new Map([...withMac, ...namesakes.values()].map(row => [row.id, row]))
  byId.delete(host.id)
  return Array.from(byId.values(), row => ({
    ...row,
    hasName: namesakes.has(row.id),
    hasMac: shareMac(host, row),
  }))
}

/** By id. `web` and `web.corp.example` may be one name, while `web` in two zones is two. */
async function namesakesOf(call: Call, host: Allocation): Promise<Map<number, Allocation>> {
  const found = new Map<number, Allocation>()
  if (!host.hostname) return found
  const zones = call.view.reads.zones()
  const name = fqdnOf(host, zones)
  const spellings = name === null ? [] : [name, `${name}.`, ...name.split('.', 1)]
  for (const spelling of new Set([host.hostname, ...spellings])) {
    const { value: firstBatch } = await named(call, spelling).next()
    for (const row of firstBatch ?? []) {
      const otherName = fqdnOf(row, zones)
      const isSame = name && otherName ? name === otherName : spelling === host.hostname
      if (isSame && row.status === 'allocated' && row.vrfId === host.vrfId) found.set(row.id, row)
    }
  }
  return found
}

export const addressRelationRoutes: readonly Route[] = [addressRelations]
