// IP pools allocate blocks. Number pools allocate VLAN ids, VNIs, AS numbers, route targets and route distinguishers.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { isAddressChange, isDnsChange, refreshWhen } from '../api/refresh-rules'
import type { Entered, Request } from '../api/request'
import type { Api } from '../api/types'
import { openWarnings } from '../api/warnings'
import { announce } from '../parts/announce'
import { liveQueryKey } from '../parts/useData'
import { copy } from '../ui/copy'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type IpPool = Api.IpPool
export type Strategy = keyof typeof strategyNames
export type NumberKind = NumberPool['kind']
export type NumberPool = Api.NumberPool

/** How many values the pool can still hand out unasked. It skips the VLAN ids that networks use without a VLAN. */
export const freeCountOf = (pool: IpPool | NumberPool): number | bigint =>
  'kind' in pool ? pool.available_count - (pool.bare_count ?? 0) : pool.available_count

/** One allocation from a pool. */
export type Claim = Pick<
  Api.NumberClaim,
  'id' | 'value' | 'allocated_to' | 'description' | 'allocated_at'
> &
  Partial<
    Pick<Api.NumberClaim, 'name' | 'networks' | 'tags' | 'custom_fields' | 'holders' | 'vrfs'>
  > &
  Pick<Api.Block, 'expires_at'>

/** Translation keys for the strategies that choose a free block. */
export const strategyNames = {
  first: 'lowestFree',
  last: 'highestFree',
  best: 'smallestGap',
  least_recently_released: 'longestFree',
  sparse: 'middleOfLargestGap',
} as const

/** `sparse` is for IPv6 only, as IPv4 has no room for gaps between blocks. */
export const strategiesFor = (type: IpPool['pool_type']) =>
  Object.entries(strategyNames)
    .filter(([strategy]) => strategy !== 'sparse' || type === 'ipv6')
    .map(([strategy, name]) => [strategy, t(name)] as const)

/** Translation keys for the kinds of number pool. */
export const kindNames = {
  vlan: 'vlanIds',
  vni: 'vxlanIds',
  asn: 'asNumbers',
  rt: 'routeTargets',
  rd: 'routeDistinguishers',
} as const

export const poolsKey = liveQueryKey('pools')
for (const list of ['number', 'vlans'])
  refreshWhen(
    [...poolsKey, list],
    change => !isAddressChange(change) && !isDnsChange(change) && 'by-size',
  )
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: poolsKey })

export type PoolRef = { readonly family: 'ip' | 'number'; readonly name: string }
type AllocateRequest = {
  readonly allocated_to: string | null
  readonly name?: string
  readonly holder?: string
  /** IP pools only. */
  readonly prefix_length?: number
  readonly ttl_hours?: number
  /** A specific number to allocate instead of the next free one. */
  readonly value?: string
}

/** Allocates a value and copies it to the clipboard. @throws Refusal */
export async function allocate({ family, name }: PoolRef, body: AllocateRequest): Promise<void> {
  const owner = body.holder ?? body.allocated_to
  const action = new Action()
  const value = await takeValue({ family, name }, body, action)
  const isCopied = await copy(value)
  const message = owner
    ? t('belongsTo', { ip: value, name: owner })
    : t('addressAllocated', { ip: value })
  const text = isCopied ? `${message} ${t('copied')}` : message
  // A holder that has a value already gets it again, and the user still needs to learn which one it is.
  if (action.revisions.length === 0) showNotice(text)
  else announce(action, text)
  await refresh()
}

async function takeValue(
  { family, name }: PoolRef,
  body: AllocateRequest,
  action: Action,
): Promise<string> {
  const params = { name }
  if (family === 'number') {
    const claim = await call(
      {
        method: 'POST',
        path: '/api/v1/number-pools/{name}/allocate',
        params,
        body: body as Api.NewNumber,
      },
      { action },
    )
    return claim.value
  }
  const block = await call(
    {
      method: 'POST',
      path: '/api/v1/ip-pools/{name}/allocate',
      params,
      body: body as Api.NewBlock,
    },
    { action },
  )
  return block.allocated_cidr
}

export const releaseOfValue = (
  family: 'ip' | 'number',
  name: string,
  value: string,
): Request<'POST', '/api/v1/ip-pools/{name}/release' | '/api/v1/number-pools/{name}/release'> => ({
  method: 'POST',
  path: `/api/v1/${family}-pools/{name}/release`,
  params: { name },
  body: family === 'ip' ? { allocated_cidr: value } : { value },
})

export async function release(family: 'ip' | 'number', name: string, value: string): Promise<void> {
  const action = new Action()
  await call(releaseOfValue(family, name, value), { action })
  announce(action, t('addressReleased', { ip: value }))
  await refresh()
}

export type PoolFields = {
  readonly description: string | null
  readonly cidr?: string
  readonly strategy?: Strategy
  readonly admin_value?: string | null
  readonly range_start?: number | string
  readonly range_end?: number | string
}

export async function changePool(
  { family, name }: PoolRef,
  changed: Partial<PoolFields>,
  ifMatch: number | null,
): Promise<void> {
  const outdated = openWarnings
    .get()
    .filter(
      ({ code, details }) =>
        code === 'vlan-ids-shared' && [details?.pool, details?.other].includes(name),
    )
  const action = new Action()
  await call(
    { method: 'PATCH', path: `/api/v1/${family}-pools/{name}`, params: { name }, body: changed },
    { action, ifMatch },
  )
  if ('admin_value' in changed)
    openWarnings.set(openWarnings.get().filter(one => !outdated.includes(one)))
  announce(action, t('itemSaved', { name }))
  await refresh()
}

type NewPool = { readonly name: string } & (Entered<Api.NewIpPool> | Entered<Api.NewNumberPool>)

export async function createPool(family: 'ip' | 'number', body: NewPool): Promise<void> {
  const action = new Action()
  await call(
    {
      method: 'POST',
      path: `/api/v1/${family}-pools`,
      body: body as Api.NewIpPool | Api.NewNumberPool,
    },
    { action },
  )
  announce(action, t('itemCreated', { name: body.name }))
  await refresh()
}

type PoolPath = '/api/v1/ip-pools/{name}' | '/api/v1/number-pools/{name}'

const poolDeletionOf = (family: 'ip' | 'number', name: string): Request<'DELETE', PoolPath> => ({
  method: 'DELETE',
  path: `/api/v1/${family}-pools/{name}`,
  params: { name },
})

/** The deletion of a pool with all its allocations. */
export const wholeDeletionOf = (family: 'ip' | 'number', name: string) =>
  family === 'ip'
    ? poolDeletionOf(family, name)
    : ({
        method: 'DELETE',
        path: '/api/v1/number-pools/{name}',
        params: { name },
        query: { with_contents: true },
      } as const)

export async function deletePool(family: 'ip' | 'number', name: string): Promise<void> {
  const action = new Action()
  await call<'DELETE', PoolPath>(wholeDeletionOf(family, name), { action })
  announce(action, t('itemDeleted', { name }))
  await refresh()
}
