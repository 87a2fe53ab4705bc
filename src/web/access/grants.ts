// Grants: their words, and giving and revoking them.

import { useQuery } from '@tanstack/react-query'
import { Action } from '../api/action'
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Grant, Scope } from '../api/types'
import { announce } from '../parts/announce'
import { useWholeList } from '../parts/useData'
import { t } from '../ui/i18n'

export const grantsKey = ['grants']

export const levelNames = {
  view: 'levelView',
  allocate: 'levelAllocate',
  manage: 'levelManage',
} as const

/** What a grant allows, whoever has it. */
export type Terms = Pick<
  Grant,
  'scope' | 'level' | 'own_only' | 'addresses_max' | 'prefix_length_min'
>
type Holder = Partial<Pick<Grant, 'user' | 'team'>>
type NewGrant = Terms & Holder
export type Filter = { readonly [Name in 'user' | 'team' | keyof Scope]?: string }

export function scopeText({ vrf, cidr, pool, zone }: Scope): string {
  if (zone) return t('zoneNamed', { name: zone })
  if (pool) return t('poolNamed', { name: pool })
  if (!cidr) return `${t('vrf')} ${vrf}`
  return vrf === 'default' ? cidr : `${cidr} (${vrf})`
}

export const holderText = ({ user, team }: Holder): string =>
  user ?? t('teamNamed', { name: team ?? '' })

export function limitsText(terms: Terms): string {
  const { own_only: ownOnly, addresses_max: n, prefix_length_min: length } = terms
  const limits = [
    ownOnly && t('limitOwn'),
    n !== null && t('limitAddresses', { n }),
    length !== null && t('limitLength', { length: String(length) }),
  ]
  return limits.filter(Boolean).join(', ')
}

/** undefined while loading. Deleting a user, team, VRF, pool or zone deletes grants too, so they are never kept. */
export const useGrants = (filter: Filter = {}): Grant[] | undefined =>
  useWholeList([...grantsKey, filter], { path: '/api/v1/grants', query: filter }, 0)

/** The user's own grants and their teams'; undefined while loading. */
export const useGrantsOfUser = (user: string): readonly Grant[] | undefined =>
  useQuery({
    queryKey: [...grantsKey, 'of user', user],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/access', query: { user } }, { signal }),
    staleTime: 0,
  }).data?.grants

const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: grantsKey })

export const wordsOf = (grant: NewGrant) => ({
  name: holderText(grant),
  scope: scopeText(grant.scope),
})

/** @param further scopes that get the same level, and those of the limits that they can have */
export async function createGrant(body: NewGrant, further: readonly Scope[] = []): Promise<void> {
  if (body.prefix_length_min !== null && further.some(({ cidr }) => cidr))
    throw new Refusal(400, t('lengthOfOneFamily'), 'prefix_length_min')
  const ofPool = { ...body, addresses_max: null, prefix_length_min: null }
  const bodies = [body, ...further.map(scope => ({ ...(scope.pool ? ofPool : body), scope }))]
  const action = new Action()
  const grants: Grant[] = []
  for (const body of bodies)
    grants.push(await call({ method: 'POST', path: '/api/v1/grants', body }, { action }))
  const scope = grants.map(grant => scopeText(grant.scope)).join(', ')
  announce(action, t('grantGiven', { name: holderText(body), scope }))
  await refresh()
}

export const revocationOf = ({ id }: Grant): Request<'DELETE', '/api/v1/grants/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/grants/{id}',
  params: { id },
})

export async function revokeGrant(grant: Grant): Promise<void> {
  const action = new Action()
  await call(revocationOf(grant), { action })
  announce(action, t('grantRevoked', wordsOf(grant)))
  await refresh()
}
