// Response helpers of the /ipam API, for pages of a list and for entities with an ETag.
import { type TSchema, Type } from '@sinclair/typebox'
import { noExtraFields } from '../../answer/schema-parts.js'
import type { CommandResult } from '../../commands/submit.js'
import type { Answer } from '../../route.js'
import { Pagination } from './pages.js'

/** The schema of a page of items. @param title the OpenAPI component name */
export const pageOf = <Item extends TSchema>(item: Item, title: string) =>
  Type.Object({ results: Type.Array(item), pagination: Pagination }, { title, ...noExtraFields })

type WithRevision = { readonly revision: number }

export function etag({ revision }: WithRevision): [string, string] {
  return ['ETag', `"${revision}"`]
}

/** The response to a write. @param location the path of a newly created entity; makes the status 201 */
export function answerWithEtag(
  { headers }: CommandResult,
  entity: WithRevision,
  body: string,
  location?: string,
): Answer {
  headers.push(...etag(entity))
  if (location !== undefined) headers.push('Location', location)
  return { status: location === undefined ? 200 : 201, body, headers }
}
