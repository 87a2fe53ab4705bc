// Refuses in the preview what lies outside the caller's grants, instead of promising it. The ledger still checks
// each step, with the grant's limits.
import { NOT_GRANTED, type PlannedRow } from '../../import/index.js'
import {
  networkRange,
  parseAddress,
  parseCidr,
  type Rights,
  type Span,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { View } from '../view.js'

export function* grantedRows(
  plan: Iterable<PlannedRow | null>,
  rights: Rights,
  view: View,
): Generator<PlannedRow | null> {
  for (const row of plan)
    yield row === null || isGranted(row, rights, view)
      ? row
      : { ...row, result: 'refused', reason: NOT_GRANTED, changes: [], step: null }
}

function isGranted({ step, value }: PlannedRow, rights: Rights, { reads }: View): boolean {
  if (step === null) return true
  const { command } = step
  if (/^(tag|custom-field|region|vrf|number-pool|zone)\./.test(command.type)) return false
  if (command.type === 'record.create') {
    const zone = reads.zones().byName(command.zone)
    return zone !== null && rights.allows('manage', { zoneId: zone.id })
  }
  // The others change something that the caller sees.
  if (!('vrf' in command) || typeof command.vrf !== 'string') return true
  const [vrf, span] = [reads.vrfNamed(command.vrf), spanOf(value)]
  if (vrf === null || span === null) return vrf !== null
  const isContent = command.type !== 'subnet.create' && command.type !== 'range.create'
  return rights.allows(isContent ? 'allocate' : 'manage', { vrfId: vrf.id, span })
}

/** @param text a CIDR, an address, or `first-last` */
export function spanOf(text: string): Span | null {
  if (text.includes('/')) {
    const cidr = parseCidr(text)
    return isFailure(cidr) ? null : { family: cidr.family, ...networkRange(cidr) }
  }
  const [first = null, last = first] = text.split('-').map(part => parseAddress(part))
  if (first === null || last === null) return null
  return { family: first.family, first: first.value, last: last.value }
}
