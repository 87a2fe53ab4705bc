// Actions on reservations, which keep addresses from being allocated to others. Each shows a notice with undo.
import { tell } from '../look/Notice'
import { t, when } from '../look/words'
import { inOneStep, type Reservation, type Step } from './actions'

export async function reserve(networkId: string, promised: readonly Reservation[]): Promise<void> {
  await inOneStep(
    networkId,
    promised.map(one => ({ reserve: { network_id: networkId, ...one } })),
  )
  const [first] = promised
  const said = promised.length === 1 && first ? t('isReserved', { ip: first.ip }) : ''
  tell(said || t('severalReserved', { n: promised.length }), async () => {
    await inOneStep(networkId, promised.map(unreserving(networkId)))
  })
}

export async function unreserve(
  networkId: string,
  promised: readonly Reservation[],
): Promise<void> {
  await inOneStep(networkId, promised.map(unreserving(networkId)))
  const [first] = promised
  const said = promised.length === 1 && first ? t('isReleased', { ip: first.ip }) : ''
  tell(said || t('severalReleased', { n: promised.length }), async () => {
    const again = promised.map(one => ({ reserve: { network_id: networkId, ...one } }))
    await inOneStep(networkId, again)
  })
}

export async function extend(
  networkId: string,
  promised: readonly Reservation[],
  until: string | null,
): Promise<void> {
  const set = async (changed: readonly Reservation[]): Promise<void> => {
    const again = changed.map(one => ({ reserve: { network_id: networkId, ...one } }))
    await inOneStep(networkId, [...promised.map(unreserving(networkId)), ...again])
  }
  await set(promised.map(one => ({ ...one, until })))
  const ip = promised.map(one => one.ip).join(', ')
  tell(until ? t('keptUntil', { ip, when: when(until) }) : t('keptForGood', { ip }), () =>
    set(promised),
  )
}

const unreserving =
  (network_id: string) =>
  ({ ip }: Reservation): Step => ({ unreserve: { network_id, ip } })
