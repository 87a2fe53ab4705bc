// Turns the OpenAPI document into TypeScript, with one field per line. openapi-typescript writes tens of thousands of
// lines for the same document, mostly the error answers of each operation.
import { execFileSync } from 'node:child_process'
import { createRequire } from 'node:module'

import { EXACT_SUFFIX, LARGE_COUNT } from '../../src/http/answer/large-counts.js'
import type { OpenApiDocument, OpenApiOperation } from '../../src/http/operations/openapi.js'
import { NEVER_SENT } from '../../src/http/operations/response-alternatives.js'
import { projectRoot } from '../support/processes.js'

type Schema = {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly [LARGE_COUNT]?: true
  readonly [NEVER_SENT]?: true
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly anyOf?: readonly Schema[]
  readonly items?: Schema
  readonly properties?: { readonly [name: string]: Schema }
  readonly required?: readonly string[]
  readonly additionalProperties?: Schema | boolean
  readonly patternProperties?: { readonly [pattern: string]: Schema }
}

/** Left out: NetBox's API, which has clients of its own, and the pages and probes. */
const TYPED_PATHS = /^\/(api\/|ipam\/|version$)/
/** Their counts were released as `number`. A wider type would break programs that compute with them. */
const COUNTS_AS_NUMBERS = [
  'NetworkInTree',
  'Pagination',
  'SearchResult',
  'Subnet',
  'SubnetDetail',
  'SubnetUtilization',
]

/** @returns the lines of src/client/types/schemas.ts and src/client/types/paths.ts */
export function generateTypes(document: OpenApiDocument): { schemas: string[]; paths: string[] } {
  const paths = Object.entries(document.paths)
    .filter(([path]) => TYPED_PATHS.test(path))
    .map(([path, operations]) => {
      const methods = Object.entries(operations).map(
        ([method, operation]) => `${method.toUpperCase()}: ${operationType(operation)}`,
      )
      return `'${path}': ${braced(methods)}`
    })
    .sort()
  // A Set's iterator also visits what is added meanwhile, so this finds the schemas that schemas refer to.
  const names = new Set([...paths.flatMap(referencesIn), ...formerSchemasOf(document)])
  const schemas: string[] = []
  for (const name of names) {
    const type = asReleased(name, typeOf(document.components.schemas[name] as Schema))
    for (const reference of referencesIn(type)) names.add(reference)
    schemas.push(`export type ${name} = ${type.replaceAll(/\bApi\./g, '')}`)
  }
  return {
    schemas: formatted(schemas.sort()),
    paths: formatted([
      "import type * as Api from './schemas.js'",
      `export type Paths = ${braced(paths)}`,
    ]),
  }
}

/** The line break after the opening brace makes the formatter keep each field on its own line. */
function braced(fields: readonly string[]): string {
  return `{\n${fields.join('\n')}\n}`
}

/** @returns the lines of a file with these declarations, in the project's format */
function formatted(declarations: readonly string[]): string[] {
  const biome = createRequire(import.meta.url).resolve('@biomejs/biome/bin/biome')
  const text = execFileSync(process.execPath, [biome, 'format', '--stdin-file-path=src/types.ts'], {
    cwd: projectRoot(),
    input: declarations.join('\n\n'),
    encoding: 'utf8',
  })
  return text.trimEnd().split('\n')
}

/** The schemas that no route uses any more. Programs may still use their types. */
function formerSchemasOf(document: OpenApiDocument): string[] {
  const used = new Set(JSON.stringify(document).match(/(?<=#\/components\/schemas\/)\w+/g))
  return Object.keys(document.components.schemas).filter(name => !used.has(name))
}

/** Keeps the released types where the document now says it otherwise. */
function asReleased(name: string, type: string): string {
  if (name === 'MemberChange') return `${type} | null`
  return COUNTS_AS_NUMBERS.includes(name) ? type.replaceAll(' | bigint', '') : type
}

function referencesIn(type: string): string[] {
  return type.match(/(?<=\bApi\.)\w+/g) ?? []
}

function operationType({ parameters, requestBody, responses }: OpenApiOperation): string {
  const parts: string[] = []
  const inPath = parameters.filter(parameter => parameter.in === 'path')
  if (inPath.length > 0)
    parts.push(`params: ${braced(inPath.map(({ name }) => `${name}: string | number`))}`)
  const inQuery = parameters.filter(parameter => parameter.in === 'query')
  if (inQuery.length > 0) {
    const required = inQuery.filter(parameter => parameter.required).map(({ name }) => name)
    const properties = Object.fromEntries(inQuery.map(({ name, schema }) => [name, schema]))
    parts.push(`query${required.length > 0 ? '' : '?'}: ${objectType({ properties, required })}`)
  }
  const body = requestBody?.content['application/json']?.schema as Schema | undefined
  if (body !== undefined) parts.push(`body${requestBody?.required ? '' : '?'}: ${typeOf(body)}`)
  else if (requestBody !== undefined) parts.push('file: Uint8Array', 'fileType?: string')
  const answers = Object.entries(responses)
    .filter(([status]) => status.startsWith('2'))
    .map(([, { content }]) => {
      if (content === undefined) return 'undefined'
      return typeOf((content['application/json']?.schema ?? {}) as Schema)
    })
  return braced([...parts, `answer: ${union(answers)}`])
}

function typeOf(schema: Schema): string {
  if (schema.$ref !== undefined) return `Api.${schema.$ref.split('/').at(-1)}`
  if (schema.const !== undefined) return JSON.stringify(schema.const)
  if (schema.enum !== undefined) return union(schema.enum.map(value => JSON.stringify(value)))
  if (schema.anyOf !== undefined) return union(schema.anyOf.map(typeOf))
  return union([schema.type ?? 'unknown'].flat().map(type => namedType(type, schema)))
}

function namedType(type: string, schema: Schema): string {
  if (type === 'object') return objectType(schema)
  if (type === 'array') return `ReadonlyArray<${typeOf(schema.items ?? {})}>`
  if (type === 'number' && schema[LARGE_COUNT]) return 'number | bigint'
  return type === 'integer' ? 'number' : type
}

function objectType(schema: Schema): string {
  // A field that is never sent would keep `'id' in answer` from narrowing a union.
  const properties = Object.entries(schema.properties ?? {}).filter(([, one]) => !one[NEVER_SENT])
  // The client drops these, as its counts are exact.
  const texts = properties.flatMap(([name, one]) => (one[LARGE_COUNT] ? name + EXACT_SUFFIX : []))
  const kept = properties.filter(([name]) => !texts.includes(name))
  const fields = kept.map(([name, property]) => {
    const key = /^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name)
    return schema.required?.includes(name)
      ? `readonly ${key}: ${typeOf(property)}`
      : `readonly ${key}?: ${typeOf(property)} | undefined`
  })
  if (fields.length > 0) return braced(fields)
  const values = [...Object.values(schema.patternProperties ?? {}), schema.additionalProperties]
  const types = values.filter(value => typeof value === 'object').map(typeOf)
  return `{ readonly [name: string]: ${union(types)} }`
}

function union(types: readonly string[]): string {
  return [...new Set(types)].join(' | ') || 'unknown'
}
