// What one click does about a verdict, made of the ordinary commands.
import { randomUUID } from 'node:crypto'
import {
  type Address,
  formatAddress,
  formatCidr,
  isDhcpLease,
  type Network,
  type TransactionCommand,
  type TransactionStep,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import { ServiceRefused } from '../refusals.js'
import { type Finding, findingAt } from './findings.js'

export const sightingActions = ['adopt', 'ignore', 'accept', 'release'] as const
export type SightingAction = (typeof sightingActions)[number]

export type SightingRefusal =
  | {
      readonly code: 'verdict-differs'
      readonly action: SightingAction
      readonly ip: string
      readonly cidr: string
    }
  | { readonly code: 'finding-changed'; readonly ip: string }

type Target = {
  readonly network: Network
  readonly address: Address
  /** Those that the allocation or reservation may have; null = any. */
  readonly revisions: readonly number[] | null
  /** For `adopt`. */
  readonly hostname: string | null
}

const IGNORED_REASON = 'Seen in use, and ignored'

/** Those that fit. A run has no MAC of its own, and a lease is its client's. */
export function actionsFor({ verdict, sighting, allocation }: Finding): SightingAction[] {
  if (verdict === 'unknown') return ['adopt', 'ignore']
  if (allocation?.kind !== 'address' || isDhcpLease(allocation)) return []
  if (verdict === 'silent') return ['release']
  return verdict === 'other-mac' || (sighting?.mac && !allocation.details?.mac) ? ['accept'] : []
}

/** Call `read` first. @throws ServiceRefused */
export function commandOfAction(
  reads: Reads,
  action: SightingAction,
  { network, address, revisions, hostname }: Target,
): TransactionCommand {
  const ip = formatAddress(address.family, address.value)
  const finding = findingAt(reads, network, address)
  const subject = finding?.allocation ?? finding?.reservation
  if (!finding || !subject || !actionsFor(finding).includes(action))
    throw new ServiceRefused({ code: 'verdict-differs', action, ip, cidr: formatCidr(network) })
  const { id, revision: ifRevision } = subject
  if (revisions?.includes(ifRevision) === false)
    throw new ServiceRefused({ code: 'finding-changed', ip })
  const [networkId, mac] = [network.id, finding.sighting?.mac ?? null]
  switch (action) {
    case 'adopt': {
      const given = { hostname, description: null, tags: [], ttlMs: null }
      const facts = mac === null ? {} : { facts: { mac } }
      return inOrder({ type: 'allocation.create', networkId, place: { ip }, ...given, ...facts })
    }
    case 'ignore': {
      const kept = { uid: randomUUID(), reason: IGNORED_REASON, expiresMs: null }
      return inOrder(
        { type: 'reservation.drop', networkId, ip },
        { type: 'reservation.add', networkId, ip, ...kept, ...(mac ? { details: { mac } } : {}) },
      )
    }
    case 'accept': {
      const update = { type: 'allocation.update', id, ifRevision, set: { mac } } as const
      // The second clears the conflict that a replaced MAC leaves.
      return inOrder(update, { ...update, ifRevision: null })
    }
    case 'release':
      return inOrder({ type: 'allocation.release', id, ifRevision })
  }
}

function inOrder(...steps: TransactionStep[]): TransactionCommand {
  return { type: 'transaction', steps }
}
