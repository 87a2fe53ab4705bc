// Builds the search results: sites, addresses, ranges, VLANs, VRFs, numbers, networks, free prefixes, DNS data, and shortcuts to allocate the next free address.

import type { AddressState } from '../addresses/taken'
import { call, callPage, Refusal, type Total } from '../api/call'
import { may } from '../api/rights'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { readTree } from '../networks/tree/tree-query'
import { sitePath } from '../sites/sites'
import { formatTimeOrDay, t } from '../ui/i18n'

type SearchHit = Api.SearchResult

export type NewPrefix = { readonly cidr: string; readonly vrf: string }

export type Result = {
  readonly key: string
  /** The heading to list it under. `allocateNextIn` has the shortcuts that allocate a network's next free address. */
  readonly group:
    | 'sites'
    | 'foundPrefix'
    | 'addresses'
    | 'holders'
    | 'foundRanges'
    | 'vlansTab'
    | 'vrfs'
    | 'foundNumbers'
    | 'networks'
    | 'dnsZones'
    | 'dnsRecords'
    | 'foundFormer'
    | 'allocateNextIn'
  /** The path to open when the result is chosen. */
  readonly to: string
  readonly address: string
  readonly name: string
  readonly details: string
  readonly site?: string | undefined
  /** The network that choosing the result offers to create, instead of opening `to`. */
  readonly creates?: NewPrefix | undefined
  readonly state?: AddressState | undefined
  readonly free?: number | undefined
}

export type Found = Total & {
  readonly results: readonly Result[]
  /** How many of `total` are among the results, which also have shortcuts. */
  readonly shown: number
}
export const nothingFound: Found = { results: [], shown: 0, total: 0, isTotalMinimum: false }

const KINDS = 'address,range,vlan,network,zone,record,former,site,prefix,vrf,number'
const FIRST_LIMIT = 16
const PAGE_LIMIT = 100
/** Even "show all" ends here, as nobody reads more. */
export const SHOWN_MAX = 1000
const SHORTCUTS_MAX = 3
/** Limits the first network results, so the shortcuts below them stay visible. */
const NETWORKS_MAX = 8
const HOLDERS_MAX = 8
/** So many ids fit in a URL. */
const HOLDER_NETWORKS_MAX = 200

export function searchQuery(text: string, showsAll = false) {
  return {
    queryKey: ['search', text, showsAll],
    queryFn: async ({ signal }: { signal: AbortSignal }): Promise<Found> => {
      if (text === '') return nothingFound
      const limit = showsAll ? PAGE_LIMIT : FIRST_LIMIT
      let [page, held] = await Promise.all([
        callPage({ path: '/api/v1/search', query: { q: text, limit, kinds: KINDS } }, { signal }),
        holdersStarting(text, showsAll ? SHOWN_MAX : HOLDERS_MAX, signal),
      ])
      const hits = [...page.rows]
      while (showsAll && page.next !== null && hits.length < SHOWN_MAX) {
        page = await callPage(page.next, { signal })
        hits.push(...page.rows)
      }
      const holders = await holderResults(held.holders, signal)
      const found = resultsOf(hits, showsAll ? SHOWN_MAX : NETWORKS_MAX)
      // The search finds an address by its holder too, but does not name the holder.
      const others = found.filter(one => one.name || !holders.some(({ to }) => to === one.to))
      const results = [...others, ...holders]
      const shown = results.filter(({ group }) => group !== 'allocateNextIn').length
      const hasMore = held.next !== null
      const total = page.total + results.length - found.length + Number(hasMore)
      return { results, shown, total, isTotalMinimum: page.isTotalMinimum || hasMore }
    },
    staleTime: 1_000,
  }
}

/** A text that cannot be a name is refused. */
async function holdersStarting(prefix: string, limit: number, signal: AbortSignal) {
  return call(
    { method: 'GET', path: '/api/v1/holders', query: { prefix, limit } },
    { signal },
  ).catch((error: unknown) => {
    if (error instanceof Refusal && error.status < 500) return { holders: [], next: null }
    throw error
  })
}

const networkOfHolder = ({ kind, id, network_id }: Api.Holder): string | null =>
  kind === 'network' ? id : (network_id ?? null)

/** The list of holders names no sites, so these are read from the holders' networks. */
async function holderResults(
  holders: readonly Api.Holder[],
  signal: AbortSignal,
): Promise<Result[]> {
  const ids = [...new Set(holders.flatMap(held => networkOfHolder(held) ?? []))]
  const query = { ids: ids.slice(0, HOLDER_NETWORKS_MAX).join() }
  const tree = ids.length > 0 ? await readTree(query, { signal }) : undefined
  return holders.map(held => ({
    ...holderResult(held),
    site: tree?.byId.get(networkOfHolder(held) ?? '')?.network.labelNames.site ?? undefined,
  }))
}

function holderResult(held: Api.Holder): Result {
  const { name, kind, id, value, vrf, network_id, pool, hostname } = held
  const paths = {
    allocation: `networks/${network_id}?a=${value.split(/[/-]/)[0]}`,
    network: `networks/${id}`,
    number: `pools/number/${encodeURIComponent(pool ?? '')}`,
  }
  return {
    key: `${id} ${name}`,
    group: 'holders',
    to: paths[kind],
    address: value,
    name,
    details: [hostname, pool, vrf !== 'default' && vrf].filter(Boolean).join(', '),
    state: kind === 'allocation' ? 'used' : undefined,
  }
}

function resultsOf(found: readonly SearchHit[], networksMax: number): readonly Result[] {
  const ofKind = (wanted: string) => found.filter(({ kind }) => kind === wanted)
  const networks = ofKind('network')
  return [
    ...ofKind('site').map(siteResult),
    ...ofKind('address').map(addressResult),
    ...ofKind('range').map(rangeResult),
    ...ofKind('vlan').map(vlanResult),
    ...ofKind('vrf').map(vrfResult),
    ...ofKind('number').map(numberResult),
    ...networks.slice(0, networksMax).map(network => networkResult(network, 'networks')),
    ...ofKind('prefix').map(prefixResult),
    ...networks
      .filter(
        ({ free = 0, for_hosts = true, vrf, cidr }) =>
          for_hosts && free > 0 && vrf && cidr && may(knownSession(), 'allocate', { vrf, cidr }),
      )
      .slice(0, SHORTCUTS_MAX)
      .map(network => networkResult(network, 'allocateNextIn')),
    ...[...ofKind('zone'), ...ofKind('record')].map(dnsResult),
    ...ofKind('former').map(formerResult),
  ]
}

/** The location and VRF, to distinguish networks with the same name. */
const locationText = ({ location, site, vrf }: SearchHit): string =>
  [location !== site?.name && location, vrf !== 'default' && vrf].filter(Boolean).join(', ')

const placeText = (found: SearchHit): string =>
  [found.cidr === null ? t('foundOutside') : (found.description ?? found.cidr), locationText(found)]
    .filter(Boolean)
    .join(', ')

function siteResult({ site, description }: SearchHit): Result {
  return {
    key: `site ${site?.slug}`,
    group: 'sites',
    to: sitePath(site?.slug ?? ''),
    address: '',
    name: site?.name ?? '',
    details: description ?? '',
  }
}

function prefixResult(found: SearchHit): Result {
  const { network_id, cidr: parent, description, prefix } = found
  const place = { cidr: prefix?.cidr ?? '', vrf: found.vrf ?? '' }
  const used = prefix?.first_used
  const freeText = parent === null ? t('prefixFree') : t('prefixFreeIn', { cidr: parent })
  return {
    key: `prefix ${place.vrf}`,
    group: 'foundPrefix',
    to: network_id === null ? '' : `networks/${network_id}`,
    address: place.cidr,
    name: used ? t('prefixInUse', { used }) : freeText,
    details: [description, locationText(found)].filter(Boolean).join(', '),
    site: found.site?.name,
    state: used ? 'used' : 'free',
    creates: !used && may(knownSession(), 'manage', place) ? place : undefined,
  }
}

function addressResult(found: SearchHit): Result {
  const { network_id, vrf, ip = '', taken, unusable } = found
  const stateName = {
    gateway: t('gateway'),
    reserved: t('reserved'),
    network: t('foundNetworkAddress'),
    broadcast: t('foundBroadcastAddress'),
  }
  return {
    key: `${network_id ?? vrf} ${ip}`,
    group: 'addresses',
    // The parameter `a` selects an address on the network's page; `a=next` asks for the next free one. A reservation
    // outside every network has no such page, but is in the table.
    to: network_id === null ? `addresses?q=${ip}` : `networks/${network_id}?a=${ip}`,
    address: ip,
    name:
      taken?.hostname ??
      taken?.description ??
      Reflect.get(stateName, taken?.state ?? unusable ?? '') ??
      '',
    details: placeText(found),
    site: found.site?.name,
    state: unusable ? undefined : (taken?.state ?? 'free'),
  }
}

function rangeResult(found: SearchHit): Result {
  const { network_id, range } = found
  return {
    key: `${range?.id}`,
    group: 'foundRanges',
    to: `networks/${network_id}?range=${range?.id}`,
    address: `${range?.first}–${range?.last}`,
    name: range?.name ?? range?.description ?? '',
    details: placeText(found),
    site: found.site?.name,
  }
}

function vlanResult({ vlan, description, site }: SearchHit): Result {
  return {
    key: `${vlan?.id}`,
    group: 'vlansTab',
    to: 'vlans',
    address: `VLAN ${vlan?.number}`,
    name: vlan?.name ?? description ?? '',
    details: vlan?.pool ?? '',
    site: site?.name,
  }
}

function vrfResult({ vrf_details: vrf, description }: SearchHit): Result {
  const targets = new Set([...(vrf?.import_targets ?? []), ...(vrf?.export_targets ?? [])])
  return {
    key: `${vrf?.id}`,
    group: 'vrfs',
    to: `vrfs/${vrf?.id}`,
    address: '',
    name: vrf?.name ?? '',
    details: [
      description,
      vrf?.rd && `RD ${vrf.rd}`,
      targets.size > 0 && `RT ${[...targets].join(', ')}`,
    ]
      .filter(Boolean)
      .join(' · '),
  }
}

function numberResult({ number, description }: SearchHit): Result {
  const { id = '', kind = '', value, name, pool = '' } = number ?? {}
  return {
    key: id,
    group: 'foundNumbers',
    to: `pools/number/${encodeURIComponent(pool)}`,
    address: `${kind === 'asn' ? 'AS' : kind.toUpperCase()} ${value}`,
    name: name ?? description ?? '',
    details: pool,
  }
}

function dnsResult({ zone = '', record }: SearchHit): Result {
  const filter = record ? `?${new URLSearchParams({ q: record.name })}` : ''
  return {
    key: `dns ${zone} ${record?.id}`,
    group: record ? 'dnsRecords' : 'dnsZones',
    to: `dns/zones/${encodeURIComponent(zone)}${filter}`,
    address: record?.name ?? zone,
    name: '',
    details: record ? `${record.type} ${record.data}` : '',
  }
}

/** Opens the address's history, because its network's page shows only what has the address now. */
function formerResult({ vrf, former, site }: SearchHit): Result {
  const { ip = '', hostname, mac_address, since, until, allocation_id } = former ?? {}
  const times = [since, until].map(time => (time ? formatTimeOrDay(time) : '…'))
  return {
    key: `former ${vrf} ${allocation_id}`,
    group: 'foundFormer',
    to: `history?${new URLSearchParams({ network: `${ip}/${ip.includes(':') ? 128 : 32}`, ...(vrf && { vrf }) })}`,
    address: ip,
    name: hostname ?? mac_address ?? '',
    site: site?.name,
    details: [times.join(' – '), vrf !== 'default' && vrf].filter(Boolean).join(', '),
  }
}

function networkResult(found: SearchHit, group: 'networks' | 'allocateNextIn'): Result {
  const { network_id, cidr, description, free } = found
  return {
    key: `${group} ${network_id}`,
    group,
    to: `networks/${network_id}${group === 'allocateNextIn' ? '?a=next' : ''}`,
    address: cidr ?? '',
    name: description ?? '',
    details: locationText(found),
    site: found.site?.name,
    state: group === 'allocateNextIn' ? 'free' : undefined,
    free: group === 'networks' ? free : undefined,
  }
}
