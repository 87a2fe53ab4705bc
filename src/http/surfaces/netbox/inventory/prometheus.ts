// /api/plugins/prometheus-sd/ip-addresses/: lists addresses with a host name as Prometheus targets (`http_sd_configs`),
// with the same labels as NetBox's prometheus-sd plugin.

import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  asNamesake,
  dnsNameOf,
  formatAddress,
  fqdnOf,
  fullNameOf,
  isLease,
  keysOf,
  type Namesake,
} from '../../../../ledger/index.js'
import { valueAt } from '../../../../lib/index.js'
import { approximateBytes, visitInSlices, withInheritedTags } from '../../../../service/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import { ApiError } from '../../../answer/api-error.js'
import { entryNamed } from '../../../commands/catalogue-entries.js'
import { counted } from '../../../memory/budgeted-reads.js'
import type { Route } from '../../../route.js'
import { candidateAddresses } from '../addresses/address-pages.js'
import { addressTerms, requestedLabels, searchAddresses } from '../addresses/address-search.js'
import { addressStatusOf } from '../addresses/dhcp-leases.js'
import { addressKind } from '../addresses/ip-addresses.js'
import { matcherOf, parseFilters } from '../common-fields.js'
import { type Context, contextOf } from '../context.js'
import {
  type ListQuery,
  listQuerySchema,
  rawQueryReader,
  readListQuery,
  searchParamsOf,
} from '../lists/query.js'
import type { ShownKind, StoredObject } from '../object-kind.js'
import { presentReference, referenceFilters, slugsOf } from '../tag-references.js'

/** Caps the response, which is not paged. */
const TARGETS_MAX = 50_000
const LABEL_PREFIX = '__meta_netbox_'
const INHERITED_FILTER = /^(site|tenant)(_id)?$/

const targetSchema = Type.Object({
  targets: Type.Array(Type.String()),
  labels: Type.Object({}, { additionalProperties: Type.String() }),
})

export const prometheusRoutes: readonly Route[] = [
  {
    method: 'GET',
    paths: ['/api/plugins/prometheus-sd/ip-addresses/'],
    id: 'plugins_prometheus_sd_ip_addresses_list',
    tag: 'Prometheus',
    summary: 'List addresses with a host name as targets for Prometheus',
    description: `Takes the address filters, e.g. \`status=active\`; at most ${TARGETS_MAX} targets.`,
    // Passes the raw query string on to the handler, where `searchParamsOf` parses it.
    reader: rawQueryReader,
    permission: 'read',
    reads: 'in-handler',
    query: listQuerySchema({}),
    body: null,
    bodyOptional: false,
    answers: { 200: { description: 'All targets.', schema: Type.Array(targetSchema) } },
    handle: async (call, { query }) => {
      const requested = readListQuery(searchParamsOf(query))
      await call.awaitRead()
      const context = contextOf(call)
      const kind = targetKindOf(context)
      const listQuery = await parseFilters(kind, requested, context)
      const matches = matcherOf(kind, listQuery, context)
      const listed: Allocation[] = []
      await visitInSlices(call.access, await candidateTargets(context, listQuery), allocation => {
        if (allocation === null || allocation.hostname === null || !matches(allocation)) return
        if (listed.length === TARGETS_MAX)
          throw new ApiError(
            400,
            'invalid',
            `There are more than ${TARGETS_MAX} targets: add a filter.`,
          )
        call.memory.add(approximateBytes(allocation))
        listed.push(allocation)
      })
      const impostors = await findImpostors(listed, context)
      const targets: string[] = []
      await visitInSlices(call.access, listed, allocation => {
        const { id, family, first } = allocation
        const target = targetOf(allocation, context)
        // It stays a target, so that a name conflict never ends its monitoring.
        if (impostors.has(id)) {
          const ip = formatAddress(family, first)
          target.targets = [family === 6 ? `[${ip}]` : ip]
          target.labels[`${LABEL_PREFIX}full_name`] = ip
        }
        targets.push(counted(call, JSON.stringify(target)))
      })
      return { status: 200, body: `[${targets}]` }
    },
  },
]

/** The filters of addresses, except that `site` and `tenant` match the values in the target's labels. */
function targetKindOf({ reads }: Context): ShownKind {
  const inherited = referenceFilters<StoredObject>(['site', 'tenant'], address =>
    withInheritedTags(address as Allocation, reads),
  )
  return { ...addressKind, filters: { ...addressKind.filters, ...inherited } }
}

/** The addresses that may match the filters. A null item only lets the caller pause. */
async function candidateTargets(
  context: Context,
  { filters }: ListQuery,
): Promise<Iterable<Allocation | null>> {
  const inherited = new Map([...filters].filter(([name]) => INHERITED_FILTER.test(name)))
  const others = new Map([...filters].filter(([name]) => !inherited.has(name)))
  const labels = await requestedLabels(inherited, context)
  if (labels.length === 0) return candidateAddresses(context, others)
  const groups = [
    ...labels.map(group => group.map(label => ({ type: 'label', label }) as const)),
    ...(await addressTerms(others, context)),
  ]
  const indexHits = await searchAddresses(context, { groups, order: 'address' })
  return indexHits ?? candidateAddresses(context, others)
}

/** The ids of the listed addresses whose name belongs to another host. All VRFs count, as no label tells them apart. */
async function findImpostors(
  listed: readonly Allocation[],
  { call, reads }: Context,
): Promise<Set<number>> {
  const { access } = call
  const byName = new Map<string, { targets: Allocation[]; hosts: Namesake[] }>()
  const keys = new Set<string>()
  await visitInSlices(access, listed, target => {
    const name =
      fullNameOf(target, reads) ?? fqdnOf(target, reads.zones()) ?? dnsNameOf(target.hostname ?? '')
    if (name === null) return
    valueAt(byName, name, { targets: [], hosts: [] }).targets.push(target)
    for (const key of keysOf(name)) keys.add(key)
  })
  await visitInSlices(access, addressesWithKeys(keys, reads), address => {
    const name = address === null || isLease(address) ? null : fullNameOf(address, reads)
    if (address !== null && name !== null) byName.get(name)?.hosts.push(asNamesake(address, reads))
  })
  const rule = hostNameRuleOf(call)
  const impostors = new Set<number>()
  await visitInSlices(access, byName, ([name, { targets, hosts }]) => {
    if (hosts.length === 0) return
    const ids = new Set(rule.representatives(name, hosts).map(({ id }) => id))
    // A lease is no host, but keeps a name that DNS publishes for it.
    for (const target of targets)
      if (!ids.has(target.id) && fqdnOf(target, reads.zones()) === null) impostors.add(target.id)
  })
  return impostors
}

/** Yields null after each key, so that the caller can also pause between keys that have no address. */
function* addressesWithKeys(
  keys: Iterable<string>,
  reads: Context['reads'],
): Generator<Allocation | null> {
  for (const key of keys) {
    yield* reads.names.claimsNamed(key)
    yield null
  }
}

function targetOf(allocation: Allocation, context: Context) {
  const { id, family, first, hostname, tags, description, details } = allocation
  const labelTags = withInheritedTags(allocation, context.reads)
  const tenant = presentReference('tenant', labelTags, context)
  const site = presentReference('site', labelTags, context)
  const role = presentReference('role', labelTags, context)
  const slugs = slugsOf(tags, context)
  const tagEntries = tags
    .map(tag => entryNamed(tag, context))
    .filter(({ slug }) => slugs.includes(slug))
  const builtIn = {
    id,
    ip: formatAddress(family, first),
    status: addressStatusOf(allocation),
    model: 'IPAddress',
    description,
    tenant: tenant?.name,
    tenant_slug: tenant?.slug,
    tags: tagEntries.map(({ name }) => name).join(',') || null,
    tag_slugs: slugs.join(',') || null,
    site: site?.name,
    site_slug: site?.slug,
    role: role?.name,
    role_slug: role?.slug,
    family,
    full_name: fqdnOf(allocation, context.reads.zones()) ?? hostname,
  }
  const custom = Object.entries(details?.customFields ?? {}).map(([name, value]) => [
    `custom_field_${name.toLowerCase().replaceAll(/\W/g, '_')}`,
    value,
  ])
  const labels = [...Object.entries(builtIn), ...custom].flatMap(([name, value]) =>
    value == null ? [] : [[`${LABEL_PREFIX}${name}`, String(value)]],
  )
  return { targets: [hostname], labels: Object.fromEntries(labels) }
}
