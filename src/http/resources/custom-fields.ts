// The definition of a custom field, as /api and /api/v1 show it.
import { Type } from '@sinclair/typebox'
import {
  type CustomField as CustomFieldRow,
  FIELD_OPTIONS_MAX,
  fieldEntities,
  fieldTypes,
} from '../../ledger/index.js'
import {
  enumSchemaOf,
  ignoredRevision,
  NAME_CHARS_MAX,
  singleLineOptions,
} from '../answer/schema-parts.js'
import { view, timestampField as viewTime } from '../answer/view.js'

export const entityType = enumSchemaOf(fieldEntities, {
  description: 'The object type it applies to.',
})

export const fieldType = enumSchemaOf(fieldTypes, {
  description: 'date: YYYY-MM-DD; select: one of field_options.',
})

export const isRequired = Type.Boolean({
  description: 'Required in future writes that set or remove a custom field.',
})

export const fieldOptions = Type.Array(Type.String(singleLineOptions(1, NAME_CHARS_MAX)), {
  minItems: 1,
  maxItems: FIELD_OPTIONS_MAX,
  nullable: true,
  description: 'Unique options of a select field; null for other types.',
})

export const CustomField = view<CustomFieldRow>('CustomField', {
  id: [Type.Integer(), field => field.id],
  entity_type: [entityType, field => field.entityType],
  field_name: [Type.String(), field => field.fieldName],
  field_type: [fieldType, field => field.fieldType],
  is_required: [isRequired, field => field.isRequired],
  field_options: [fieldOptions, field => field.fieldOptions],
  created_at: viewTime(field => field.createdMs),
  updated_at: viewTime(field => field.updatedMs),
  revision: [ignoredRevision, ({ revision }) => revision],
})
