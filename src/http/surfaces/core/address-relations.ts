// GET /api/v1/addresses/{ip}/related: the DNS records that point to an address, and the other addresses of its host.
import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  DEFAULT_VRF_ID,
  formatAddress,
  fqdnOf,
  macsOf,
  shareMac,
} from '../../../ledger/index.js'
import { idSchema, listOf, noExtraFields, stringOrNull } from '../../answer/schema-parts.js'
import { view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { vrfHistoryFilter } from '../../lists/address-changes.js'
import { formatId } from '../../request/ids.js'
import { defineRoute, type Route } from '../../route.js'
import { requireAddress } from './allocation-command.js'
import { named } from './found-allocations.js'
import { allocationsAt } from './lookups.js'
import { vrfName } from './schemas.js'
import { networkId, networkVrf, vrfNameOf } from './views.js'
import { DnsRecord, recordJson } from './zone-views.js'

const SHOWN_MAX = 20
/** Records of other VRFs are among those read. */
const RECORDS_READ_MAX = 500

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

const AddressRelations = Type.Object(
  {
    records: listOf(DnsRecord.schema),
    addresses: listOf(RelatedAddress.schema),
    truncated: Type.Boolean({ description: `Whether a list was cut to ${SHOWN_MAX}.` }),
  },
  { title: 'AddressRelations', ...noExtraFields },
)

const addressRelations = defineRoute({
  method: 'GET',
  paths: ['/api/v1/addresses/:ip/related'],
  id: 'addressRelations',
  tag: 'Allocations',
  summary: "List an address's DNS records, and its host's other addresses",
  description:
    "The A or AAAA records that point to it, even if it is free, and the CNAMEs of its host's name; the allocations with that name in its VRF, or with its MAC in any.",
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
    const records = [
      ...reads.names
        .recordsTo(family === 4 ? 'A' : 'AAAA', ip, RECORDS_READ_MAX)
        .filter(({ zoneId }) => reads.zones().byId(zoneId)?.vrfId === vrfId),
      ...(name === null ? [] : reads.names.recordsTo('CNAME', name, SHOWN_MAX + 1)),
    ]
    const shownRecords = records.slice(0, SHOWN_MAX).map(record => recordJson(call, record))
    const addresses = others.slice(0, SHOWN_MAX).map(row => RelatedAddress.toJson(row, call))
    const isCut = Math.max(records.length, others.length) > SHOWN_MAX
    const body = `{"records":[${shownRecords.join(',')}],"addresses":[${addresses.join(',')}],"truncated":${isCut}}`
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
