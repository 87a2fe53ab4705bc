// Address actions. Each shows a one-line notice with an undo button.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Allocation, Api } from '../api/types'
import { announce } from '../parts/announce'
import type { Edit } from '../parts/useEdit'
import { copy } from '../ui/copy'
import { formatRelativeTime, t } from '../ui/i18n'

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

export const allocationOf = (
  target: Target,
  fields: AllocationFields,
): Request<'POST', '/api/v1/allocations'> => ({
  method: 'POST',
  path: '/api/v1/allocations',
  body: { ...target, ...fields },
})

/** @throws Refusal if, for example, someone else took the address first */
export async function allocate(target: Target, fields: AllocationFields): Promise<void> {
  const action = new Action()
  const allocation = await call(allocationOf(target, fields), { action })
  const isCopied = await copy(allocation.ip)
  const name = fields.holder ?? allocation.hostname ?? ''
  const message = t(name ? 'belongsTo' : 'addressAllocated', { ip: allocation.ip, name })
  const sentences = [message, isCopied && t('copied'), sameMacWarning(allocation)]
  announce(action, sentences.filter(Boolean).join(' '))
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
  const action = new Action()
  const answer = await call(
    { method: 'POST', path: '/api/v1/transactions', body: { steps } },
    { action },
  )
  const results = answer.results as readonly [Allocation, Allocation]
  const [{ ip }, { ip: other }] = results
  const isCopied = await copy(`${ip} ${other}`)
  const message = t('bothAllocated', { ip, other })
  const sentences = [message, isCopied && t('copied'), ...results.map(sameMacWarning)]
  announce(action, sentences.filter(Boolean).join(' '))
  await Promise.all([target.network_id, otherNetworkId].map(refresh))
}

const sameMacWarning = ({ duplicate_mac: others }: Pick<Allocation, 'duplicate_mac'>) =>
  others && t('sameMacAs', { addresses: others.join(', ') })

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
  const action = new Action()
  await call(releaseOf(allocation, force), { action })
  announce(action, t('addressReleased', { ip: rangeOf(allocation) }))
  await refresh(allocation.network_id)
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
  action: Action,
): Promise<Api.BulkResult> {
  const result = await call(bulkOf(steps), { action })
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
  const action = new Action()
  const { allocations } = await applyBulk(networkId, steps, action)
  announce(action, t('severalAllocated', { n: allocations.length }))
}

export const releaseSteps = (ids: readonly string[]): Step[] => ids.map(id => ({ release: { id } }))

export async function releaseSeveral(networkId: string, ids: readonly string[]): Promise<void> {
  const action = new Action()
  const { allocations: released } = await applyBulk(networkId, releaseSteps(ids), action)
  announce(action, t('severalReleased', { n: released.length }))
}

/** Renews the leases atomically. @param hours counted from now; null = never expires */
export async function renewSeveral(
  networkId: string,
  ids: readonly string[],
  hours: number | null,
): Promise<void> {
  const steps = ids.map(id => ({ renew: { id, ttl_hours: hours } }))
  const action = new Action()
  const { allocations: renewed } = await applyBulk(networkId, steps, action)
  const expiresAt = renewed[0]?.expires_at
  const n = renewed.length
  announce(
    action,
    expiresAt
      ? t('severalRenewedUntil', { n, when: formatRelativeTime(expiresAt) })
      : t('severalRenewedNoExpiry', { n }),
  )
}

/** @param hours counted from now; null = never expires */
export async function renew(allocation: Allocation, hours: number | null): Promise<void> {
  const { id, network_id, expires_at: ends } = allocation
  const action = new Action()
  const { expires_at: expiresAt } = await call(
    {
      method: 'POST',
      path: '/api/v1/allocations/{id}/renew',
      params: { id },
      body: { ttl_hours: hours },
    },
    { action },
  )
  await refresh(network_id)
  const ip = rangeOf(allocation)
  announce(
    action,
    expiresAt
      ? t(ends === null ? 'expirySet' : 'renewedUntil', { ip, when: formatRelativeTime(expiresAt) })
      : t('renewedNoExpiry', { ip }),
  )
}

type Changes = Api.AllocationPatch | Api.ReservationPatch

/**
 * A replaced MAC address marks the host as in conflict until the new one is set again. An edit is a correction, not a
 * second device, so it does both in one revision.
 */
export function updateSteps(
  host: Allocation,
  changed: Api.AllocationPatch,
  revision: number | null,
): Step[] {
  const { id } = host
  const { mac_address } = changed
  const edit = { update: { id, revision: revision ?? undefined, ...changed } }
  return mac_address && host.mac_address ? [edit, { update: { id, mac_address } }] : [edit]
}

/** Updates an allocation or a reservation. @param changed only the fields that changed */
export async function updateDetails(
  networkId: string,
  { opened: row, ifMatch }: Edit<Allocation | Api.Reservation>,
  changed: Changes,
): Promise<void> {
  const path = 'reserved_by' in row ? '/api/v1/reservations/{id}' : '/api/v1/allocations/{id}'
  const action = new Action()
  const replacesMac = 'allocated_at' in row && row.mac_address && changed.mac_address
  const updated = replacesMac
    ? (await call(bulkOf(updateSteps(row, changed, ifMatch)), { action })).allocations.at(-1)
    : await call(
        { method: 'PATCH', path, params: { id: row.id }, body: changed },
        { action, ifMatch },
      )
  const ip = 'reserved_by' in row ? (row.cidr ?? row.ip) : rangeOf(row)
  const sentences = [
    t('addressUpdated', { ip }),
    updated && 'duplicate_mac' in updated && sameMacWarning(updated),
  ]
  announce(action, sentences.filter(Boolean).join(' '))
  await refresh(networkId)
}

/** Formats an allocation's address or range: "10.0.0.5" or "10.0.0.5–10.0.0.9". */
export const rangeOf = ({ ip, end_ip }: Pick<Allocation, 'ip' | 'end_ip'>): string =>
  end_ip ? `${ip}–${end_ip}` : ip
