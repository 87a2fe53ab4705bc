// Address actions. Each shows a one-line notice with an undo button.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Allocation, Api } from '../api/types'
import { type Warning, withdrawWarnings } from '../api/warnings'
import { withLabelRemovals } from '../networks/labels'
import { previousValues } from '../parts/customValues'
import { copy } from '../ui/copy'
import { formatRelativeTime, t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { hoursUntil } from './durations'

type Target = { readonly network_id: string; readonly ip: string }
/** Optional fields of a new allocation. */
export type AllocationFields = Pick<
  Api.NewAllocation,
  | 'hostname'
  | 'mac_address'
  | 'assigned_to'
  | 'description'
  | 'tags'
  | 'custom_fields'
  | 'ttl_hours'
  | 'holder'
  | 'shared'
  | 'force'
>

/** Refetches now instead of waiting for the change feed. */
export async function refresh(networkId: string): Promise<void> {
  await queryClient.invalidateQueries({ queryKey: ['addresses', networkId] })
  // 'ending' is the query key of the lists of what expires soon, and of MAC conflicts.
  for (const key of ['networks', 'history', 'ending'])
    void queryClient.invalidateQueries({ queryKey: [key] })
}

/** @throws Refusal if, for example, someone else took the address first */
export async function allocate(target: Target, fields: AllocationFields): Promise<void> {
  const allocation = await call({
    method: 'POST',
    path: '/api/v1/allocations',
    body: { ...target, ...fields },
  })
  const isCopied = await copy(allocation.ip)
  const name = fields.holder ?? allocation.hostname ?? ''
  const message = t(name ? 'belongsTo' : 'addressAllocated', { ip: allocation.ip, name })
  const sentences = [message, isCopied && t('copied'), sameMacWarning(allocation)]
  // A holder may have had the address before, or share it, and an undo would release it.
  const undo = fields.holder ? undefined : () => undoAllocation(allocation)
  showNotice(sentences.filter(Boolean).join(' '), undo)
  await refresh(allocation.network_id)
}

/** Allocates the target and the next free address of another network, both or neither. @throws Refusal */
export async function allocateBoth(
  target: Target,
  otherNetworkId: string,
  { force, ...fields }: AllocationFields,
): Promise<void> {
  const steps = [
    { allocate: { ...target, ...fields, force } },
    { allocate: { network_id: otherNetworkId, ...fields } },
  ]
  const answer = await call({ method: 'POST', path: '/api/v1/transactions', body: { steps } })
  const results = answer.results as readonly [Allocation, Allocation]
  const [{ ip }, { ip: other }] = results
  const isCopied = await copy(`${ip} ${other}`)
  const message = t('bothAllocated', { ip, other })
  const sentences = [message, isCopied && t('copied'), ...results.map(sameMacWarning)]
  const undo = async (): Promise<void> => {
    const undoSteps = results.map(({ id }) => ({ release: { id, hold: false } as const }))
    await applyBulk(target.network_id, undoSteps)
    await refresh(otherNetworkId)
  }
  showNotice(sentences.filter(Boolean).join(' '), fields.holder ? undefined : undo)
  await Promise.all([target.network_id, otherNetworkId].map(refresh))
}

const sameMacWarning = ({ duplicate_mac: others }: Pick<Allocation, 'duplicate_mac'>) =>
  others && t('sameMacAs', { addresses: others.join(', ') })

/** Undoes an allocation by releasing it with no hold period. */
export async function undoAllocation({
  id,
  network_id,
}: Pick<Allocation, 'id' | 'network_id'>): Promise<void> {
  await call({
    method: 'POST',
    path: '/api/v1/allocations/{id}/release',
    params: { id },
    body: { hold: false },
  })
  await refresh(network_id)
}

/** Sends the revision, so a click on stale data cannot release someone else's address. @param force says that the device is gone */
export const releaseOf = (
  { id, revision }: Allocation,
  force?: true,
): Request<'POST', '/api/v1/allocations/{id}/release'> => ({
  method: 'POST',
  path: '/api/v1/allocations/{id}/release',
  params: { id },
  body: { revision, force },
})

export async function release(allocation: Allocation, force?: true): Promise<void> {
  await call(releaseOf(allocation, force))
  const undo = allocation.dhcp ? undefined : () => restore(allocation)
  showNotice(t('addressReleased', { ip: rangeOf(allocation) }), undo)
  await refresh(allocation.network_id)
}

/** Restores a released allocation with all its fields. @throws Refusal if the address has been taken since */
export async function restore({
  id,
  network_id,
}: Pick<Allocation, 'id' | 'network_id'>): Promise<void> {
  await call({ method: 'POST', path: '/api/v1/allocations/{id}/restore', params: { id }, body: {} })
  await refresh(network_id)
}

/** One step of a bulk request. */
export type Step = Api.Bulk['steps'][number]

export const bulkOf = (steps: readonly Step[]): Request<'POST', '/api/v1/allocations/bulk'> => ({
  method: 'POST',
  path: '/api/v1/allocations/bulk',
  body: { steps },
})

/** Applies the steps atomically. */
export async function applyBulk(
  networkId: string,
  steps: readonly Step[],
): Promise<Api.BulkResult> {
  const result = await call(bulkOf(steps))
  await refresh(networkId)
  return result
}

export const hostnameFor = (template: string, index: number): string =>
  template.replaceAll('{n}', String(index + 1))

/** @param template for the hostnames; `{n}` is replaced by 1, 2, 3 and so on */
export async function allocateSeveral(
  networkId: string,
  ips: readonly string[],
  template: string,
  fields: AllocationFields,
): Promise<void> {
  const steps = ips.map((ip, index) => {
    const hostname = hostnameFor(template, index)
    return { allocate: { network_id: networkId, ip, ...fields, ...(hostname && { hostname }) } }
  })
  const { allocations } = await applyBulk(networkId, steps)
  showNotice(t('severalAllocated', { n: allocations.length }), async () => {
    const undoSteps = allocations.map(({ id }) => ({ release: { id, hold: false } as const }))
    await applyBulk(networkId, undoSteps)
  })
}

export const releaseSteps = (ids: readonly string[]): Step[] => ids.map(id => ({ release: { id } }))

export async function releaseSeveral(networkId: string, ids: readonly string[]): Promise<void> {
  const { allocations: released } = await applyBulk(networkId, releaseSteps(ids))
  showNotice(t('severalReleased', { n: released.length }), async () => {
    await applyBulk(
      networkId,
      ids.map(id => ({ restore: { id } })),
    )
  })
}

/** An allocation to renew, with its previous expiry for undo. */
export type Lease = { readonly id: string; readonly ends: string | null }

/** Renews the leases atomically. @param hours counted from now; null = never expires */
export async function renewSeveral(
  networkId: string,
  leases: readonly Lease[],
  hours: number | null,
): Promise<void> {
  const steps = leases.map(({ id }) => ({ renew: { id, ttl_hours: hours } }))
  const { allocations: renewed, warnings } = await applyBulk(networkId, steps)
  const expiresAt = renewed[0]?.expires_at
  const n = renewed.length
  showNotice(
    expiresAt
      ? t('severalRenewedUntil', { n, when: formatRelativeTime(expiresAt) })
      : t('severalRenewedNoExpiry', { n }),
    () => undoRenewal(networkId, leases, warnings),
  )
}

/** @param hours counted from now; null = never expires */
export async function renew(allocation: Allocation, hours: number | null): Promise<void> {
  const { id, network_id, expires_at: ends } = allocation
  const { expires_at: expiresAt, warnings } = await call({
    method: 'POST',
    path: '/api/v1/allocations/{id}/renew',
    params: { id },
    body: { ttl_hours: hours },
  })
  await refresh(network_id)
  const ip = rangeOf(allocation)
  const canUndo = ends === null || hoursUntil(ends) > 0
  showNotice(
    expiresAt
      ? t(ends === null ? 'expirySet' : 'renewedUntil', { ip, when: formatRelativeTime(expiresAt) })
      : t('renewedNoExpiry', { ip }),
    canUndo ? () => undoRenewal(network_id, [{ id, ends }], warnings) : undefined,
  )
}

/**
 * Restores the previous expiries. The node sees another renewal, so its warning of an earlier expiry is not shown.
 * @param warnings those of the renewal that is undone
 */
export async function undoRenewal(
  networkId: string,
  leases: readonly Lease[],
  warnings: readonly Warning[] = [],
): Promise<void> {
  const steps = leases.map(({ id, ends }) => {
    const hours = ends === null ? null : hoursUntil(ends)
    // A lease whose previous expiry has passed in the meantime gets one more hour.
    return { renew: { id, ttl_hours: hours !== null && hours <= 0 ? 1 : hours } }
  })
  const undone = await call({ method: 'POST', path: '/api/v1/allocations/bulk', body: { steps } })
  withdrawWarnings([...warnings, ...(undone.warnings ?? [])])
  await refresh(networkId)
}

type Changes = Api.AllocationPatch | Api.ReservationPatch

/** Updates an allocation or a reservation. @param changed only the fields that changed */
export async function updateDetails(
  networkId: string,
  row: Allocation | Api.Reservation,
  changed: Changes,
  force?: true,
): Promise<void> {
  const path = 'reserved_by' in row ? '/api/v1/reservations/{id}' : '/api/v1/allocations/{id}'
  const patch = (body: Changes) => call({ method: 'PATCH', path, params: { id: row.id }, body })
  const names = Object.keys(changed) as (keyof typeof row)[]
  const before = {
    ...Object.fromEntries(names.map(name => [name, row[name] ?? null])),
    ...(changed.tags && { tags: withLabelRemovals(changed.tags, row.tags ?? []) }),
    ...(changed.custom_fields && {
      custom_fields: previousValues(changed.custom_fields, row.custom_fields),
    }),
  }
  const updated = await patch({ ...changed, ...(force && { force }) })
  const ip = 'reserved_by' in row ? (row.cidr ?? row.ip) : rangeOf(row)
  const sentences = [
    t('addressUpdated', { ip }),
    'duplicate_mac' in updated && sameMacWarning(updated),
  ]
  showNotice(sentences.filter(Boolean).join(' '), async () => {
    await patch(before)
    await refresh(networkId)
  })
  await refresh(networkId)
}

/** Formats an allocation's address or range: "10.0.0.5" or "10.0.0.5–10.0.0.9". */
export const rangeOf = ({ ip, end_ip }: Pick<Allocation, 'ip' | 'end_ip'>): string =>
  end_ip ? `${ip}–${end_ip}` : ip
