// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.

import { call } from '../api/call'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { formatRelativeTime, t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { type AllocationFields, applyBulk, refresh, type Step } from './actions'

type NewReservation = Omit<Api.ReserveStep, 'network_id'>

export async function reserve(
  networkId: string,
  reservations: readonly NewReservation[],
): Promise<void> {
  await applyBulk(
    networkId,
    reservations.map(reservation => ({ reserve: { network_id: networkId, ...reservation } })),
  )
  const ips = reservations.map(({ ip }) => ip)
  const message = ips.length === 1 ? t('addressReserved', { ip: ips.join() }) : ''
  showNotice(message || t('severalReserved', { n: ips.length }), async () => {
    await applyBulk(networkId, unreserveSteps(networkId, ips))
  })
}

export async function unreserve(networkId: string, ips: readonly string[]): Promise<void> {
  const { reservations = [] } = await applyBulk(networkId, unreserveSteps(networkId, ips))
  const message = ips.length === 1 ? t('addressReleased', { ip: ips.join() }) : ''
  showNotice(message || t('severalReleased', { n: ips.length }), async () => {
    await applyBulk(
      networkId,
      reservations.map(ended => reserveAgainStep(networkId, ended)),
    )
  })
}

export const cancellationOf = (id: string): Request<'DELETE', '/api/v1/reservations/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/reservations/{id}',
  params: { id },
})

/** Cancels a reserved CIDR, which cannot be undone. */
export async function cancelReservation(
  networkId: string,
  { id, cidr, ip }: Api.Reservation,
): Promise<void> {
  await call(cancellationOf(id))
  showNotice(t('addressReleased', { ip: cidr ?? ip }))
  await refresh(networkId)
}

/** The node carries the details over. A bare reason becomes the description, or it would be lost. */
export async function allocateReserved(
  networkId: string,
  reservation: Api.Reservation,
  fields: AllocationFields,
): Promise<void> {
  const { ip, description, reason } = reservation
  // Why it was kept says nothing about the host.
  const text = description ?? (reservation.kept ? null : reason)
  const allocate = { network_id: networkId, ip, description: text, ...fields }
  const { allocations } = await applyBulk(networkId, [{ allocate }])
  showNotice(t('addressAllocated', { ip }), async () => {
    const releases = allocations.map(({ id }) => ({ release: { id, hold: false } as const }))
    await applyBulk(networkId, [...releases, reserveAgainStep(networkId, reservation)])
  })
}

type Expiring = Pick<Api.Reservation, 'id' | 'ip' | 'expires_at'>

/** Changes their expiry atomically. @param until null = never expires */
export async function renewReservations(
  networkId: string,
  reservations: readonly Expiring[],
  until: string | null,
): Promise<void> {
  const setExpiry = async (untilOf: (reservation: Expiring) => string | null): Promise<void> => {
    const steps = reservations.map(row => ({
      update_reservation: { id: row.id, until: untilOf(row) },
    }))
    await call({ method: 'POST', path: '/api/v1/transactions', body: { steps } })
    await refresh(networkId)
  }
  await setExpiry(() => until)
  const ip = reservations.map(reservation => reservation.ip).join(', ')
  showNotice(
    until
      ? t('renewedUntil', { ip, when: formatRelativeTime(until) })
      : t('renewedNoExpiry', { ip }),
    () => setExpiry(({ expires_at: before }) => before),
  )
}

export const unreserveSteps = (network_id: string, ips: readonly string[]): Step[] =>
  ips.map(ip => ({ unreserve: { network_id, ip } }))

function reserveAgainStep(network_id: string, reservation: Api.Reservation): Step {
  const { ip, reason, expires_at: until, hostname, mac_address, assigned_to } = reservation
  const { description, tags, custom_fields } = reservation
  const details = { hostname, mac_address, assigned_to, description, tags, custom_fields }
  return { reserve: { network_id, ip, reason, until, ...details } }
}
