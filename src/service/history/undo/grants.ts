// Takes back the grants that followed a reshaped network. No other change of a grant is undone.
import type { Level, TransactionStep } from '../../../ledger/index.js'
import type { NetChange } from './steps.js'

export function undoGrant({ id, before }: NetChange): TransactionStep {
  if (before === null) return { type: 'grant.delete', id }
  const numberOrNull = (field: string) => before[field] as number | null
  return {
    type: 'grant.create',
    userId: numberOrNull('user_id'),
    teamId: numberOrNull('team_id'),
    scope: { kind: 'cidr', id: Number(before.scope_id), cidr: String(before.scope_cidr) },
    level: before.level as Level,
    ownOnly: before.own_only === true,
    addressesMax: numberOrNull('addresses_max'),
    prefixLengthMin: numberOrNull('prefix_length_min'),
  }
}
