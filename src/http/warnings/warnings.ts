// Turns the ledger's warnings into messages and adds them to responses. A warning code without a message is a compile
// error.

import { Type } from '@sinclair/typebox'
import { snakeCase, type Warning } from '../../ledger/index.js'
import { headerJson } from '../answer/header-json.js'
import { noExtraFields } from '../answer/schema-parts.js'
import { wholeSeconds } from '../answer/timestamps.js'
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { allocationWarnings } from './allocation-warnings.js'
import { clusterWarnings } from './cluster-warnings.js'
import { hostWarnings } from './host-warnings.js'
import { keptWarnings } from './kept-warnings.js'
import { moveWarnings } from './move-warnings.js'
import { nameWarnings } from './name-warnings.js'
import { planWarnings } from './plan-warnings.js'
import { promiseWarnings } from './promise-warnings.js'
import { reshapeWarnings } from './reshape-warnings.js'
import { restoreWarnings } from './restore-warnings.js'
import { scopeWarnings } from './scope-warnings.js'
import type { Sentences } from './sentences.js'
import { vrfWarnings } from './vrf-warnings.js'
import { webhookWarnings } from './webhook-warnings.js'

export const WARNINGS_HEADER = 'IPAM-Warnings'

const sentences: Sentences<Warning> = {
  ...clusterWarnings,
  ...hostWarnings,
  ...keptWarnings,
  ...moveWarnings,
  ...planWarnings,
  ...promiseWarnings,
  ...scopeWarnings,
  ...nameWarnings,
  ...allocationWarnings,
  ...reshapeWarnings,
  ...restoreWarnings,
  ...vrfWarnings,
  ...webhookWarnings,
}

export const warningsSchema = Type.Array(
  Type.Object(
    {
      code: Type.String(),
      message: Type.String(),
      details: Type.Record(Type.String(), Type.Unknown(), {
        description: 'The values in the message.',
      }),
    },
    { title: 'Warning', ...noExtraFields },
  ),
  {
    readOnly: true,
    description: 'What may surprise. Only in answers to writes, and only if there is any.',
  },
)

type ShownWarning = {
  readonly code: string
  readonly message: string
  readonly details: { readonly [name: string]: unknown }
}

export function shownWarning(warning: Warning): ShownWarning {
  const { code, ...values } = warning
  // The cast is safe because `Sentences` pairs each code with its function.
  const sentence = sentences[code] as (warning: Warning) => string
  const details = Object.entries(values).map(([name, value]) => [
    snakeCase(name),
    name === 'until' ? wholeSeconds(String(value)) : value,
  ])
  return { code, message: sentence(warning), details: Object.fromEntries(details) }
}

/** Appends `warnings` to a body that is a JSON object. Any other response gets them in a header, as ASCII-only JSON. */
export function withWarnings(answer: Answer, warnings: readonly Warning[]): Answer {
  const { body, headers = [] } = answer
  if (body?.startsWith('{"'))
    return { ...answer, body: `${body.slice(0, -1)},"warnings":${jsonOf(warnings)}}` }
  return { ...answer, headers: [...headers, ...warningsHeader(warnings)] }
}

/**
 * The warnings that every API reports. They say that a field's value does not take effect as it was sent, or that the
 * chosen address or number may be in use. The client could not tell either from the response body.
 */
const FIELD_WARNINGS = [
  'dns-ttl-capped',
  'dns-ttl-ignored',
  'dns-only-ignored',
  'referenced-address-chosen',
  'referenced-address-in-block',
  'number-used-by-vrf',
  'vrf-keeps-number',
  'number-used-by-hidden-vrf',
  'rd-shared',
] as const

/**
 * For the APIs whose response bodies have no field for warnings. Sends the `FIELD_WARNINGS` in a header, and at most
 * one for each code, because proxies limit the size of headers.
 */
export function withFieldWarnings(answer: Answer, warnings: readonly Warning[]): Answer {
  const reported = FIELD_WARNINGS.flatMap(code => warnings.find(one => one.code === code) ?? [])
  return { ...answer, headers: [...(answer.headers ?? []), ...warningsHeader(reported)] }
}

/** The header as a name/value list, which is empty if there are no warnings. */
export function warningsHeader(warnings: readonly Warning[]): string[] {
  return warnings.length === 0 ? [] : [WARNINGS_HEADER, headerJson(warnings.map(shownWarning))]
}

/** Returns the call's warnings as a header, and keeps them out of the body. */
export function takeWarningsAsHeader({ access }: Call): string[] {
  const header = warningsHeader(access.warnings ?? [])
  access.warnings = null
  return header
}

function jsonOf(warnings: readonly Warning[]): string {
  return JSON.stringify(warnings.map(shownWarning))
}
