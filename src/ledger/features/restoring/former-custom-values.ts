// Warns of a restored custom field value that its definition no longer allows, such as a removed option. Live objects
// keep such values too, so the restore is not refused. The step of an undo is validated by its own rule.
import { fieldRoleOf } from '../../../lib/index.js'
import { checkValue } from '../../core/catalogue/custom-values.js'
import { type FieldEntity, fieldEntityNamed } from '../../core/catalogue/entities.js'
import type { CommandContext } from '../../core/command-context.js'
import { oncePerCommand } from '../../core/read-budget.js'
import type { CustomFields } from '../../declarations/image.js'
import type { Subject } from './subjects.js'
import type { ReferenceCheck } from './taken-value.js'

export const customValues: ReferenceCheck = {
  read: stored => Object.keys(stored as CustomFields),
  check: (context, field, subject) => {
    if (subject.isRestored) warnOfValue(context, field, subject)
    return null
  },
}

function warnOfValue(context: CommandContext, field: string, subject: Subject): void {
  const values = subject.old.customFields as CustomFields
  const value = values[field]
  const entity = fieldRoleOf(definedEntityOf(context, subject), values)
  if (entity === null || value === undefined) return
  const definition = oncePerCommand(context, `definition ${entity} ${field}`, () =>
    context.catalogue.customFieldNamed(entity, field),
  )
  // The limits in the details are left out, because matching a pattern for thousands of hosts would take too long.
  const isAllowed =
    definition === null ||
    checkValue(context, field, value, { ...definition, details: null }) === null
  const code = 'custom-value-outdated'
  if (isAllowed || context.warnings?.some(one => one.code === code && one.field === field)) return
  context.warn({ code, field, value: String(value) })
}

function definedEntityOf(
  { numbers }: CommandContext,
  { entity, old }: Subject,
): FieldEntity | null {
  if (entity === 'allocation' || entity === 'reservation') return 'ip'
  if (entity === 'network') return 'subnet'
  if (entity === 'number-pool') return fieldEntityNamed(`${old.kind}-pool`)
  return fieldEntityNamed(
    entity === 'number' ? `${numbers.pool(Number(old.poolId))?.kind}` : entity,
  )
}
