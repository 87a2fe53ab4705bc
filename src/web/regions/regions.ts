// Country and region types, and the API calls that create, reserve and release regions. A region is a network
// 10.X.Y.0/24, and each country owns a range of X.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { liveQueryKey } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type Country = Api.IpamCountry
export type Region = Api.IpamRegion

/** A region's range, reserved until it is converted or cancelled. */
export type RegionReservation = Api.IpamReservation
/** A country's next free region. */
export type NextFreeRegion = Pick<Api.IpamNextRegion, 'cidr' | 'x_octet' | 'y_octet'>

export const countriesKey = liveQueryKey('countries')
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: countriesKey })

/** Creates the country's next free region. @throws Refusal */
export async function createRegion(country: string, name: string): Promise<void> {
  const body = { country_code: country, region_name: name }
  const action = new Action()
  const { cidr } = await call({ method: 'POST', path: '/ipam/regions', body }, { action })
  announce(action, t('namedNetworkCreated', { cidr, name }))
  await refresh()
}

export type RegionFields = {
  readonly region_name: string
  readonly owner: string | null
  readonly description: string | null
}

/**
 * @param changed only the fields that changed
 * @throws Refusal
 */
export async function changeRegion(
  region: Region,
  changed: Partial<RegionFields>,
  ifMatch: number | null,
): Promise<void> {
  const action = new Action()
  await call(
    {
      method: 'PATCH',
      path: '/ipam/regions/{id}',
      params: { id: region.region_id },
      body: changed,
    },
    { action, ifMatch },
  )
  announce(action, t('addressUpdated', { ip: region.cidr }))
  await refresh()
}

/** @param reason recorded in history */
export const retirementOf = (
  { region_id: id }: Region,
  reason: string,
): Request<'DELETE', '/ipam/regions/{id}'> => ({
  method: 'DELETE',
  path: '/ipam/regions/{id}',
  params: { id },
  query: { cascade: true, reason },
})

/** Releases every address in the region and cannot be undone. */
export async function retireRegion(region: Region, reason: string): Promise<void> {
  await call(retirementOf(region, reason))
  showNotice(t('networkDeleted', { cidr: region.cidr }))
  await refresh()
}

/** @throws Refusal */
export async function reserveRegion(
  { x_octet, y_octet }: NextFreeRegion,
  reason: string,
): Promise<void> {
  const body = { resource_type: 'region', x_octet, y_octet, reason: reason || null } as const
  const action = new Action()
  const reservation = await call({ method: 'POST', path: '/ipam/reservations', body }, { action })
  announce(action, t('addressReserved', { ip: reservation.reserved_address }))
  await refresh()
}

/** @throws Refusal */
export async function convertReservation(
  { reservation_id: id, reserved_address: cidr }: RegionReservation,
  name: string,
): Promise<void> {
  const action = new Action()
  await call(
    {
      method: 'POST',
      path: '/ipam/reservations/{id}/convert',
      params: { id },
      body: { region_name: name },
    },
    { action },
  )
  announce(action, t('namedNetworkCreated', { cidr, name }))
  await refresh()
}

export const cancellationOf = ({
  reservation_id: id,
}: RegionReservation): Request<'DELETE', '/ipam/reservations/{id}'> => ({
  method: 'DELETE',
  path: '/ipam/reservations/{id}',
  params: { id },
})

export async function cancelReservation(reserved: RegionReservation): Promise<void> {
  const action = new Action()
  await call(cancellationOf(reserved), { action })
  announce(action, t('addressReleased', { ip: reserved.reserved_address }))
  await refresh()
}
