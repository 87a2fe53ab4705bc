// Resource ids as /ipam clients see them: the code for a country (requests may also use its name), and a UUID for a
// region (a 10.X.Y.0/24 network) or host.

import { type TSchema, Type } from '@sinclair/typebox'
import { type Country, type ResourceType, resourceTypes } from '../../../ledger/index.js'
import { enumSchemaOf } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { internalIdOf, uuidOf } from '../../request/uuids.js'
import { countryNamed, notFound } from './lookup.js'
import { IPAM_PATH } from './paths.js'

export const RESOURCE_ID_CHARS_MAX = 100

/** Schema of a resource type: country, region or host. */
export const resourceType = enumSchemaOf(resourceTypes)

export const resourceId = Type.String({
  minLength: 1,
  maxLength: RESOURCE_ID_CHARS_MAX,
  description: "A region's or host's UUID, a country's code or name.",
  examples: ['US'],
})

/** Schema of a resource id in responses; null if the country has been deleted. */
export const responseResourceId = Type.String({ nullable: true }) as TSchema

/** The internal id for an id that a client sent; null if there is none. Call `call.awaitRead` first. */
export function resourceIdOf(call: Call, type: ResourceType, text: string): number | null {
  return type === 'country'
    ? (countryNamed(call, text)?.id ?? null)
    : internalIdOf(call, type, text)
}

/** @throws ApiError 404 */
export function requireResourceId(call: Call, type: ResourceType, text: string): number {
  const id = resourceIdOf(call, type, text)
  if (id === null) throw notFound(type, text)
  return id
}

/** The id that clients see. @returns null for a deleted country */
export function publicResourceId(call: Call, type: ResourceType, id: number): string | null {
  return type === 'country' ? (countryOfId(call, id)?.code ?? null) : uuidOf(call, type, id)
}

const collections = { country: 'countries', region: 'regions', host: 'hosts' } as const

/** The resource's URL path under /ipam. */
export function resourceLink(call: Call, type: ResourceType, id: number): string | null {
  const name = publicResourceId(call, type, id)
  return name === null ? null : `${call.app.publicPath}${IPAM_PATH}/${collections[type]}/${name}`
}

export function countryOfId({ view }: Call, id: number): Country | null {
  return view.reads.regions.countries().find(country => country.id === id) ?? null
}
