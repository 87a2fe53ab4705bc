// What is shown of the keys for DNS updates beyond their rows.
import { type Loss, lossOfKey, type ZoneKey } from '../ledger/index.js'
import type { Access } from './access.js'

const SECRET_BYTES = 32

export type KeyStanding = { readonly owner: string | null; readonly loss: Loss | null }

/** Whoever sees the zone learns its keys' owners, as from its history. */
export function standingOfKey(
  { service }: Access,
  key: Pick<ZoneKey, 'userId' | 'zoneId'>,
  isOpen: boolean,
): KeyStanding {
  const identities = service.nodeView.reads.identities()
  const owner = key.userId === null ? null : (identities.user(key.userId)?.username ?? null)
  return { owner, loss: lossOfKey(identities, key, { timeMs: service.nowMs(), isOpen }) }
}

/** In base64. */
export function newKeySecret({ service }: Access): string {
  return Buffer.from(service.secrets.random(SECRET_BYTES)).toString('base64')
}
