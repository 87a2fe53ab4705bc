// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.

import { formatRelativeTime, t } from '../look/i18n'
import { showNotice } from '../look/Notice'
import { applyBulk, type Reservation, type Step } from './actions'

export async function reserve(
  networkId: string,
  reservations: readonly Reservation[],
): Promise<void> {
  await applyBulk(
    networkId,
    reservations.map(reservation => ({ reserve: { network_id: networkId, ...reservation } })),
  )
  const [first] = reservations
  const message = reservations.length === 1 && first ? t('addressReserved', { ip: first.ip }) : ''
  showNotice(message || t('severalReserved', { n: reservations.length }), async () => {
    await applyBulk(networkId, reservations.map(toUnreserveStep(networkId)))
  })
}

export async function unreserve(
  networkId: string,
  reservations: readonly Reservation[],
): Promise<void> {
  await applyBulk(networkId, reservations.map(toUnreserveStep(networkId)))
  const [first] = reservations
  const message = reservations.length === 1 && first ? t('addressReleased', { ip: first.ip }) : ''
  showNotice(message || t('severalReleased', { n: reservations.length }), async () => {
    const reserveSteps = reservations.map(reservation => ({
      reserve: { network_id: networkId, ...reservation },
    }))
    await applyBulk(networkId, reserveSteps)
  })
}

/** Changes the expiry by atomically cancelling and recreating the reservations. @param until null = never expires */
export async function extend(
  networkId: string,
  reservations: readonly Reservation[],
  until: string | null,
): Promise<void> {
  const replaceWith = async (changed: readonly Reservation[]): Promise<void> => {
    const reserveSteps = changed.map(reservation => ({
      reserve: { network_id: networkId, ...reservation },
    }))
    await applyBulk(networkId, [...reservations.map(toUnreserveStep(networkId)), ...reserveSteps])
  }
  await replaceWith(reservations.map(reservation => ({ ...reservation, until })))
  const ip = reservations.map(reservation => reservation.ip).join(', ')
  showNotice(
    until
      ? t('renewedUntil', { ip, when: formatRelativeTime(until) })
      : t('renewedNoExpiry', { ip }),
    () => replaceWith(reservations),
  )
}

const toUnreserveStep =
  (network_id: string) =>
  ({ ip }: Reservation): Step => ({ unreserve: { network_id, ip } })
