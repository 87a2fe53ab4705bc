// What DHCP clients were told. Part of the slow reference model that the ledger is compared with. The tests correct no
// clock, upgrade nothing, and use fewer MACs than an address can remember.
import type { Allocation, DhcpPromise, Network, Warning } from '../../src/ledger/index.js'
import type { Now } from './model-refused.js'
import type { Cell } from './model-space.js'

const HOUR_MS = 3_600_000

export const keptMsOf = (seconds: number) => seconds * 1000 + seconds * 20 + 10_000

/** Those that have not run out, the latest first. */
export function promised({ timeMs }: Now, claim: Allocation): DhcpPromise[] {
  const { details, status, heldUntilMs, expiresMs } = claim
  if (details === null || (status !== 'allocated' && heldUntilMs === null)) return []
  const hasClient = details.mac !== null && !/found the address/.test(details.releaseReason ?? '')
  const ofLease = { mac: details.mac ?? '', untilMs: Number(heldUntilMs ?? expiresMs) }
  const all = details.dhcp ? (hasClient ? [ofLease] : []) : (details.promises ?? [])
  return all.filter(({ untilMs }) => untilMs > timeMs)
}

export function promising(now: Now, claim: Allocation, all: readonly DhcpPromise[]): Allocation {
  const promises = all.toSorted((a, b) => b.untilMs - a.untilMs)
  const details = claim.details && { ...claim.details, promises, promisesAtMs: now.timeMs }
  return { ...claim, details }
}

/** When the hold would end if no client had been told anything. */
export function plainHoldEndMs({ holdHours }: Network, held: Allocation): number {
  if (holdHours === 0 || held.details?.dhcp) return 0
  return Math.min(Number(held.releasedMs) + holdHours * HOUR_MS, Number(held.heldUntilMs))
}

/** The cell's hold, if it is only for that MAC, or `force` ends it. */
export function yielding(
  now: Now,
  network: Network,
  { claim }: Cell,
  asker: { readonly mac?: string | null | undefined; readonly force?: true | undefined },
): Allocation | null {
  const promises = claim === null || claim.status === 'allocated' ? [] : promised(now, claim)
  if (claim === null || promises.length === 0) return null
  if (promises.every(({ mac }) => mac === asker.mac)) return claim
  return asker.force && plainHoldEndMs(network, claim) <= now.timeMs ? claim : null
}

export function warningOf(
  code: 'held-for-client' | 'address-handed-over',
  ip: string,
  { mac, untilMs }: DhcpPromise,
): Warning {
  return { code, ip, mac, until: new Date(untilMs).toISOString() }
}
