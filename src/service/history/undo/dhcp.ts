// Undoes changes of DHCP scopes, and says which changes of leases are not undone: history does not know a lease's expiry,
// and its client goes on using the address whatever is undone here.

import {
  cidrContains,
  type DhcpScope,
  dhcpOf,
  dhcpOfImage,
  type Image,
  isDhcpOn,
  parseCidr,
  type TransactionStep,
} from '../../../ledger/index.js'
import { bootToRestore, isFailure, scopeFrom, settingIn } from '../../../lib/index.js'
import type { Reads } from '../../../store/index.js'
import { changedFields, undoNetworkEdit } from './edits.js'
import type { NetChange, UndoStep } from './steps.js'

/** Why the change of an allocation cannot be undone; null if it can, or has nothing to do with DHCP. */
export function leaseObstacleOf(before: Image | null, after: Image | null): string | null {
  if (!before?.dhcp && !after?.dhcp) return null
  const ip = (after ?? before)?.ip
  if (!after?.dhcp) return `${ip} was made static; release it, and its client asks for a new lease`
  if (!before?.dhcp || changedFields(before, after).includes('holders'))
    return `${ip} was leased to a DHCP client, which still uses it`
  const isOver = after.status !== 'allocated' && after.held_until === null
  return isOver ? `the DHCP lease of ${ip} is over, and only its client can ask for it again` : null
}

/** @returns the undo steps of an edit of a network, or a phrase explaining why it cannot be undone */
export function undoScopeAndEdit(change: NetChange): readonly UndoStep[] | string {
  const { id: networkId, revision: ifRevision, before, after } = change
  const edits = undoNetworkEdit({ ...change, before: omitScope(before), after: omitScope(after) })
  if (typeof edits === 'string') return edits
  if (!changedFields(before, after).some(isOfScope))
    return edits.map(command => ({ command, frees: false }))
  const old = before && dhcpOfImage(before)
  const now = after && dhcpOfImage(after)
  // An added setting that the old scope lacked would stay as it is now, if it were left unsaid.
  // A scope that is created again would get the default of a new scope.
  const mayOmit = (key: keyof DhcpScope): boolean => now !== null && now[key] === undefined
  const scope = old && {
    ...scopeFrom(one => (mayOmit(one.key) ? old[one.key] : settingIn(old, one))),
    boot: bootToRestore(old.boot, now?.boot ?? null),
  }
  const target = { networkId, ifRevision }
  const step: TransactionStep =
    scope === null
      ? { type: 'dhcp.off', ...target }
      : { type: 'dhcp.set', ...target, scope, takeOver: false }
  // The scope goes first, as it keeps its ranges from being deleted. It changes the revision.
  const rest = edits.map(edit => ({ command: { ...edit, ifRevision: null }, frees: false }))
  return [{ command: step, frees: true }, ...rest]
}

/**
 * A served network cannot shrink, as its relay might end up outside. An undo only returns to a CIDR that was served,
 * so it switches the scope off for that one step, unless that would leave an inner network's clients behind.
 */
export function aroundShrinking(reads: Reads, step: TransactionStep): readonly TransactionStep[] {
  if (step.type !== 'network.resize') return [step]
  const { id: networkId, ifRevision } = step
  const [network, cidr] = [reads.network(networkId), parseCidr(step.cidr)]
  const scope = network && isDhcpOn(network) && dhcpOf(network)
  if (!scope || isFailure(cidr) || cidrContains(cidr, network)) return [step]
  const { inside } = reads.surroundings(network.vrfId, network, Number.POSITIVE_INFINITY)
  if (inside.some(inner => !cidrContains(cidr, inner))) return [step]
  const switched = (enabled: boolean) =>
    ({
      type: 'dhcp.set',
      networkId,
      ifRevision,
      scope: { ...scope, enabled },
      takeOver: false,
    }) as const
  return [switched(false), step, switched(true)]
}

function isOfScope(field: string): boolean {
  return field.startsWith('dhcp_')
}

function omitScope(image: Image | null): Image {
  return Object.fromEntries(Object.entries(image ?? {}).filter(([field]) => !isOfScope(field)))
}
