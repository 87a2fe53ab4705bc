// The OpenAPI 3.1 document, built from the same route tables and schemas that requests are validated against.
import { publicPathOf } from '../answer/public-path.js'
import { querySchemaOf } from '../endpoint.js'
import { type AnswerHeader, answerHeaders, type Header, requestHeaders } from '../header-table.js'
import type { HttpOptions } from '../options.js'
import type { AnswerNote, Example, MakeUuid, Route } from '../route.js'
import type { OpenApiTag, Surface } from '../surface.js'
import { warningsSchema } from '../warnings/warnings.js'
import { describeGroups } from './groups.js'
import {
  answerHeadersOf,
  errorHeadersOf,
  requestHeadersOf,
  supportsIfNoneMatch,
} from './header-rules.js'
import { type Json, type Schemas, schemaOrReference } from './published-schema.js'
import { declareUsualFields, successAlternatives } from './response-alternatives.js'

export type { Json }

export type OpenApiParameter = {
  name: string
  in: 'path' | 'query' | 'header'
  required: boolean
  description?: string
  schema: Json
  example?: string
}

export type OpenApiResponse = {
  /** An error is described once for each API; see `resolveResponse`. */
  $ref?: string
  description: string
  headers?: { [name: string]: Json }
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
  components: {
    schemas: Schemas
    headers: { [name: string]: Header }
    responses: { [name: string]: OpenApiResponse }
    securitySchemes: { [name: string]: Json }
  }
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
    components: { schemas: {}, headers: {}, responses: {}, securitySchemes: { bearer } },
  }
  const examples = new Examples(surfaces, uuid)
  const allRoutes = surfaces.flatMap(surface => surface.routes.map(route => ({ surface, route })))
  // Shorter paths first: collections, then their items, then actions on an item.
  allRoutes.sort((left, right) => depthOf(left.route) - depthOf(right.route))
  for (const { surface, route } of allRoutes) {
    const path = route.paths[0].replace(/:(\w+)/g, '{$1}')
    const operations = document.paths[path] ?? {}
    operations[route.method.toLowerCase()] = {
      ...operationOf(route, surface, document.components, examples),
      security: securityOf(route, surface, auth),
    }
    document.paths[path] = operations
  }
  return document
}

type Components = OpenApiDocument['components']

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
  components: Components,
  examples: Examples,
): Omit<OpenApiOperation, 'security'> {
  const { schemas } = components
  for (const schema of [...(route.formerSchemas ?? []), ...(route.eventSchemas ?? [])])
    schemaOrReference(schema, schemas)
  const responses: { [status: string]: OpenApiResponse } = {}
  for (const [status, note] of Object.entries(route.answers))
    responses[status] = {
      ...responseOf(note, schemas),
      ...(status.startsWith('2') ? linksOf(route) : {}),
    }
  const alternatives = successAlternatives(responses, schemas)
  if (surface.givesWarnings && route.method !== 'GET') addWarnings(alternatives, schemas)
  declareUsualFields(alternatives)
  if (supportsIfNoneMatch(route))
    responses['304'] = { description: 'Unchanged since the ETag in If-None-Match.' }
  for (const [status, response] of Object.entries(responses))
    response.headers = headerReferences(answerHeadersOf(route, surface, Number(status)), components)
  const error = errorReference(surface, components)
  for (const status of errorStatuses(route, surface)) responses[status] ??= error
  return {
    operationId: route.id,
    tags: [route.tag],
    summary: route.summary,
    ...(route.description === undefined ? {} : { description: route.description }),
    ...(route.scoped ? { 'x-scoped': true } : {}),
    parameters: parametersOf(route, surface, schemas, examples),
    ...requestBodyOf(route, schemas, examples),
    responses,
  }
}

function headerReferences(names: readonly AnswerHeader[], { headers }: Components): Schemas {
  for (const name of names) headers[name] = answerHeaders[name]
  return Object.fromEntries(names.map(name => [name, { $ref: `#/components/headers/${name}` }]))
}

function errorReference(surface: Surface, components: Components): OpenApiResponse {
  const name = `${surface.name}Failure`
  const description = 'An error.'
  const schema = schemaOrReference(surface.errorSchema, components.schemas)
  components.responses[name] ??= {
    description,
    headers: headerReferences(errorHeadersOf(surface), components),
    content: { 'application/json': { schema } },
  }
  return { $ref: `#/components/responses/${name}`, description }
}

/** The response itself, or the one that it refers to. */
export function resolveResponse(
  { components }: OpenApiDocument,
  response: OpenApiResponse,
): OpenApiResponse {
  return components.responses[response.$ref?.split('/').at(-1) ?? ''] ?? response
}

/** Any write may warn, so no view declares the field itself. */
function addWarnings(alternatives: readonly Json[], schemas: Schemas): void {
  for (const schema of alternatives) {
    const properties = schema.properties as Json | undefined
    if (properties !== undefined) properties.warnings ??= schemaOrReference(warningsSchema, schemas)
  }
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

function errorStatuses(route: Route, { statusOverrides, limits }: Surface): number[] {
  // The redirects of a sign-in can be refused; probes and documentation cannot.
  if (route.permission === 'open' && route.method === 'GET')
    return 303 in route.answers ? [400, 404, 500] : [500]
  const writeStatuses = route.method === 'GET' ? [] : [409, 413, 415, 422]
  const conditional = route.conditional === true ? [412] : []
  // Each surface has its own status for invalid input.
  const invalid = statusOverrides.invalid ?? 400
  const limited = limits === undefined || route.unlimited === true ? [] : [429]
  return [400, invalid, 401, 403, 404, ...writeStatuses, ...conditional, ...limited, 500, 503]
}

function parametersOf(
  route: Route,
  surface: Surface,
  schemas: Schemas,
  examples: Examples,
): OpenApiParameter[] {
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
  for (const name of requestHeadersOf(route, surface))
    parameters.push({ name, in: 'header', required: false, ...requestHeaders[name] })
  return parameters
}
