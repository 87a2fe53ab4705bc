// What is shown of the keys for DNS updates beyond their rows.
import { timingSafeEqual } from 'node:crypto'
import { dnsNameOf, type Loss, lossOfKey, type ZoneKey } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { isSeen } from './zones.js'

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

/** The names of the key's other zones, without those that the caller may not see. */
export function otherZonesOfKey(access: Access, key: ZoneKey): string[] {
  const zones = access.view.reads.zones()
  return zones
    .keysNamed(key.name)
    .flatMap(({ zoneId }) => zones.byId(zoneId) ?? [])
    .filter(zone => zone.id !== key.zoneId && isSeen(access, zone))
    .map(({ name }) => name)
}

/** A row of the key with this name, if the key has this secret, which is given in base64. */
export function keyWithSecret({ service }: Access, name: string, secret: string): ZoneKey | null {
  const [key] = service.nodeView.reads.zones().keysNamed(dnsNameOf(name) ?? '')
  if (key === undefined) return null
  const opened = service.secrets.open(key.secret, 'tsig')
  if (opened === null) return null
  const stored = Buffer.from(opened, 'base64')
  const given = Buffer.from(secret, 'base64')
  return stored.length === given.length && timingSafeEqual(stored, given) ? key : null
}

/** In base64. */
export function newKeySecret({ service }: Access): string {
  for (;;) {
    const secret = Buffer.from(service.secrets.random(SECRET_BYTES)).toString('base64')
    // CSV output escapes a leading plus sign as a formula, so a script would read a wrong secret.
    if (!secret.startsWith('+')) return secret
  }
}
