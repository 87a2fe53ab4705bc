// A surface is one of the server's APIs: its mount points, error format and routes.
import type { TSchema } from '@sinclair/typebox'
import type { ApiError } from './answer/api-error.js'
import type { Call } from './call.js'
import type { LimitRule } from './limits/rule.js'
import type { LimitOptions } from './options.js'
import type { IdFormat } from './refusals/refusal-table.js'
import type { StatusOverrides } from './refusals/refusals.js'
import type { Language } from './request/language.js'
import type { Route } from './route.js'

/** An OpenAPI tag: a group of endpoints in the documentation. */
export type OpenApiTag = { readonly name: string; readonly description: string }

export type Surface = {
  readonly name: string
  /** Path prefixes that it handles, including their errors. Across all surfaces, the longest matching prefix wins. */
  readonly prefixes: readonly string[]
  /** Descriptions of groups in the documentation, in Markdown. */
  readonly tags: readonly OpenApiTag[]
  /** Tried in order, so put the most used first. */
  readonly routes: readonly Route[]
  /** Formats ids in error messages; a function if the format depends on the cluster. */
  readonly idFormat: IdFormat | ((call: Call) => IdFormat)
  /** `always` requires sign-in even if the option `auth.core` is `open`, which allows anonymous callers. */
  readonly signIn: 'always' | 'as-configured'
  readonly limits?: (options: LimitOptions) => readonly LimitRule[]
  /** Added to every response, as a flat name/value list. */
  readonly headers?: readonly string[]
  /** Also accepts `Authorization: Token …` and returns 403 instead of 401, like Django REST framework. */
  readonly takesTokenScheme?: true
  /** Responses to writes include all warnings. Other surfaces send only a few kinds, in a header. */
  readonly givesWarnings?: true
  /** Its clients can allocate from ranges, so a refusal for lack of space mentions their free addresses. */
  readonly advisesOnRanges?: true
  /** The machine-readable reason for an error (`why`) is sent in a header, as the error body has no field for it. */
  readonly givesWhyInHeader?: true
  /** Whether messages follow Accept-Language. If not, they are in English. */
  readonly localizesMessages: boolean
  /** HTTP statuses that this surface uses instead of the defaults in refusals/refusals.ts. */
  readonly statusOverrides: StatusOverrides
  /** Schema of the error body that `envelope` returns. */
  readonly errorSchema: TSchema
  /** The error body as JSON text. */
  envelope(error: ApiError, language: Language): string
}
