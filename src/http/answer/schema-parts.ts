// JSON Schema fragments shared by all APIs: strings, times, revisions, names.
// `ERROR_CLAUSE` is our own schema keyword: the explanation that the client gets when a value does not match.

import { type TSchema, Type } from '@sinclair/typebox'
import type { NameCodes } from '../../ledger/index.js'
import { becauseIt } from '../../lib/index.js'
import { ERROR_CLAUSE } from '../request/validation.js'

/** Rejects unknown fields. */
export const noExtraFields = { additionalProperties: false }

const TAGS_PER_OBJECT_MAX = 64
const TAG_CHARS_MAX = 100
const HOSTNAME_CHARS_MAX = 255
/** One DNS label; underscores are allowed. */
const LABEL = '[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?'
const DESCRIPTION_CHARS_MAX = 4096
const HOLDER_CHARS_MAX = 255
/** The upper limit for a number pool's range: the largest 32-bit number. Some kinds of pool allow less. */
const NUMBER_MAX = 4_294_967_295
/** About a hundred years. */
const HOURS_MAX = 24 * 366 * 100
/** Code points in the name of a pool or VRF. */
export const NAME_CHARS_MAX = 100

/**
 * Options for one line of text: no control characters or unpaired surrogates, so that every node and file keeps it
 * unchanged.
 */
export const singleLineOptions = (minLength: number, maxLength: number) => ({
  minLength,
  maxLength,
  pattern: '^[^\\p{Cc}\\p{Cs}]*$',
  [ERROR_CLAUSE]: becauseIt('no-controls'),
})

export const timestampOptions = { pattern: '^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$' }
export const nullableTimestampSchema = Type.String({ ...timestampOptions, nullable: true })
export const stringOrNull = Type.String({ nullable: true })

export const description = Type.String({
  maxLength: DESCRIPTION_CHARS_MAX,
  pattern: '^(?:[^\\p{Cc}\\p{Cs}]|[\\t\\n\\r])*$',
  [ERROR_CLAUSE]: becauseIt('no-controls'),
  nullable: true,
})

export const hostname = Type.String({
  maxLength: HOSTNAME_CHARS_MAX,
  pattern: `^(?:${LABEL}(?:\\.${LABEL})*\\.?)?$`,
  [ERROR_CLAUSE]: becauseIt('host-name'),
  nullable: true,
})

export const tags = Type.Array(Type.String(singleLineOptions(1, TAG_CHARS_MAX)), {
  maxItems: TAGS_PER_OBJECT_MAX,
  nullable: true,
  description:
    '`key` or `key=value`. An edit keeps the tenant, site, role and status unless it names them; `tenant=` removes the tenant.',
})

export const ttlHours = Type.Number({
  exclusiveMinimum: 0,
  maximum: HOURS_MAX,
  nullable: true,
  description: 'Hours from creation to expiry; fractions are allowed; null = never.',
})

export const prefixLength = Type.Integer({ minimum: 0, maximum: 128 })

export const revision = Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER })

export const idSchema = (example: string) =>
  Type.String({ minLength: 1, maxLength: 64, examples: [example] })

/** Any non-control characters. `.` and `..` are excluded because clients normalize them away in URL paths. */
export const poolName = Type.String({
  ...singleLineOptions(1, NAME_CHARS_MAX),
  pattern: '^(?!\\.{1,2}$)[^\\p{Cc}\\p{Cs}]*$',
  [ERROR_CLAUSE]: 'it must be text without control characters, and not . or ..',
  examples: ['datacenter-mgmt'],
})

/** Who an allocation is for. */
export const allocatedToSchema = Type.String({
  ...singleLineOptions(0, HOLDER_CHARS_MAX),
  nullable: true,
  description: 'The client or service using it.',
  examples: ['router-01'],
})

/** Formats of route targets and distinguishers (RFC 4360, RFC 4364, RFC 5668). */
export const formatType = Type.Integer({
  enum: [0, 1, 2],
  description: '0: two-octet ASN; 1: IPv4 address; 2: four-octet ASN.',
})
/** The administrator: the part of a route target or distinguisher before the colon. */
export const adminValue = Type.String({
  minLength: 1,
  maxLength: 100,
  description: 'ASN or IPv4 address.',
  examples: ['65000'],
})
export const rangeNumber = Type.Integer({ minimum: 0, maximum: NUMBER_MAX })

/** A number in its pool's notation. */
export const poolNumberSchema = Type.String({
  minLength: 1,
  maxLength: 200,
  examples: ['65000:1000'],
})

/** Machine-readable error fields common to all surfaces. */
export const errorFieldSchemas = {
  reason: Type.Optional(Type.String({ description: 'Machine-readable error type.' })),
  field: Type.Optional(Type.String({ description: 'Which field or parameter was wrong.' })),
  value: Type.Optional(Type.String({ description: 'Its value as JSON, at most 100 characters.' })),
  why: Type.Optional(
    Type.Object(
      {
        code: Type.String({ nullable: true, description: 'null for a rare reason.' }),
        fields: Type.Record(Type.String(), Type.String()),
        text: Type.String({ description: 'As in the message.' }),
      },
      { description: 'Why a value is invalid, an address unusable or a change not undone.' },
    ),
  ),
  outcome: Type.Optional(
    Type.String({
      enum: ['known', 'unknown'],
      description:
        'known: nothing changed; unknown: retry with the same Idempotency-Key to find out.',
    }),
  ),
}

export const listOf = <Item extends TSchema>(item: Item) => Type.Array(item)

/** An enum schema for one of the state machine's lists of names (src/ledger/declarations/names.ts). */
export const enumSchemaOf = <Name extends string>(
  list: NameCodes<Name>,
  notes: { readonly description?: string } = {},
) => Type.Unsafe<Name>(Type.String({ enum: [...list.names], ...notes }))

/** For resources that had no `revision` in release 1.6.0: a client may send back an older copy, so it is not compared. */
export const ignoredRevision = Type.Integer({ readOnly: true, description: 'For `If-Match`.' })
