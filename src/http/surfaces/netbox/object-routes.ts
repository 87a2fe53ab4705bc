// The endpoints of one kind of object: its list, and each by its id.

import { type TProperties, type TSchema, Type } from '@sinclair/typebox'
import type { Call } from '../../call.js'
import { isNotModified } from '../../request/request-headers.js'
import type { Answer, Method, Route } from '../../route.js'
import { commonFields, filtersOf, identifyingFields } from './common.js'
import { contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { notFound } from './errors.js'
import { type FieldTable, labelOf } from './fields.js'
import { answerList, shownPart } from './lists.js'
import type { AnyKind } from './object-kind.js'
import { describedPart, describedQuery, reader, readList, readPart, searchOf } from './query.js'
import { create, remove, requireObject, update, type WriteRequest } from './writes.js'

export type Handle = (
  call: Call,
  input: { query: unknown; body: unknown },
) => Promise<Answer> | Answer

/** Schemas of a kind, for the OpenAPI document. */
type Schemas = {
  readonly shown: TSchema
  readonly list: TSchema
  /** The request bodies for create and update. */
  readonly taken: TSchema
  readonly changed: TSchema
  readonly filters: TProperties
}

export function objectRoutes(kind: AnyKind, example: object): readonly Route[] {
  const { path, noun, nouns } = kind
  const schemas = schemasOf(kind)
  const { create: mayCreate = 'update', remove: mayRemove = 'update' } = kind.permissions ?? {}
  const [all, one] = [`/api/${path}/`, `/api/${path}/:id/`]
  const base = {
    tag: nouns,
    reader,
    query: describedPart,
    body: null,
    bodyOptional: false,
    permission: 'update' as const,
  }
  /** NetBox's own names of operations: `ipam_vrfs_list`. */
  const named = (what: string) => `${path.replaceAll(/\W/g, '_')}_${what}`
  const oneOrList = (schema: TSchema) => Type.Union([schema, Type.Array(schema)])
  const operation = (method: Method, id: string, summary: string) => ({
    ...{ ...base, method, id: named(id), summary },
  })
  const answers = {
    one: { 200: { description: `The ${noun}.`, schema: schemas.shown } },
    many: { 200: { description: `The ${nouns}.`, schema: Type.Array(schemas.shown) } },
    gone: { 204: { description: 'Deleted.' } },
  }
  const change = { body: schemas.changed, answers: answers.one, conditional: true }
  const changes = { body: Type.Array(schemas.changed), answers: answers.many }
  return [
    {
      ...operation('GET', 'list', `List ${nouns}`),
      description:
        'Filters can be repeated. Text filters take `__ic`, `__isw`, `__iew`, `__ie`, `__empty` and the negations `__n`, `__nic` …; numbers and times take `__gt`, `__gte`, `__lt`, `__lte`.',
      paths: [all],
      permission: 'read',
      reads: true,
      query: describedQuery(schemas.filters),
      answers: { 200: { description: 'A page.', schema: schemas.list } },
      handle: async (call, { query }) => {
        const asked = readList(searchOf(query))
        await call.awaitRead()
        return answerList(kind, asked, contextOf(call))
      },
    },
    {
      ...operation('GET', 'retrieve', `Read a ${noun}`),
      paths: [one],
      permission: 'read',
      reads: true,
      tagged: true,
      answers: answers.one,
      handle: (call, { query }) => retrieve(kind, call, query),
    },
    {
      ...operation('POST', 'create', `Create a ${noun}, or a list of them`),
      paths: [all],
      permission: mayCreate,
      body: oneOrList(schemas.taken),
      example,
      answers: {
        201: {
          description: 'An object or a list, like the request.',
          schema: oneOrList(schemas.shown),
        },
      },
      handle: writing(kind, create, false),
    },
    ...(['PATCH', 'PUT'] as const).flatMap((method): Route[] => {
      const partial = method === 'PATCH' ? 'partial_' : ''
      const single = operation(method, `${partial}update`, `Change a ${noun}`)
      const bulk = operation(method, `bulk_${partial}update`, `Change several ${nouns}`)
      return [
        { ...single, paths: [one], ...change, handle: writing(kind, update, true) },
        { ...bulk, paths: [all], ...changes, handle: writing(kind, update, false) },
      ]
    }),
    {
      ...operation('DELETE', 'destroy', `Delete a ${noun}`),
      paths: [one],
      permission: mayRemove,
      conditional: true,
      answers: answers.gone,
      handle: writing(kind, remove, true),
    },
    {
      ...operation('DELETE', 'bulk_destroy', `Delete several ${nouns}`),
      paths: [all],
      permission: mayRemove,
      body: Type.Array(Type.Object({ id: Type.Integer() })),
      answers: answers.gone,
      handle: writing(kind, remove, false),
    },
    {
      ...operation('OPTIONS', 'options', `List field choices for ${nouns}`),
      paths: [all],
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
  const item = requireObject(kind, pathId(kind, call), context)
  const body = JSON.stringify(shownPart(kind, item, readPart(searchOf(query)), context))
  const tag = entityTag(item.revision, body)
  const headers = ['ETag', `"${tag}"`]
  if (isNotModified(call, tag)) return { status: 304, body: null, headers }
  return { status: 200, body, headers }
}

function writing(
  kind: AnyKind,
  write: (writing: WriteRequest) => Promise<Answer>,
  isOne: boolean,
): Handle {
  return async (call, { query, body }) =>
    write({ kind, call, query, body, id: isOne ? pathId(kind, call) : null })
}

/** @throws ApiError 404 */
export function pathId(kind: AnyKind, call: Call): number {
  const text = call.param('id')
  if (!/^[1-9]\d{0,14}$/.test(text)) throw notFound(kind.noun)
  return Number(text)
}

export function schemasOf(kind: AnyKind): Schemas {
  const { noun, fields } = kind
  const table: FieldTable = { ...identifyingFields, ...fields, ...commonFields }
  const entries = Object.entries(table)
  const shown = Type.Object(
    Object.fromEntries(entries.map(([name, field]) => [name, Type.Optional(field.shown)])),
    { title: noun, additionalProperties: false },
  )
  const taken = (isNew: boolean) =>
    Object.fromEntries(
      entries.flatMap(([name, field]) => {
        if (field.taken === null) return []
        return [[name, isNew && field.isRequired ? field.taken : Type.Optional(field.taken)]]
      }),
    )
  const filters = Object.keys(filtersOf(kind)).map(name => [name, Type.Optional(Type.String())])
  return {
    shown,
    list: Type.Object(
      {
        count: Type.Integer({ nullable: true }),
        next: Type.String({ nullable: true }),
        previous: Type.String({ nullable: true }),
        results: Type.Array(shown),
      },
      { additionalProperties: false },
    ),
    taken: Type.Object(taken(true), { title: `New ${noun}` }),
    changed: Type.Object(
      { ...taken(false), id: Type.Optional(Type.Integer()) },
      { title: `Change of a ${noun}` },
    ),
    filters: Object.fromEntries(filters),
  }
}

function choicesOf(kind: AnyKind) {
  const fields = Object.entries(kind.fields).flatMap(([name, { shown }]) => {
    const words: readonly string[] | undefined = shown.properties?.value?.enum
    if (words === undefined) return []
    const choices = words.map(value => ({ value, display_name: labelOf(value) }))
    return [[name, { type: 'field', choices }]]
  })
  return { name: `${kind.noun} List`, actions: { POST: Object.fromEntries(fields) } }
}
