// Refuses in the preview the addresses that an unsure scope may have leased, as the ledger will.
import type { PlannedRow } from '../../import/index.js'
import { formatCidr, rangesOverlap } from '../../ledger/index.js'
import { spanOf } from './granted-rows.js'
import type { ImportState } from './import-state.js'

const takingSteps: ReadonlySet<string> = new Set([
  'allocation.create',
  'block.place',
  'reservation.add',
])

export function* withoutUnsureRows(
  plan: Iterable<PlannedRow | null>,
  state: ImportState,
  nowMs: number,
): Generator<PlannedRow | null> {
  for (const row of plan) {
    const cidr = row && unsureNetworkOf(row, state, nowMs)
    const reason =
      cidr &&
      `a lease that a restore lost may have it, so wait a lease time or run ipam dhcp resume ${cidr}`
    yield row && reason ? { ...row, result: 'refused', reason, changes: [], step: null } : row
  }
}

function unsureNetworkOf(
  { step, value }: PlannedRow,
  state: ImportState,
  nowMs: number,
): string | null {
  const { reads } = state.view
  const command = step?.command
  if (
    !reads.cluster()?.lostLeases ||
    !command ||
    !takingSteps.has(command.type) ||
    !('vrf' in command)
  )
    return null
  const span = spanOf(value)
  const network =
    span && state.networkAt(String(command.vrf), { family: span.family, value: span.first })
  const isClosed =
    network && reads.plan.closedRanges(network.id, nowMs).some(range => rangesOverlap(range, span))
  return isClosed ? formatCidr(network) : null
}
