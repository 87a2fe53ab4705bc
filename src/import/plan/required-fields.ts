// Tells a row which required custom fields it lacks. Whether it is refused for that, the ledger says in the rehearsal.
import { type CustomFields, missingRequiredFields } from '../../ledger/index.js'
import { fieldRoleOf } from '../../lib/index.js'
import { uncoded } from '../clauses/clause.js'
import type { PlanningState } from './types.js'
import { type Verdict, withNote } from './verdict.js'

/** The verdict with its warning. @param old the fields of what the step changes */
export function withRequiredFields(
  { customFields: definitions }: PlanningState,
  verdict: Verdict,
  old: CustomFields = {},
): Verdict {
  const written = definitions.length === 0 ? null : fieldsWrittenBy(verdict)
  if (written === null) return verdict
  const { entity, set = {} } = written
  const remaining = Object.entries({ ...old, ...set }).filter(([, value]) => value !== null)
  const values = Object.fromEntries(remaining) as CustomFields
  const role = fieldRoleOf(entity, values)
  const missing = missingRequiredFields(definitions, role, values)
  if (missing.length === 0) return verdict
  const lack = `the required ${missing.length === 1 ? 'field' : 'fields'} ${missing.join(', ')}`
  return withNote(verdict, uncoded(`it is imported without ${lack}`))
}

export function fieldsWrittenBy({ step }: Verdict) {
  const command = step?.command
  switch (command?.type) {
    case 'subnet.create':
      return { entity: 'subnet', set: command.subnet.customFields } as const
    case 'subnet.update':
      return { entity: 'subnet', set: command.set.customFields } as const
    case 'allocation.create':
    case 'block.place':
      return command.isHold ? null : ({ entity: 'ip', set: command.facts?.customFields } as const)
    case 'allocation.update':
      return { entity: 'ip', set: command.set.customFields } as const
    case 'reservation.add':
      return command.details ? ({ entity: 'ip', set: command.details.customFields } as const) : null
    case 'range.create':
      return { entity: 'range', set: command.details.customFields } as const
    case 'range.update':
      return { entity: 'range', set: command.set.customFields } as const
    default:
      return null
  }
}
