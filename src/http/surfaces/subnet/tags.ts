// /api/tags: the tag catalogue, which gives tags a colour and description. A tag can be used without being listed here.

import { Type } from '@sinclair/typebox'
import type { Tag } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import { answerWithEtag, conditionalGetAnswer } from '../../answer/etag-answers.js'
import { timestamp } from '../../answer/timestamps.js'
import type { Call } from '../../call.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { defineRoute, type Route } from '../../route.js'
import { idOf, messageAnswer } from './answers.js'
import * as schemas from './catalogue-schemas.js'
import { Message } from './schemas.js'

/** The OpenAPI tag that groups these routes. */
const tag = 'Tags'
const PATH = '/api/tags'
const itemPaths: readonly [string] = [`${PATH}/:id`]

const listTags = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listTags',
  tag,
  summary: 'List the tags of the catalogue',
  description: 'Tags in use that were never added to the catalogue are not listed.',
  permission: 'read',
  reads: true,
  answers: {
    200: {
      description: 'All of them, oldest first.',
      schema: Type.Object(
        { data: Type.Array(schemas.Tag) },
        { title: 'Tags', additionalProperties: false },
      ),
    },
  },
  handle: call => {
    const tags = call.view.reads.catalogue().tags()
    return { status: 200, body: JSON.stringify({ data: tags.map(present) }) }
  },
})

const createTag = defineRoute({
  method: 'POST',
  paths: [PATH],
  id: 'createTag',
  tag,
  summary: 'Add a tag to the catalogue',
  description: 'It may already be in use. Case-sensitive.',
  permission: 'update',
  body: schemas.NewTag,
  example: { name: 'production', color: '#2a7f3f' },
  answers: { 201: { description: 'The tag.', schema: schemas.Tag } },
  handle: async (call, { body }) => {
    const { name, color = null, description = null } = body
    const submitted = await submit(call, { type: 'tag.create', name, color, description }, body)
    const created = expectResult(submitted.result, 'tag').tag
    submitted.headers.push('Location', `${PATH}/${created.id}`)
    return answerWithEtag(submitted, created, present(created), 201)
  },
})

const readTag = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'readTag',
  tag,
  summary: 'Read a tag of the catalogue',
  permission: 'read',
  exampleId: '1',
  reads: 'in-handler',
  answers: { 200: { description: 'The tag.', schema: schemas.Tag } },
  handle: async call => {
    const id = idOf(call, notFound)
    await call.awaitRead()
    const found = call.view.reads.catalogue().tag(id)
    if (found === null) throw notFound(String(id))
    return conditionalGetAnswer(call, found, present(found))
  },
})

const updateTag = defineRoute({
  method: 'PUT',
  paths: itemPaths,
  id: 'updateTag',
  tag,
  summary: 'Change a tag of the catalogue',
  description:
    "Omitted fields are unchanged. A new name renames the catalogue's entry, not the tags in use.",
  permission: 'update',
  conditional: true,
  body: schemas.TagChange,
  example: { description: 'Serves customers' },
  answers: { 200: { description: 'The updated tag.', schema: schemas.Tag } },
  handle: async (call, { body: set }) => {
    const [id, ifRevision] = [idOf(call, notFound), ifMatchRevision(call)]
    const submitted = await submit(call, { type: 'tag.update', id, ifRevision, set }, set)
    const updated = expectResult(submitted.result, 'tag').tag
    return answerWithEtag(submitted, updated, present(updated))
  },
})

const deleteTag = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteTag',
  tag,
  summary: 'Delete a tag from the catalogue',
  description: 'Things that have the tag keep it.',
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 200: { description: 'Deleted.', schema: Message } },
  handle: async (call: Call) => {
    const [id, ifRevision] = [idOf(call, notFound), ifMatchRevision(call)]
    const { headers } = await submit(call, { type: 'tag.delete', id, ifRevision }, null)
    return messageAnswer(call, { en: 'The tag was deleted.', zh: '标签删除成功' }, headers)
  },
})

function present({ id, name, color, description, createdMs, updatedMs, revision }: Tag) {
  const times = { created_at: timestamp(createdMs), updated_at: timestamp(updatedMs) }
  return { id, name, color, description, ...times, revision }
}

function notFound(text: string): ApiError {
  return new ApiError(404, 'tag-not-found', `Tag ${text} not found.`)
}

export const tagRoutes: readonly Route[] = [listTags, createTag, readTag, updateTag, deleteTag]
