// IP pools allocate blocks. Number pools allocate VLAN ids, AS numbers, route targets and route distinguishers.
// The function passed to `showNotice` is the action of the notice's Undo button.

import { undoRevision } from '../addresses/move'
import { call, callForRevision } from '../api/call'
import { queryClient } from '../api/client'
import { isAddressChange, isDnsChange, refreshWhen } from '../api/refresh-rules'
import type { Entered, Request } from '../api/request'
import type { Allocation, Api } from '../api/types'
import { openWarnings } from '../api/warnings'
import { liveQueryKey } from '../parts/useData'
import { copy } from '../ui/copy'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type IpPool = Api.IpPool
export type Strategy = keyof typeof strategyNames
export type NumberKind = NumberPool['kind']
export type NumberPool = Api.NumberPool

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
  const value = await takeValue({ family, name }, body)
  const isCopied = await copy(value)
  const message = owner
    ? t('belongsTo', { ip: value, name: owner })
    : t('addressAllocated', { ip: value })
  const undo = async (): Promise<void> => {
    await call(releaseOfValue(family, name, value))
    await refresh()
  }
  // A holder may have had the value before, and an undo would release it.
  showNotice(isCopied ? `${message} ${t('copied')}` : message, body.holder ? undefined : undo)
  await refresh()
}

async function takeValue({ family, name }: PoolRef, body: AllocateRequest): Promise<string> {
  const params = { name }
  if (family === 'number') {
    const claim = await call({
      method: 'POST',
      path: '/api/v1/number-pools/{name}/allocate',
      params,
      body: body as Api.NewNumber,
    })
    return claim.value
  }
  const block = await call({
    method: 'POST',
    path: '/api/v1/ip-pools/{name}/allocate',
    params,
    body: body as Api.NewBlock,
  })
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

/** Undo takes a number again, but brings back neither its networks nor its tags and fields. */
export const isReleaseFinal = ({ networks, tags, custom_fields: fields }: Claim): boolean =>
  Boolean(networks || tags || fields)

export async function release(family: 'ip' | 'number', name: string, claim: Claim): Promise<void> {
  const { value, name: claimName, allocated_to, description } = claim
  const block = family === 'ip' ? await allocationOf(value) : undefined
  await call(releaseOfValue(family, name, value))
  const undo = async (): Promise<void> => {
    if (block)
      await call({
        method: 'POST',
        path: '/api/v1/allocations/{id}/restore',
        params: { id: block.id },
        body: {},
      })
    else {
      const body = { value, name: claimName, allocated_to, description, holder: claim.holders?.[0] }
      await call({
        method: 'POST',
        path: `/api/v1/${family}-pools/{name}/allocate`,
        params: { name },
        body,
      })
    }
    await refresh()
  }
  showNotice(t('addressReleased', { ip: value }), isReleaseFinal(claim) ? undefined : undo)
  await refresh()
}

/** Finds the block's allocation record, which is needed to undo its release. */
async function allocationOf(cidr: string): Promise<Allocation | undefined> {
  const found = await call({
    method: 'GET',
    path: '/api/v1/allocations',
    query: { vrf: 'default', ip: cidr.split('/')[0] },
  })
  return found.find(({ allocated_cidr }) => allocated_cidr === cidr)
}

export type PoolFields = {
  readonly description: string | null
  readonly strategy?: Strategy
  readonly admin_value?: string | null
}

export async function changePool(
  { family, name }: PoolRef,
  before: PoolFields,
  changed: Partial<PoolFields>,
): Promise<void> {
  const patch = (body: Partial<PoolFields>) =>
    call({ method: 'PATCH', path: `/api/v1/${family}-pools/{name}`, params: { name }, body })
  const names = Object.keys(changed) as (keyof PoolFields)[]
  const outdated = openWarnings
    .get()
    .filter(
      ({ code, details }) =>
        code === 'vlan-ids-shared' && [details?.pool, details?.other].includes(name),
    )
  await patch(changed)
  if ('admin_value' in changed)
    openWarnings.set(openWarnings.get().filter(one => !outdated.includes(one)))
  showNotice(t('itemSaved', { name }), async () => {
    await patch(Object.fromEntries(names.map(field => [field, before[field]])))
    await refresh()
  })
  await refresh()
}

type NewPool = { readonly name: string } & (Entered<Api.NewIpPool> | Entered<Api.NewNumberPool>)

export async function createPool(family: 'ip' | 'number', body: NewPool): Promise<void> {
  await call({
    method: 'POST',
    path: `/api/v1/${family}-pools`,
    body: body as Api.NewIpPool | Api.NewNumberPool,
  })
  showNotice(t('itemCreated', { name: body.name }), async () => {
    await call(poolDeletionOf(family, body.name))
    await refresh()
  })
  await refresh()
}

const poolDeletionOf = (
  family: 'ip' | 'number',
  name: string,
): Request<'DELETE', '/api/v1/ip-pools/{name}' | '/api/v1/number-pools/{name}'> => ({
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

export async function deletePool(
  family: 'ip' | 'number',
  pool: IpPool | NumberPool,
): Promise<void> {
  const { name } = pool
  const revision = await callForRevision(wholeDeletionOf(family, name))
  const canUndo = 'kind' in pool && (pool.kind === 'vlan' || pool.kind === 'asn')
  showNotice(t('itemDeleted', { name }), canUndo ? () => undoRevision(revision) : undefined)
  await refresh()
}
