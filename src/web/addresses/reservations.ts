// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.
import { showNotice } from '../look/Notice'
import { t, when } from '../look/words'
import { applyBulk, type Reservation, type Step } from './actions'

export async function reserve(networkId: string, reserved: readonly Reservation[]): Promise<void> {
  await applyBulk(
    networkId,
    reserved.map(reservation => ({ reserve: { network_id: networkId, ...reservation } })),
  )
  const [first] = reserved
  const message = reserved.length === 1 && first ? t('isReserved', { ip: first.ip }) : ''
  showNotice(message || t('severalReserved', { n: reserved.length }), async () => {
    await applyBulk(networkId, reserved.map(toUnreserveStep(networkId)))
  })
}

export async function unreserve(
  networkId: string,
  reserved: readonly Reservation[],
): Promise<void> {
  await applyBulk(networkId, reserved.map(toUnreserveStep(networkId)))
  const [first] = reserved
  const message = reserved.length === 1 && first ? t('isReleased', { ip: first.ip }) : ''
  showNotice(message || t('severalReleased', { n: reserved.length }), async () => {
    const reserveSteps = reserved.map(reservation => ({
      reserve: { network_id: networkId, ...reservation },
    }))
    await applyBulk(networkId, reserveSteps)
  })
}

export async function extend(
  networkId: string,
  reserved: readonly Reservation[],
  until: string | null,
): Promise<void> {
  const replaceWith = async (changed: readonly Reservation[]): Promise<void> => {
    const reserveSteps = changed.map(reservation => ({
      reserve: { network_id: networkId, ...reservation },
    }))
    await applyBulk(networkId, [...reserved.map(toUnreserveStep(networkId)), ...reserveSteps])
  }
  await replaceWith(reserved.map(reservation => ({ ...reservation, until })))
  const ip = reserved.map(reservation => reservation.ip).join(', ')
  showNotice(until ? t('keptUntil', { ip, when: when(until) }) : t('keptForGood', { ip }), () =>
    replaceWith(reserved),
  )
}

const toUnreserveStep =
  (network_id: string) =>
  ({ ip }: Reservation): Step => ({ unreserve: { network_id, ip } })
