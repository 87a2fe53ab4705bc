// Creates, updates and deletes custom field definitions. Existing values are not revalidated.

import { because, isFailure } from '../../../lib/index.js'
import { checkValue } from '../../core/catalogue/custom-values.js'
import { changeDetails, withoutDetails } from '../../core/catalogue/detail-checks.js'
import { CustomField, definedEntities, type FieldType } from '../../core/catalogue/entities.js'
import { compilePattern } from '../../core/catalogue/pattern.js'
import { checkLine, checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { MODEL_VERSION } from '../../declarations/command-versions.js'
import { fieldEntities } from '../../declarations/names.js'
import { imageOf } from '../../declarations/record.js'
import { CUSTOM_FIELDS_MAX, FIELD_OPTIONS_MAX } from './commands.js'

/** In code points. */
const NAME_CHARACTERS_MAX = 100
const OPTION_CHARACTERS_MAX = 100
const TYPES: readonly FieldType[] = ['text', 'number', 'date', 'boolean', 'select']

export function createCustomField(
  context: CommandContext,
  command: Command<'custom-field.create'>,
): Decision {
  const { catalogue, timeMs, revision } = context
  const { type: _, details: detailChanges, ...definition } = command
  const merged = changeDetails(context, null, detailChanges)
  if (isFailure(merged)) return merged
  const times = { createdMs: timeMs, updatedMs: timeMs }
  const field = { id: 0, ...definition, ...times, revision, details: merged.details }
  const refused = checkField(context, field)
  if (refused !== null) return refused
  if (catalogue.customFieldCount >= CUSTOM_FIELDS_MAX)
    return refuse({ code: 'too-many-custom-fields', max: CUSTOM_FIELDS_MAX })
  const created = { ...field, id: context.rows.nextId('custom-field') }
  catalogue.saveCustomField(created)
  context.record(
    'custom-field.created',
    'custom-field',
    created.id,
    null,
    imageOf(CustomField, created),
  )
  return answer({ type: 'custom-field', field: created })
}

export function updateCustomField(
  context: CommandContext,
  command: Command<'custom-field.update'>,
): Decision {
  const { catalogue, timeMs, revision } = context
  const { id, set } = command
  const old = catalogue.customField(id)
  if (old === null) return refuse({ code: 'custom-field-not-found', id })
  const fieldOptions = (set.fieldType ?? old.fieldType) === 'select' ? old.fieldOptions : null
  const merged = changeDetails(context, old.details, set)
  if (isFailure(merged)) return merged
  const { details } = merged
  const updates = { ...withoutDetails(set), updatedMs: timeMs, revision, details }
  const field = { ...old, fieldOptions, ...updates }
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkField(context, field)
  if (refused !== null) return refused
  if (changesNothing(context, old, field)) return answer({ type: 'custom-field', field: old })
  catalogue.saveCustomField(field)
  const images = [imageOf(CustomField, old), imageOf(CustomField, field)] as const
  context.record('custom-field.updated', 'custom-field', id, ...images)
  return answer({ type: 'custom-field', field })
}

export function deleteCustomField(
  context: CommandContext,
  { id, ifRevision }: Command<'custom-field.delete'>,
): Decision {
  const old = context.catalogue.customField(id)
  if (old === null) return refuse({ code: 'custom-field-not-found', id })
  const refused = checkRevision(ifRevision, old.revision)
  if (refused !== null) return refused
  context.catalogue.deleteCustomField(old)
  context.record('custom-field.deleted', 'custom-field', id, imageOf(CustomField, old), null)
  return done()
}

function checkField(context: CommandContext, field: CustomField): Refused | null {
  const { id, entityType, fieldName, fieldType } = field
  const isCurrent = context.version >= MODEL_VERSION
  const entities = isCurrent ? definedEntities : fieldEntities
  if (!entities.has(entityType))
    return invalid(
      'entity_type',
      entityType,
      because('one-of', { choices: entities.names.join(', ') }),
    )
  if (!TYPES.includes(fieldType))
    return invalid('field_type', fieldType, because('one-of', { choices: TYPES.join(', ') }))
  const refused =
    checkLine('field_name', fieldName, NAME_CHARACTERS_MAX) ??
    checkOptions(field) ??
    (isCurrent ? checkSettings(context, field) : null)
  if (refused !== null) return refused
  const existing = context.catalogue.customFieldNamed(entityType, fieldName)
  return existing === null || existing.id === id
    ? null
    : refuse({ code: 'custom-field-exists', entityType, fieldName, id: existing.id })
}

/** Checks the limits and the default value, which are kept in the details. */
function checkSettings(context: CommandContext, field: CustomField): Refused | null {
  const settings = field.details?.customFields ?? {}
  const { validation_minimum: least, validation_maximum: most, validation_regex: regex } = settings
  if (least !== undefined && most !== undefined && most < least)
    return invalid('validation_maximum', most, `must not be below the minimum, ${least}`)
  if (regex !== undefined && compilePattern(String(regex)) === null) {
    const reason =
      'must be a short regular expression without look-arounds, back references or flags, and with no escaped letters but d, w, s, D, W, S, t, n and r'
    return invalid('validation_regex', regex, reason)
  }
  const { default: value } = settings
  return value === undefined ? null : checkValue(context, 'default', value, field)
}

function checkOptions({ fieldType, fieldOptions }: CustomField): Refused | null {
  if (fieldType !== 'select')
    return fieldOptions === null
      ? null
      : invalid('field_options', fieldOptions.length, because('options-unwanted'))
  if (fieldOptions === null || fieldOptions.length === 0)
    return invalid('field_options', 'null', because('options-missing'))
  if (fieldOptions.length > FIELD_OPTIONS_MAX)
    return invalid(
      'field_options',
      fieldOptions.length,
      because('count-max', { max: FIELD_OPTIONS_MAX }),
    )
  const duplicate = fieldOptions.find((option, n) => fieldOptions.indexOf(option) < n)
  if (duplicate !== undefined)
    return invalid('field_options', duplicate, because('options-repeated'))
  for (const option of fieldOptions) {
    const refused = checkLine('field_options', option, OPTION_CHARACTERS_MAX)
    if (refused !== null) return refused
  }
  return null
}
