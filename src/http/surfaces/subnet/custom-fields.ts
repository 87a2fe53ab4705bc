// /api/custom-fields: definitions of fields that addresses and subnets may have.

import { type Static, Type } from '@sinclair/typebox'
import {
  type Command,
  type CustomField as CustomFieldRow,
  fieldEntities,
} from '../../../ledger/index.js'
import { omitUndefined } from '../../../lib/index.js'
import { expectResult } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import { answerWithEtag, conditionalGetAnswer } from '../../answer/etag-answers.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { CustomField, entityType } from '../../resources/custom-fields.js'
import { defineRoute, type Route } from '../../route.js'
import { idOf, messageAnswer } from './answers.js'
import * as schemas from './catalogue-schemas.js'
import { Message } from './schemas.js'

const tag = 'Custom fields'
const PATH = '/api/custom-fields'
const itemPaths: readonly [string] = [`${PATH}/:id`]

/** Fields of VLANs, VRFs and the like are shown on NetBox's API only. */
const isShown = ({ entityType }: CustomFieldRow) => fieldEntities.has(entityType)

const listCustomFields = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listCustomFields',
  tag,
  summary: 'List the custom fields that are defined',
  permission: 'read',
  reads: 'in-handler',
  query: Type.Object({ entity_type: Type.Optional(entityType) }),
  answers: {
    200: {
      description: 'All, or those of one entity type, oldest first.',
      schema: Type.Object(
        { data: Type.Array(CustomField.schema) },
        { title: 'CustomFields', additionalProperties: false },
      ),
    },
  },
  handle: async (call, { query }) => {
    const { entity_type: wantedType } = query
    await call.awaitRead()
    const fields = call.view.reads
      .catalogue()
      .customFields()
      .filter(isShown)
      .filter(({ entityType }) => wantedType === undefined || entityType === wantedType)
    return { status: 200, body: JSON.stringify({ data: fields.map(CustomField.toObject) }) }
  },
})

const createCustomField = defineRoute({
  method: 'POST',
  paths: [PATH],
  id: 'createCustomField',
  tag,
  summary: 'Define a custom field',
  description: 'Existing values stay as they are.',
  permission: 'update',
  body: schemas.NewCustomField,
  example: { entity_type: 'ip', field_name: 'department', field_type: 'text' },
  answers: { 201: { description: 'The field.', schema: CustomField.schema } },
  handle: async (call, { body }) => {
    const command = {
      type: 'custom-field.create',
      entityType: body.entity_type,
      fieldName: body.field_name,
      fieldType: body.field_type,
      isRequired: body.is_required ?? false,
      fieldOptions: body.field_options ?? null,
    } as const
    const submitted = await submit(call, command, body)
    const { field } = expectResult(submitted.result, 'custom-field')
    submitted.headers.push('Location', `${PATH}/${field.id}`)
    return answerWithEtag(submitted, field, CustomField.toObject(field), 201)
  },
})

const readCustomField = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'readCustomField',
  tag,
  summary: 'Read the definition of a custom field',
  permission: 'read',
  exampleId: '1',
  reads: 'in-handler',
  answers: { 200: { description: 'The field.', schema: CustomField.schema } },
  handle: async call => {
    const id = idOf(call, notFound)
    await call.awaitRead()
    const field = call.view.reads.catalogue().customField(id)
    if (field === null || !isShown(field)) throw notFound(String(id))
    return conditionalGetAnswer(call, field, CustomField.toObject(field))
  },
})

const updateCustomField = defineRoute({
  method: 'PUT',
  paths: itemPaths,
  id: 'updateCustomField',
  tag,
  summary: 'Change the definition of a custom field',
  description:
    'Omitted fields are unchanged. Only the type select has options. Existing values stay as they are.',
  permission: 'update',
  conditional: true,
  body: schemas.CustomFieldChange,
  example: { field_name: 'team' },
  answers: { 200: { description: 'The updated field.', schema: CustomField.schema } },
  handle: async (call, { body }) => {
    const [id, ifRevision] = [idOf(call, notFound), ifMatchRevision(call)]
    const command = { type: 'custom-field.update', id, ifRevision, set: fieldsToSet(body) } as const
    const submitted = await submit(call, command, body)
    const { field } = expectResult(submitted.result, 'custom-field')
    return answerWithEtag(submitted, field, CustomField.toObject(field))
  },
})

const deleteCustomField = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteCustomField',
  tag,
  summary: 'Delete the definition of a custom field',
  description: 'Existing values are kept.',
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 200: { description: 'Deleted.', schema: Message } },
  handle: async call => {
    const [id, ifRevision] = [idOf(call, notFound), ifMatchRevision(call)]
    const { headers } = await submit(call, { type: 'custom-field.delete', id, ifRevision }, null)
    const wording = { en: 'The custom field was deleted.', zh: '自定义字段删除成功' }
    return messageAnswer(call, wording, headers)
  },
})

function fieldsToSet(
  body: Static<typeof schemas.CustomFieldChange>,
): Command<'custom-field.update'>['set'] {
  const { field_name, field_type, is_required, field_options } = body
  return omitUndefined({
    fieldName: field_name,
    fieldType: field_type,
    isRequired: is_required,
    fieldOptions: field_options,
  })
}

function notFound(text: string): ApiError {
  return new ApiError(404, 'custom-field-not-found', `Custom field ${text} not found.`)
}

export const customFieldRoutes: readonly Route[] = [
  listCustomFields,
  createCustomField,
  readCustomField,
  updateCustomField,
  deleteCustomField,
]
