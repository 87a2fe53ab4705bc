// Validates values against TypeBox schemas with Ajv, producing messages that name the field and value.

import type { TSchema } from '@sinclair/typebox'
import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv'
import { asReason, because, becauseIt, type Reason, type Why } from '../../lib/index.js'
import {
  ApiError,
  type Clauses,
  invalidSecret,
  invalidValueError,
  quoted,
} from '../answer/api-error.js'

/** Custom schema keyword: what to report if a pattern or range fails, as a `Why` like 'it must be a host name'. */
export const ERROR_CLAUSE = 'says'
/** Custom schema keyword: the fields are filters, so an empty string counts as absent. */
export const FILTERS_KEYWORD = 'filters'

const MISSING = becauseIt('missing')
const UNKNOWN = becauseIt('unknown-field')

// TypeBox produces valid schemas, and checking them against the meta-schema would delay a node's first request.
const ajv = new Ajv({
  verbose: true,
  strict: true,
  allowUnionTypes: false,
  meta: false,
  validateSchema: false,
  // The optimizer only shortens the generated code, and delays each route's first request.
  code: { optimize: false },
})
ajv.addVocabulary([ERROR_CLAUSE, FILTERS_KEYWORD])

/** Keyed by the schema's JSON: many routes have equal schemas, and Ajv would compile each of them. */
const validators = new Map<string, ValidateFunction>()

function validatorOf(schema: TSchema): ValidateFunction {
  const json = JSON.stringify(schema)
  const validate = validators.get(json) ?? ajv.compile(schema)
  validators.set(json, validate)
  return validate
}

/** @throws ApiError 400 */
export type Check = (value: unknown) => void

/** Returns a validator, compiled on first use. @param rootName what errors call the value, e.g. 'body' */
export function compileCheck(schema: TSchema, rootName: string): Check {
  let validate: ValidateFunction | null = null
  return value => {
    validate ??= validatorOf(schema)
    if (validate(value)) return
    const errors = validate.errors ?? []
    // For anyOf, only the last error is helpful.
    const error = errors.at(-1)?.keyword === 'anyOf' ? errors.at(-1) : errors[0]
    if (error === undefined) throw invalidValueError(rootName, value, 'it is not valid')
    throw toApiError(error, rootName).withClauses(() => clausesOf(schema, value))
  }
}

/** Says what is wrong with each invalid field, such as 'it is missing'. Errors that span fields are omitted. */
function clausesOf(schema: TSchema, value: unknown): Clauses {
  const { properties = {}, required = [], additionalProperties } = schema
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return {}
  const clauses: { [field: string]: string } = {}
  for (const field of required) if (!Object.hasOwn(value, field)) clauses[field] = MISSING.text
  for (const [field, fieldValue] of Object.entries(value)) {
    if (!Object.hasOwn(properties, field)) {
      if (additionalProperties === false) clauses[field] = UNKNOWN.text
      continue
    }
    const [error] = errorsOf(properties[field], fieldValue)
    if (error !== undefined)
      clauses[fieldPathOf(error, pointerTo(field) + error.instancePath)] = asReason(
        clauseOf(error),
      ).text
  }
  return clauses
}

/** The fields of an object that are unknown to its schema or invalid. */
export function wrongFields(schema: TSchema, value: object): string[] {
  const { properties = {}, additionalProperties } = schema
  return Object.entries(value).flatMap(([field, fieldValue]) => {
    if (!Object.hasOwn(properties, field)) return additionalProperties === false ? [field] : []
    return errorsOf(properties[field], fieldValue).length > 0 ? [field] : []
  })
}

/** Path of the missing, unknown or wrong field. */
function fieldPathOf({ keyword, params }: ErrorObject, pointer: string): string {
  const path = fieldName(pointer)
  if (keyword === 'required') return joinPath(path, String(params.missingProperty))
  if (keyword === 'additionalProperties') return joinPath(path, String(params.additionalProperty))
  return path
}

/** The field as a JSON Pointer (RFC 6901). */
function pointerTo(field: string): string {
  return `/${field.replaceAll('~', '~0').replaceAll('/', '~1')}`
}

function errorsOf(schema: TSchema, value: unknown): readonly ErrorObject[] {
  const validate = ajv.compile(schema)
  return validate(value) ? [] : (validate.errors ?? [])
}

function toApiError(error: ErrorObject, rootName: string): ApiError {
  const field = fieldPathOf(error, error.instancePath)
  const why = clauseOf(error)
  switch (error.keyword) {
    case 'required': {
      const noun = rootName === 'query' ? 'query parameter' : 'field'
      return new ApiError(400, 'invalid', `Missing ${noun} ${field}.`, { field }, [], why)
    }
    case 'additionalProperties': {
      const known = Object.keys((error.parentSchema as TSchema).properties ?? {})
      const names = known.length === 0 ? '' : `; known here: ${known.join(', ')}`
      const message = `Unknown field ${quoted(field)}${names}.`
      return new ApiError(400, 'invalid', message, { field, known }, [], why)
    }
    default: {
      const isSecret = (error.parentSchema as TSchema).writeOnly === true
      return isSecret
        ? invalidSecret(field, why)
        : invalidValueError(field || rootName, error.data, why)
    }
  }
}

const typeReasons: { readonly [type: string]: Reason } = {
  string: becauseIt('type-string'),
  integer: becauseIt('type-integer'),
  number: becauseIt('type-number'),
  boolean: becauseIt('type-boolean'),
  object: becauseIt('type-object'),
  array: becauseIt('type-array'),
}

function clauseOf({ keyword, parentSchema, params, message }: ErrorObject): Why {
  switch (keyword) {
    case 'required':
      return MISSING
    case 'additionalProperties':
      return UNKNOWN
    case 'minProperties':
    case 'minItems':
    case 'minLength':
      if (params.limit === 1) return becauseIt('not-empty')
      if (keyword === 'minProperties') return `it must have at least ${params.limit} fields`
      return becauseIt(keyword === 'minItems' ? 'items-min' : 'characters-min', {
        min: params.limit,
      })
    case 'maxItems':
    case 'maxLength':
      return becauseIt(keyword === 'maxItems' ? 'items-max' : 'characters-max', {
        max: params.limit,
      })
    case 'uniqueItems':
      return because('unique-items')
    case 'anyOf':
    case 'not':
    case 'pattern':
      return (parentSchema as TSchema)[ERROR_CLAUSE] ?? message ?? 'it is not valid'
    case 'minimum':
      return (parentSchema as TSchema)[ERROR_CLAUSE] ?? becauseIt('minimum', { min: params.limit })
    case 'maximum':
      return (parentSchema as TSchema)[ERROR_CLAUSE] ?? becauseIt('maximum', { max: params.limit })
    case 'type': {
      const { type, [ERROR_CLAUSE]: clause } = parentSchema as TSchema
      // The custom message of a string or number describes its valid values, so it would not explain a wrong type.
      if (['array', 'object'].includes(type) && clause) return clause
      return typeReasons[params.type] ?? `it ${message ?? 'is not valid'}`
    }
    case 'enum':
      return becauseIt('one-of', { choices: (params.allowedValues as unknown[]).join(', ') })
    default:
      return `it ${message ?? 'is not valid'}`
  }
}

/** `/steps/3/allocate/count` becomes `steps[3].allocate.count`. */
function fieldName(pointer: string): string {
  let name = ''
  for (const part of pointer.split('/').slice(1)) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~')
    name = /^\d+$/.test(key) ? `${name}[${key}]` : joinPath(name, key)
  }
  return name
}

function joinPath(prefix: string, name: string): string {
  return prefix === '' ? name : `${prefix}.${name}`
}
