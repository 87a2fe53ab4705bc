// DNS zones, and the calls that change them, with undo.

import type { ReactNode } from 'react'
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { isAddressChange, isNumberChange, refreshWhen } from '../api/refresh-rules'
import type { Entered, Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { liveQueryKey, useItem, usePart } from '../parts/useData'
import type { Edit } from '../parts/useEdit'
import { usePagedList } from '../parts/usePagedList'
import { t } from '../ui/i18n'

export type Zone = Api.Zone
/** As typed: the node checks the values. */
export type ZoneFields = Entered<Api.NewZone>

export const zonesKey = liveQueryKey('zones')
/** A long list, so live updates read it again only when a zone or a record has changed. */
export const recordsKey = ['records']
export const pageOf = (zone: string): string => `dns/zones/${encodeURIComponent(zone)}`

const listKey = [...zonesKey, 'list']
// An address changes only the serials of zones, which the list does not show.
refreshWhen(listKey, change => !isAddressChange(change) && !isNumberChange(change) && 'by-size')
const oneKey = [...zonesKey, 'one']

type Found = {
  /** undefined while loading. */
  readonly zones: readonly Zone[] | undefined
  /** Also counts the pages that are not loaded. */
  readonly total: number
  readonly moreButton: ReactNode
}

/** The zones that match the search, forward zones first. */
export function useZones(q?: string): Found {
  const { pages, moreButton } = usePagedList(listKey, {
    path: '/api/v1/zones',
    query: { q, sort: 'name' },
  })
  const zones = pages
    ?.flatMap(({ rows }) => rows.zones)
    .sort((a, b) => Number(a.is_reverse) - Number(b.is_reverse))
  return { zones, total: pages?.[0]?.rows.total ?? 0, moreButton }
}

/** For the number of zones, and the addresses on which the node answers. */
export const useZoneSummary = (): Api.ZoneList | undefined =>
  usePart(listKey, { path: '/api/v1/zones', query: { limit: 1 } })

/** undefined while loading, and null if there is no such zone. */
export function useZone(name: string | undefined): Zone | null | undefined {
  const zone = useItem(
    [...oneKey, name],
    { path: '/api/v1/zones/{name}', params: { name: name ?? '' } },
    name !== undefined,
  )
  return name === undefined ? null : zone
}

async function refresh(): Promise<void> {
  // The zones first, so that a deleted zone's page does not ask for its records once more.
  await Promise.all([listKey, oneKey].map(queryKey => queryClient.invalidateQueries({ queryKey })))
  await queryClient.invalidateQueries({ queryKey: recordsKey })
}

export async function report(action: Action, text: string): Promise<void> {
  announce(action, text)
  await refresh()
}

export async function createZone(fields: ZoneFields): Promise<Zone> {
  const action = new Action()
  const zone = await call(
    { method: 'POST', path: '/api/v1/zones', body: fields as Api.NewZone },
    { action },
  )
  const names = [zone.name, ...(zone.reverse_zones ?? [])]
  await report(action, t('itemCreated', { name: names.join(', ') }))
  return zone
}

export const zoneChangeOf = (
  { name }: Zone,
  changes: ZoneFields,
): Request<'PATCH', '/api/v1/zones/{name}'> => ({
  method: 'PATCH',
  path: '/api/v1/zones/{name}',
  params: { name },
  body: changes as Api.ZonePatch,
})

export async function changeZone(
  changes: ZoneFields,
  { opened, ifMatch }: Edit<Zone>,
): Promise<void> {
  const action = new Action()
  await call(zoneChangeOf(opened, changes), { action, ifMatch })
  await report(action, t('itemSaved', { name: opened.name }))
}

export const zoneDeletionOf = (name: string): Request<'DELETE', '/api/v1/zones/{name}'> => ({
  method: 'DELETE',
  path: '/api/v1/zones/{name}',
  params: { name },
})

export async function deleteZone({ name }: Zone): Promise<void> {
  const action = new Action()
  await call(zoneDeletionOf(name), { action })
  await report(action, t('itemDeleted', { name }))
}
