// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.
import { showNotice } from '../look/Notice'
import { t, when } from '../look/words'
import { applyBulk, type Reservation, type Step } from './actions'

export async function reserve(networkId: string, reserved: readonly Reservation[]): Promise<void> {
  await applyBulk(
    networkId,
    reserved.map(one => ({ reserve: { network_id: networkId, ...one } })),
  )
  const [first] = reserved
  const message = reserved.length === 1 && first ? t('isReserved', { ip: first.ip }) : ''
  showNotice(message || t('severalReserved', { n: reserved.length }), async () => {
    await applyBulk(networkId, reserved.map(unreserving(networkId)))
  })
}

export async function unreserve(
  networkId: string,
  reserved: readonly Reservation[],
): Promise<void> {
  await applyBulk(networkId, reserved.map(unreserving(networkId)))
  const [first] = reserved
  const message = reserved.length === 1 && first ? t('isReleased', { ip: first.ip }) : ''
  showNotice(message || t('severalReleased', { n: reserved.length }), async () => {
    const again = reserved.map(one => ({ reserve: { network_id: networkId, ...one } }))
    await applyBulk(networkId, again)
  })
}

export async function extend(
  networkId: string,
  reserved: readonly Reservation[],
  until: string | null,
): Promise<void> {
  const set = async (changed: readonly Reservation[]): Promise<void> => {
    const again = changed.map(one => ({ reserve: { network_id: networkId, ...one } }))
    await applyBulk(networkId, [...reserved.map(unreserving(networkId)), ...again])
  }
  await set(reserved.map(one => ({ ...one, until })))
  const ip = reserved.map(one => one.ip).join(', ')
  showNotice(until ? t('keptUntil', { ip, when: when(until) }) : t('keptForGood', { ip }), () =>
    set(reserved),
  )
}

const unreserving =
  (network_id: string) =>
  ({ ip }: Reservation): Step => ({ unreserve: { network_id, ip } })
