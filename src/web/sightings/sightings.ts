// What scans have seen, and the action for each verdict. Sightings send no events, so they are polled.

import { useQuery } from '@tanstack/react-query'
import { refresh } from '../addresses/actions'
import { ADDRESSES_PER_PAGE, pageOf } from '../addresses/grid/lines'
import { Action } from '../api/action'
import { call } from '../api/call'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { formatAddress, parseAddress } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { announce } from '../parts/announce'
import { liveQueryKey } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type SightingPage = Api.SightingPage
export type Sighting = Api.Sighting
export type Verdict = Sighting['verdict']
export type Counts = Api.ScannedNetwork

export const POLL_MS = 15_000

/** The counts of every scanned network, or of the one named. While there is none, nothing is polled unless `isAwaited`. */
export function useSeenCounts(
  networkId?: string,
  isAwaited = false,
): readonly Counts[] | undefined {
  const query = { network_id: networkId || undefined }
  return useQuery({
    queryKey: networkId ? ['addresses', networkId, 'seen'] : liveQueryKey('seen'),
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/sightings/summary', query }, { signal }),
    refetchInterval: ({ state }) => (isAwaited || state.data?.networks.length ? POLL_MS : false),
  }).data?.networks
}

/**
 * The sightings on the page of 256 addresses that has `address`. All rows of a page share one request.
 * @param network undefined if it has no sightings
 */
export function useSightings(network: Network | undefined, address: bigint) {
  return useQuery({
    queryKey: ['addresses', network?.id, 'seen', network && String(pageOf(network, address))],
    enabled: network !== undefined,
    queryFn: async ({ signal }) => {
      const { id, version, end } = network as Network
      const first = pageOf(network as Network, address)
      const { sightings } = await call(
        {
          method: 'GET',
          path: '/api/v1/networks/{id}/sightings',
          params: { id },
          query: {
            first: formatAddress(version, first),
            last: formatAddress(
              version,
              (end - first < ADDRESSES_PER_PAGE ? end : first + ADDRESSES_PER_PAGE) - 1n,
            ),
            limit: Number(ADDRESSES_PER_PAGE),
          },
        },
        { signal },
      )
      return new Map(sightings.map(row => [parseAddress(row.ip)?.value, row]))
    },
    refetchInterval: POLL_MS,
  }).data
}

const notices = {
  adopt: 'seenAdopted',
  ignore: 'seenIgnored',
  accept: 'seenAccepted',
  release: 'addressReleased',
} as const

type Choice = keyof typeof notices

/** It has the revision, so that a click on stale data changes nothing. */
export function settlementOf(networkId: string, { ip, revision }: Sighting, choice: Choice) {
  const path = `/api/v1/networks/{id}/sightings/{ip}/${choice}` as const
  return { method: 'POST', path, params: { id: networkId, ip }, ifMatch: revision } as const
}

export async function settle(networkId: string, sighting: Sighting, choice: Choice): Promise<void> {
  const { ip, mac_address: mac } = sighting
  const { ifMatch, ...request } = settlementOf(networkId, sighting, choice)
  const action = new Action()
  try {
    await call(request, { action, ifMatch })
    const text = t(notices[choice], { ip, mac: mac ?? '' })
    // The other choices may change only the sighting, which the history does not record.
    if (choice === 'release') announce(action, text)
    else showNotice(text)
  } finally {
    // A refusal means that the verdict has changed.
    await refresh(networkId)
  }
}

export const forgettingOf = (id: string): Request<'DELETE', '/api/v1/networks/{id}/sightings'> => ({
  method: 'DELETE',
  path: '/api/v1/networks/{id}/sightings',
  params: { id },
})

export async function forget({ id, cidr }: Network): Promise<void> {
  await call(forgettingOf(id))
  showNotice(t('seenForgotten', { cidr }))
  await refresh(id)
}
