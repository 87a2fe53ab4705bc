// The OpenAPI 3.1 document, built from the same route tables and schemas that requests are validated against.
import type { TSchema } from '@sinclair/typebox'
import { publicPathOf } from '../answer/public-path.js'
import { querySchemaOf } from '../endpoint.js'
import type { HttpOptions } from '../options.js'
import { ERROR_CLAUSE, FILTERS_KEYWORD } from '../request/validation.js'
import type { AnswerNote, Example, MakeUuid, Route } from '../route.js'
import type { OpenApiTag, Surface } from '../surface.js'
import { warningsSchema } from '../warnings/warnings.js'
import { describeGroups } from './groups.js'

export type Json = { [key: string]: unknown }

export type OpenApiParameter = {
  name: string
  in: 'path' | 'query' | 'header'
  required: boolean
  description?: string
  schema: Json
  example?: string
}

export type OpenApiResponse = {
  description: string
  content?: { [type: string]: Json }
  links?: { [name: string]: { operationId: string; parameters: { [name: string]: string } } }
}

export type OpenApiOperation = {
  operationId: string
  tags: string[]
  summary: string
  description?: string
  parameters: OpenApiParameter[]
  requestBody?: { required: boolean; content: { [type: string]: Json } }
  responses: { [status: string]: OpenApiResponse }
  /** One of these is enough; `{}` = no token needed. */
  security: { [scheme: string]: string[] }[]
  /** Members and narrowed tokens may call it, within their scope. */
  'x-scoped'?: true
}

export type OpenApiDocument = {
  openapi: string
  info: Json
  servers: { url: string }[]
  tags: OpenApiTag[]
  paths: { [path: string]: { [method: string]: OpenApiOperation } }
  components: { schemas: { [name: string]: Json }; securitySchemes: { [name: string]: Json } }
}

const bearer = {
  type: 'http',
  scheme: 'bearer',
  bearerFormat: 'JWT',
  description:
    'An access token from POST /api/auth/login, or a permanent token (`ipam_…`) from POST /api/auth/permanent-tokens. Each operation lists the permissions the user needs (GET /api/users/{id}/permissions). Members and narrowed tokens may call only the operations marked `x-scoped`, where grants stand in for permissions and what lies outside their scope is not found.',
}

/** The document's introduction; `description` is Markdown. */
export type DocumentInfo = {
  readonly title: string
  readonly version: string
  readonly description: string
  /** Names of the endpoint groups, in reading order. */
  readonly groups: readonly string[]
}

/** @param uuid makes the entity UUIDs in examples, which differ between clusters */
export function openApiDocument(
  surfaces: readonly Surface[],
  { title, version, description, groups }: DocumentInfo,
  { auth, publicUrl }: Pick<HttpOptions, 'auth' | 'publicUrl'>,
  uuid: MakeUuid,
): OpenApiDocument {
  const document: OpenApiDocument = {
    openapi: '3.1.0',
    info: {
      title,
      version,
      description,
      license: { name: 'Apache-2.0', identifier: 'Apache-2.0' },
    },
    servers: [{ url: publicPathOf(publicUrl) || '/' }],
    tags: describeGroups(surfaces, groups),
    paths: {},
    components: { schemas: {}, securitySchemes: { bearer } },
  }
  const schemas = document.components.schemas
  const examples = new Examples(surfaces, uuid)
  const allRoutes = surfaces.flatMap(surface => surface.routes.map(route => ({ surface, route })))
  // Shorter paths first: collections, then their items, then actions on an item.
  allRoutes.sort((left, right) => depthOf(left.route) - depthOf(right.route))
  for (const { surface, route } of allRoutes) {
    const path = route.paths[0].replace(/:(\w+)/g, '{$1}')
    const operations = document.paths[path] ?? {}
    operations[route.method.toLowerCase()] = {
      ...operationOf(route, surface, schemas, examples),
      security: securityOf(route, surface, auth),
    }
    document.paths[path] = operations
  }
  return document
}

type Schemas = { [name: string]: Json }

function depthOf({ paths: [path] }: Route): number {
  return path.split('/').length
}

class Examples {
  /** Example ids, keyed by the path up to and including the parameter. */
  readonly #ids = new Map<string, Example<string>>()

  constructor(
    surfaces: readonly Surface[],
    readonly uuid: MakeUuid,
  ) {
    for (const { paths, exampleId } of surfaces.flatMap(({ routes }) => routes))
      if (exampleId !== undefined) this.#ids.set(paths[0].replace(/(\/[^:/]*)*$/, ''), exampleId)
  }

  /** @returns `{ example }`, or `{}` if there is none */
  of(example: Example<unknown> | undefined): { example?: unknown } {
    if (example === undefined) return {}
    return { example: typeof example === 'function' ? example(this.uuid) : example }
  }

  /** @param end where the parameter ends in the path */
  ofParameter(path: string, end: number): { example?: string } {
    return this.of(this.#ids.get(path.slice(0, end))) as { example?: string }
  }
}

function securityOf(route: Route, surface: Surface, auth: HttpOptions['auth']) {
  if (route.permission === 'open') return []
  const bearerRequirement = [{ bearer: [`ipam:${route.permission}`] }]
  return auth === 'required' || surface.signIn === 'always' || route.signedIn
    ? bearerRequirement
    : [...bearerRequirement, {}]
}

function operationOf(
  route: Route,
  surface: Surface,
  schemas: Schemas,
  examples: Examples,
): Omit<OpenApiOperation, 'security'> {
  const responses: { [status: string]: OpenApiResponse } = {}
  for (const [status, note] of Object.entries(route.answers))
    responses[status] = {
      ...responseOf(note, schemas),
      ...(status.startsWith('2') ? linksOf(route) : {}),
    }
  if (surface.givesWarnings && route.method !== 'GET') addWarnings(responses, schemas)
  const error = {
    description: 'An error.',
    content: { 'application/json': { schema: schemaOrReference(surface.errorSchema, schemas) } },
  }
  for (const status of errorStatuses(route, surface)) responses[status] ??= error
  if (supportsIfNoneMatch(route))
    responses['304'] = { description: 'Unchanged since the ETag in If-None-Match.' }
  return {
    operationId: route.id,
    tags: [route.tag],
    summary: route.summary,
    ...(route.description === undefined ? {} : { description: route.description }),
    ...(route.scoped ? { 'x-scoped': true } : {}),
    parameters: parametersOf(route, schemas, examples),
    ...requestBodyOf(route, schemas, examples),
    responses,
  }
}

/** Any write may warn, so no view declares the field itself. */
function addWarnings(responses: { [status: string]: OpenApiResponse }, schemas: Schemas): void {
  const addTo = (given: Json | undefined): void => {
    const schema = given?.$ref ? schemas[String(given.$ref).split('/').at(-1) ?? ''] : given
    for (const choice of (schema?.anyOf ?? schema?.oneOf ?? []) as Json[]) addTo(choice)
    const properties = schema?.properties as Json | undefined
    if (properties !== undefined) properties.warnings ??= schemaOrReference(warningsSchema, schemas)
  }
  for (const [status, { content }] of Object.entries(responses))
    if (status.startsWith('2')) addTo(content?.['application/json']?.schema as Json | undefined)
}

function requestBodyOf(route: Route, schemas: Schemas, examples: Examples) {
  const example = examples.of(route.example)
  if (route.file === true) {
    const content = {
      'text/csv': { schema: { type: 'string' }, ...example },
      'application/octet-stream': { schema: { type: 'string', format: 'binary' } },
    }
    return { requestBody: { required: true, content } }
  }
  if (route.body === null) return {}
  const content = {
    'application/json': { schema: schemaOrReference(route.body, schemas), ...example },
  }
  return { requestBody: { required: !route.bodyOptional, content } }
}

function linksOf({ links }: Route): Pick<OpenApiResponse, 'links'> {
  if (links === undefined) return {}
  const entries = Object.entries(links).map(([operationId, parameters]) => [
    operationId,
    { operationId, parameters },
  ])
  return { links: Object.fromEntries(entries) }
}

function responseOf(note: AnswerNote, schemas: Schemas): OpenApiResponse {
  const { description, schema, type, files = [] } = note
  const content: { [type: string]: Json } = {}
  if (schema !== undefined)
    content['application/json'] = { schema: schemaOrReference(schema, schemas) }
  if (type !== undefined) content[type] = { schema: { type: 'string' } }
  for (const file of files) content[file] = { schema: { type: 'string', format: 'binary' } }
  return Object.keys(content).length === 0 ? { description } : { description, content }
}

/** True for a GET of a single entity with an ETag. */
function supportsIfNoneMatch(route: Route): boolean {
  if (route.method !== 'GET' || route.reads !== true) return false
  // A route can override the default with `tagged` (as in ETag).
  return route.tagged ?? route.paths[0].endsWith('/:id')
}

function errorStatuses(route: Route, { statusOverrides, limits }: Surface): number[] {
  // The redirects of a sign-in can be refused; probes and documentation cannot.
  if (route.permission === 'open' && route.body === null)
    return 303 in route.answers ? [400, 404, 500] : [500]
  const writeStatuses = route.method === 'GET' ? [] : [409, 413, 415, 422]
  const conditional = route.conditional === true ? [412] : []
  // Each surface has its own status for invalid input.
  const invalid = statusOverrides.invalid ?? 400
  const limited = limits === undefined || route.unlimited === true ? [] : [429]
  return [400, invalid, 401, 403, 404, ...writeStatuses, ...conditional, ...limited, 500, 503]
}

function parametersOf(route: Route, schemas: Schemas, examples: Examples): OpenApiParameter[] {
  const parameters: OpenApiParameter[] = []
  const [path] = route.paths
  for (const { 0: text, 1: name = '', index } of path.matchAll(/:(\w+)/g)) {
    const example = examples.ofParameter(path, index + text.length)
    parameters.push({ name, in: 'path', required: true, schema: { type: 'string' }, ...example })
  }
  const query = querySchemaOf(route)
  for (const [name, schema] of Object.entries(query?.properties ?? {})) {
    const required = (query?.required as string[] | undefined)?.includes(name) ?? false
    parameters.push({ name, in: 'query', required, schema: schemaOrReference(schema, schemas) })
  }
  const header = (name: string, description: string, schema: Json = { type: 'string' }) =>
    parameters.push({ name, in: 'header', required: false, description, schema })
  if (route.permission === 'open') return parameters
  header('Request-Timeout', 'Seconds to wait for an outcome; default 10.', {
    type: 'number',
    minimum: 0.1,
    maximum: 300,
  })
  if (route.method !== 'GET')
    header('Idempotency-Key', 'Makes a retry safe: the same key gets the same answer.', {
      type: 'string',
      minLength: 1,
      maxLength: 255,
    })
  if (route.conditional) header('If-Match', 'Only if the entity still has this ETag.')
  if (supportsIfNoneMatch(route))
    header('If-None-Match', 'Only if the entity no longer has this ETag.')
  return parameters
}

/** A schema as JSON Schema 2020-12: `nullable` becomes a type, titled schemas become components. */
function schemaOrReference(schema: TSchema, schemas: Schemas): Json {
  const title = schema.title
  if (title === undefined) return toJsonSchema(schema, schemas)
  if (!(title in schemas)) {
    // The placeholder stops the recursion if the schema refers to itself.
    schemas[title] = {}
    schemas[title] = toJsonSchema(schema, schemas)
  }
  return { $ref: `#/components/schemas/${title}` }
}

function toJsonSchema(schema: TSchema, schemas: Schemas): Json {
  const json: Json = {}
  for (const [key, value] of Object.entries(schema)) {
    // These keywords are not standard JSON Schema.
    if (key === 'nullable' || key === ERROR_CLAUSE || key === FILTERS_KEYWORD) continue
    if (key === 'properties')
      json[key] = Object.fromEntries(
        Object.entries(value as { [name: string]: TSchema }).map(([name, property]) => [
          name,
          schemaOrReference(property, schemas),
        ]),
      )
    else if (
      key === 'items' ||
      key === 'propertyNames' ||
      (key === 'additionalProperties' && typeof value === 'object')
    )
      json[key] = schemaOrReference(value as TSchema, schemas)
    else if (key === 'anyOf')
      json[key] = (value as TSchema[]).map(choice => schemaOrReference(choice, schemas))
    else json[key] = value
  }
  if (schema.nullable === true) {
    json.type = [schema.type, 'null']
    if (Array.isArray(json.enum)) json.enum = [...json.enum, null]
  }
  return json
}
