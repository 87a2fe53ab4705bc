// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.

import { Action } from '../api/action'
import { call } from '../api/call'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { formatRelativeTime, t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { type AllocationFields, applyBulk, refresh, type Step } from './actions'

type NewReservation = Omit<Api.ReserveStep, 'network_id'>

export async function reserve(
  networkId: string,
  reservations: readonly NewReservation[],
): Promise<void> {
  const steps = reservations.map(reservation => ({
    reserve: { network_id: networkId, ...reservation },
  }))
  const action = new Action()
  await applyBulk(networkId, steps, action)
  const ips = reservations.map(({ ip }) => ip)
  const message = ips.length === 1 ? t('addressReserved', { ip: ips.join() }) : ''
  announce(action, message || t('severalReserved', { n: ips.length }))
}

export async function unreserve(networkId: string, ips: readonly string[]): Promise<void> {
  const action = new Action()
  await applyBulk(networkId, unreserveSteps(networkId, ips), action)
  const message = ips.length === 1 ? t('addressReleased', { ip: ips.join() }) : ''
  announce(action, message || t('severalReleased', { n: ips.length }))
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
  const action = new Action()
  await applyBulk(networkId, [{ allocate }], action)
  announce(action, t('addressAllocated', { ip }))
}

/** Changes their expiry atomically. @param until null = never expires */
export async function renewReservations(
  networkId: string,
  reservations: readonly Pick<Api.Reservation, 'id' | 'ip'>[],
  until: string | null,
): Promise<void> {
  const steps = reservations.map(({ id }) => ({ update_reservation: { id, until } }))
  const action = new Action()
  await call({ method: 'POST', path: '/api/v1/transactions', body: { steps } }, { action })
  await refresh(networkId)
  const ip = reservations.map(reservation => reservation.ip).join(', ')
  announce(
    action,
    until
      ? t('renewedUntil', { ip, when: formatRelativeTime(until) })
      : t('renewedNoExpiry', { ip }),
  )
}

export const unreserveSteps = (network_id: string, ips: readonly string[]): Step[] =>
  ips.map(ip => ({ unreserve: { network_id, ip } }))
