// Builds the list and detail endpoints of a NetBox object type (a "kind").

import { type TProperties, type TSchema, Type } from '@sinclair/typebox'
import type { Call } from '../../call.js'
import { isNotModified } from '../../request/request-headers.js'
import type { Answer, Method, Route } from '../../route.js'
import { commonFields, filtersOf, identifyingFields } from './common-fields.js'
import { contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { notFound } from './errors.js'
import { countField, type FieldTable, labelOf, optionsOf } from './fields.js'
import { answerList, presentObjects } from './lists/lists.js'
import {
  listQuerySchema,
  rawQueryReader,
  readFieldSelection,
  readListQuery,
  searchParamsOf,
  selectionSchema,
} from './lists/query.js'
import type { AnyKind, ShownKind } from './object-kind.js'
import { create, remove, requireObject, update, type WriteRequest } from './writes.js'

export type RouteHandler = (
  call: Call,
  input: { query: unknown; body: unknown },
) => Promise<Answer> | Answer

/** Schemas of a kind, for the OpenAPI document. */
type Schemas = {
  /** One object in a response. */
  readonly shown: TSchema
  readonly list: TSchema
  /** The request bodies for create and update. */
  readonly createBody: TSchema
  readonly updateBody: TSchema
  readonly filters: TProperties
}

const contentsSchema = Type.Object({
  with_contents: Type.Optional(Type.Boolean({ description: 'Also delete everything in it.' })),
})

export function objectRoutes(kind: AnyKind, example: object): readonly Route[] {
  const { path, noun, nouns } = kind
  const schemas = schemasOf(kind)
  const { create: createPermission = 'update', remove: removePermission = 'update' } =
    kind.permissions ?? {}
  const [listPath, itemPath] = [`/api/${path}/`, `/api/${path}/:id/`]
  const base = {
    tag: nouns,
    // Passes the raw query string on to the handler, which parses it with `searchParamsOf`.
    reader: rawQueryReader,
    // The schema of `brief`, `fields` and `omit`, which select the "part" of an object that is returned.
    query: selectionSchema,
    body: null,
    bodyOptional: false,
    permission: 'update' as const,
  }
  /** Follows NetBox's naming, such as `ipam_vrfs_list`. */
  const operationId = (action: string) => `${path.replaceAll(/\W/g, '_')}_${action}`
  const oneOrList = (schema: TSchema) => Type.Union([schema, Type.Array(schema)])
  const operation = (method: Method, id: string, summary: string) => ({
    ...base,
    method,
    id: operationId(id),
    summary,
  })
  const answers = {
    one: { 200: { description: `The ${noun}.`, schema: schemas.shown } },
    many: { 200: { description: `The ${nouns}.`, schema: Type.Array(schemas.shown) } },
    deleted: { 204: { description: 'Deleted.' } },
  }
  // `conditional` routes accept If-Match.
  const singleUpdate = { body: schemas.updateBody, answers: answers.one, conditional: true }
  const bulkUpdate = { body: Type.Array(schemas.updateBody), answers: answers.many }
  const deletion = {
    permission: removePermission,
    ...(kind.hasContents && { query: contentsSchema }),
  }
  return [
    {
      ...operation('GET', 'list', `List ${nouns}`),
      description:
        'Filters can be repeated. Text filters take `__ic`, `__isw`, `__iew`, `__ie`, `__empty` and the negations `__n`, `__nic` …; numbers and times take `__gt`, `__gte`, `__lt`, `__lte`.',
      paths: [listPath],
      permission: 'read',
      reads: 'in-handler',
      query: listQuerySchema(schemas.filters),
      answers: { 200: { description: 'A page.', schema: schemas.list } },
      handle: async (call, { query }) => {
        const listQuery = readListQuery(searchParamsOf(query))
        await call.awaitRead()
        return answerList(kind, listQuery, contextOf(call))
      },
    },
    {
      ...operation('GET', 'retrieve', `Read a ${noun}`),
      paths: [itemPath],
      permission: 'read',
      reads: 'in-handler',
      // Responds with an ETag.
      tagged: true,
      answers: answers.one,
      handle: (call, { query }) => retrieve(kind, call, query),
    },
    {
      ...operation('POST', 'create', `Create a ${noun}, or a list of them`),
      paths: [listPath],
      permission: createPermission,
      body: oneOrList(schemas.createBody),
      example,
      answers: {
        201: {
          description: 'An object or a list, like the request.',
          schema: oneOrList(schemas.shown),
        },
      },
      handle: writeHandler(kind, create, false),
    },
    ...(['PATCH', 'PUT'] as const).flatMap((method): Route[] => {
      const partial = method === 'PATCH' ? 'partial_' : ''
      const single = operation(method, `${partial}update`, `Change a ${noun}`)
      const bulk = operation(method, `bulk_${partial}update`, `Change several ${nouns}`)
      return [
        { ...single, paths: [itemPath], ...singleUpdate, handle: writeHandler(kind, update, true) },
        { ...bulk, paths: [listPath], ...bulkUpdate, handle: writeHandler(kind, update, false) },
      ]
    }),
    {
      ...operation('DELETE', 'destroy', `Delete a ${noun}`),
      paths: [itemPath],
      ...deletion,
      conditional: true,
      answers: answers.deleted,
      handle: writeHandler(kind, remove, true),
    },
    {
      ...operation('DELETE', 'bulk_destroy', `Delete several ${nouns}`),
      paths: [listPath],
      ...deletion,
      body: Type.Array(Type.Object({ id: Type.Integer() })),
      answers: answers.deleted,
      handle: writeHandler(kind, remove, false),
    },
    {
      ...operation('OPTIONS', 'options', `List field choices for ${nouns}`),
      paths: [listPath],
      permission: 'read',
      answers: {
        200: {
          description: 'Fields with choices.',
          schema: Type.Object({}, { additionalProperties: true }),
        },
      },
      handle: () => ({ status: 200, body: JSON.stringify(choicesOf(kind)) }),
    },
  ]
}

async function retrieve(kind: AnyKind, call: Call, query: unknown): Promise<Answer> {
  await call.awaitRead()
  const context = contextOf(call)
  await kind.prepareRead?.(context)
  const item = requireObject(kind, pathId(kind, call), context)
  const selection = readFieldSelection(searchParamsOf(query))
  const [shown] = await presentObjects(kind, [item], selection, context)
  const body = JSON.stringify(shown)
  const tag = entityTag(item.revision, body)
  const headers = ['ETag', `"${tag}"`]
  if (isNotModified(call, tag)) return { status: 304, body: null, headers }
  return { status: 200, body, headers }
}

function writeHandler(
  kind: AnyKind,
  write: (request: WriteRequest) => Promise<Answer>,
  hasPathId: boolean,
): RouteHandler {
  return async (call, { query, body }) =>
    write({ kind, call, query, body, id: hasPathId ? pathId(kind, call) : null })
}

/** @throws ApiError 404 */
export function pathId(kind: ShownKind, call: Call): number {
  const text = call.param('id')
  if (!/^[1-9]\d{0,14}$/.test(text)) throw notFound(kind.noun)
  return Number(text)
}

export function schemasOf(kind: ShownKind): Schemas {
  const { noun, fields, slicedCounts = {} } = kind
  const counts = Object.fromEntries(Object.keys(slicedCounts).map(name => [name, countField]))
  const table: FieldTable = { ...identifyingFields, ...fields, ...commonFields, ...counts }
  const entries = Object.entries(table)
  const objectSchema = Type.Object(
    Object.fromEntries(entries.map(([name, field]) => [name, Type.Optional(field.responseSchema)])),
    { title: kind.schemaName ?? noun, additionalProperties: false },
  )
  const requestFields = (isNew: boolean) =>
    Object.fromEntries(
      entries.flatMap(([name, field]) => {
        if (field.requestSchema === null) return []
        return [
          [
            name,
            isNew && field.isRequired ? field.requestSchema : Type.Optional(field.requestSchema),
          ],
        ]
      }),
    )
  const filters = Object.keys(filtersOf(kind)).map(name => [name, Type.Optional(Type.String())])
  return {
    shown: objectSchema,
    list: Type.Object(
      {
        count: Type.Integer({ nullable: true }),
        next: Type.String({ nullable: true }),
        previous: Type.String({ nullable: true }),
        results: Type.Array(objectSchema),
      },
      { additionalProperties: false },
    ),
    createBody: Type.Object(requestFields(true), { title: `New ${noun}` }),
    updateBody: Type.Object(
      { ...requestFields(false), id: Type.Optional(Type.Integer()) },
      { title: `Change of a ${noun}` },
    ),
    filters: Object.fromEntries(filters),
  }
}

/** The OPTIONS response, from which clients read the allowed values of each choice field. */
function choicesOf(kind: AnyKind) {
  const fields = Object.entries(kind.fields).flatMap(([name, field]) => {
    const values = optionsOf(field)
    if (values === undefined) return []
    const choices = values.map(value => ({ value, display_name: labelOf(value) }))
    return [[name, { type: 'field', choices }]]
  })
  return { name: `${kind.noun} List`, actions: { POST: Object.fromEntries(fields) } }
}
