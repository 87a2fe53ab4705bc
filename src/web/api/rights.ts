// What the user may do where, by role and grants. The node decides; this only keeps buttons away that it would refuse.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { parseBlock } from '../networks/cidr'
import { call } from './call'
import { hasPermission, useSession } from './session'
import type { Level, Scope, Session } from './types'

/** A network or block, a number pool or a DNS zone. */
export type Place =
  | { readonly vrf: string; readonly cidr: string }
  | { readonly pool: string }
  | { readonly zone: string }
type WriteLevel = Exclude<Level, 'view'>

const permissionFor = { allocate: 'allocate', manage: 'update' } as const
/** So many ids fit in a URL. */
const IDS_MAX = 200
const NONE: readonly string[] = []

export const grantsAt = (session: Session | undefined, level: WriteLevel) =>
  session?.grants.filter(grant => grant.level === 'manage' || grant.level === level) ?? []

function covers(scope: Scope, place: Place): boolean {
  if ('pool' in place) return scope.pool === place.pool
  if ('zone' in place) return scope.zone === place.zone
  if (scope.vrf !== place.vrf) return false
  if (!scope.cidr) return true
  const [outer, inner] = [parseBlock(scope.cidr), parseBlock(place.cidr)]
  if (!outer || inner?.version !== outer.version) return false
  return outer.start <= inner.start && inner.end <= outer.end
}

/** Whether the user may create something in the place; without one, anywhere in the plan. */
export const may = (session: Session | undefined, level: WriteLevel, place?: Place): boolean =>
  hasPermission(session, permissionFor[level]) ||
  grantsAt(session, level).some(({ scope }) => (place ? covers(scope, place) : !scope.zone))

export const useMay = (level: WriteLevel, place?: Place): boolean => may(useSession(), level, place)

/** Whether the user may change what is in the place, whoever created it. */
export function useMayManageAll(place: Place): boolean {
  const session = useSession()
  return (
    hasPermission(session, 'update') ||
    grantsAt(session, 'manage').some(({ scope, own_only }) => !own_only && covers(scope, place))
  )
}

/** Asks the node which of the rows the user may change. */
export async function readChangeable(
  ids: readonly string[],
  signal: AbortSignal,
): Promise<Set<string>> {
  const found: string[] = []
  for (let start = 0; start < ids.length; start += IDS_MAX) {
    const query = { ids: ids.slice(start, start + IDS_MAX).join() }
    found.push(
      ...(await call({ method: 'GET', path: '/api/v1/access/changeable', query }, { signal })),
    )
  }
  return new Set(found)
}

/** Those of the rows that the user may change. With grants the node is asked, which alone knows who created a row. */
export function useChangeable(ids: readonly string[]): readonly string[] {
  const session = useSession()
  const mayChangeAll = hasPermission(session, 'update')
  const isAsked = !mayChangeAll && ids.length > 0 && may(session, 'allocate')
  const { data } = useQuery({
    queryKey: ['changeable', isAsked && ids],
    queryFn: ({ signal }) => readChangeable(ids, signal),
    enabled: isAsked,
    placeholderData: keepPreviousData,
  })
  return useMemo(
    () => (mayChangeAll ? ids : isAsked ? ids.filter(id => data?.has(id)) : NONE),
    [mayChangeAll, isAsked, ids, data],
  )
}

export const useMayChange = (id: string): boolean => useChangeable([id]).length > 0
