// Decides whether a row and an allocation describe the same host.
import {
  type Allocation,
  isImportedLease,
  isImportedScope,
  macsOf,
} from '../../../../ledger/index.js'
import { isSameName } from '../../comparison.js'

export type HostIdentity = {
  readonly hostname: string | null
  readonly mac: string | null
  /** The row is no host, but a DHCP scope of one address. */
  readonly isScope?: boolean
}

/**
 * `renamed`: the names differ, and no MAC address tells whether the host does too. `unknown`: one side has a name or a
 * MAC address, but the other has nothing to compare it with.
 */
export type Likeness = 'same' | 'other' | 'renamed' | 'unknown'

/** A host keeps its name when its network card is replaced. A DHCP client chooses its name, so only its MAC counts. */
export function likenessOf(stored: Allocation, { hostname, mac, isScope }: HostIdentity): Likeness {
  const storedMac = stored.details?.mac ?? null
  if (hostname === stored.hostname && mac === storedMac) return 'same'
  if (isScope !== undefined && isScope !== isImportedScope(stored)) return 'other'
  const haveMacs = mac !== null && storedMac !== null
  if (haveMacs && macsOf(stored).includes(mac)) return 'same'
  if (haveMacs && isImportedLease(stored)) return 'other'
  if (hostname === null || stored.hostname === null) return haveMacs ? 'other' : 'unknown'
  if (isSameName(hostname, stored.hostname)) return 'same'
  return haveMacs ? 'other' : 'renamed'
}

export function isAnotherHost(stored: Allocation, row: HostIdentity): boolean {
  const likeness = likenessOf(stored, row)
  return likeness === 'other' || likeness === 'renamed'
}

/** False if the allocation has no MAC address. */
export function isOtherDevice(stored: Allocation, mac: string): boolean {
  const macs = macsOf(stored)
  return macs.length > 0 && !macs.includes(mac)
}

/** The form in which names are looked up. */
export function nameKey(name: string): string {
  return name.trim().toLowerCase().replace(/\.$/, '')
}
