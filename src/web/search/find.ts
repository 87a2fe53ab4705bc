// Builds the search results: addresses, networks, and shortcuts to allocate the next free address.

import type { AddressState } from '../addresses/taken'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { t } from '../look/i18n'

type SearchHit = Api.SearchResult

export type Result = {
  readonly key: string
  /** The heading to list it under. `allocateNextIn` has the shortcuts that allocate a network's next free address. */
  readonly group: 'addresses' | 'networks' | 'allocateNextIn'
  /** The path to open when the result is chosen. */
  readonly to: string
  readonly address: string
  readonly name: string
  readonly details: string
  readonly state: AddressState | undefined
  readonly free: number | undefined
}

const LIMIT = 16
const SHORTCUTS_MAX = 3
/** Limits network results, so the shortcuts below them stay visible. */
const NETWORKS_MAX = 8

export function searchQuery(text: string) {
  return {
    queryKey: ['search', text],
    queryFn: async ({ signal }: { signal: AbortSignal }): Promise<readonly Result[]> => {
      if (text === '') return []
      const path = `api/v1/search?${new URLSearchParams({ q: text, limit: String(LIMIT) })}`
      const found = await call<SearchHit[]>('GET', path, undefined, { signal })
      return resultsOf(found)
    },
    staleTime: 1_000,
  }
}

function resultsOf(found: readonly SearchHit[]): readonly Result[] {
  // An address outside every network has no page to open.
  const addresses = found.filter(({ kind, cidr }) => kind === 'address' && cidr !== null)
  const networks = found.filter(({ kind }) => kind === 'network')
  return [
    ...addresses.map(addressResult),
    ...networks.slice(0, NETWORKS_MAX).map(network => networkResult(network, 'networks')),
    ...networks
      .filter(({ free = 0 }) => free > 0)
      .slice(0, SHORTCUTS_MAX)
      .map(network => networkResult(network, 'allocateNextIn')),
  ]
}

/** The location and VRF, to distinguish networks with the same name. */
const locationText = ({ location, vrf }: SearchHit): string =>
  [location, vrf !== 'default' && vrf].filter(Boolean).join(', ')

function addressResult(found: SearchHit): Result {
  const { network_id, cidr, description, ip = '', taken } = found
  return {
    key: `${network_id} ${ip}`,
    group: 'addresses',
    // The parameter `a` selects an address on the network's page; `a=next` asks for the next free one.
    to: `networks/${network_id}?a=${ip}`,
    address: ip,
    name: taken?.hostname ?? taken?.description ?? (taken?.state === 'gateway' ? t('gateway') : ''),
    details: [description ?? cidr, locationText(found)].filter(Boolean).join(', '),
    state: taken?.state ?? 'free',
    free: undefined,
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
    state: group === 'allocateNextIn' ? 'free' : undefined,
    free: group === 'networks' ? free : undefined,
  }
}
