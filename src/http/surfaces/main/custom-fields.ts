// GET /api/v1/custom-fields: the definitions, which whoever fills in a form needs, whatever their scope.
import { Type } from '@sinclair/typebox'
import { listOf } from '../../answer/schema-parts.js'
import { CustomField, entityType } from '../../resources/custom-fields.js'
import { defineRoute, type Route } from '../../route.js'

const listFields = defineRoute({
  method: 'GET',
  paths: ['/api/v1/custom-fields'],
  id: 'listFieldDefinitions',
  tag: 'Custom field definitions',
  summary: 'List the custom fields that are defined for addresses (the default) or networks',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({ entity_type: Type.Optional(entityType) }),
  answers: { 200: { description: 'Oldest first.', schema: listOf(CustomField.schema) } },
  handle: (call, { query: { entity_type: wanted = 'ip' } }) => {
    const all = call.view.reads.catalogue().customFields()
    const fields = all.filter(field => field.entityType === wanted)
    return { status: 200, body: JSON.stringify(fields.map(CustomField.toObject)) }
  },
})

export const customFieldRoutes: readonly Route[] = [listFields]
