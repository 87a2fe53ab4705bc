// What DHCP clients were told. Part of the slow reference model that the ledger is compared with. The tests correct no
// clock, upgrade nothing, and use fewer MACs than an address can remember.
import type { Allocation, AllocationFacts, DhcpPromise, Network } from '../../src/ledger/index.js'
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
  const stored = details.promises ?? []
  const ofOthers = stored.filter(({ mac }) => mac !== details.mac)
  const all = details.dhcp ? (hasClient ? [ofLease, ...ofOthers] : []) : stored
  return all.filter(({ untilMs }) => untilMs > timeMs)
}

type Macs = Pick<AllocationFacts, 'mac' | 'otherMacs'> | null | undefined

export const allMacs = (of: Macs): string[] => [of?.mac ?? [], of?.otherMacs ?? []].flat()

/** What a hold has promised to the device that asks. */
export function promisedTo(now: Now, held: Allocation, asker: Macs): DhcpPromise[] {
  const [asking, had] = [allMacs(asker), allMacs(held.details)]
  const isBack = had.some(mac => asking.includes(mac))
  return promised(now, held).filter(
    ({ mac }) => asking.includes(mac) || (isBack && (held.details?.dhcp || had.includes(mac))),
  )
}

/** The latest promise to a MAC that the address does not have, if an edit brings a new one. */
export function displaced(
  now: Now,
  before: Allocation,
  after: Allocation,
): DhcpPromise | undefined {
  const macs = allMacs(after.details)
  const hasNew = macs.some(mac => !allMacs(before.details).includes(mac))
  return promised(now, before).find(({ mac }) => hasNew && !macs.includes(mac))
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

/** The cell's hold, if it is only for that device, or `force` ends it. */
export function yielding(
  now: Now,
  network: Network,
  { claim }: Cell,
  asker: Macs & { readonly force?: true | undefined },
): Allocation | null {
  const promises = claim === null || claim.status === 'allocated' ? [] : promised(now, claim)
  if (claim === null || promises.length === 0) return null
  if (promisedTo(now, claim, asker).length === promises.length) return claim
  return asker.force && plainHoldEndMs(network, claim) <= now.timeMs ? claim : null
}
