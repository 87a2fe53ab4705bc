// /ipam/regions: networks 10.X.Y.0/24 that are marked as regions. X identifies the country.

import { type Command, formatCidr, parseCidr, type RegionFacts } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { expectResult, Refused } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { replayHeaders } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { type CommandResult, expectNetwork, submit } from '../../../commands/submit.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { uuidOf } from '../../../request/uuids.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { WARNINGS_HEADER } from '../../../warnings/warnings.js'
import { answerWithEtag, etag } from '../answers.js'
import { addComment, commentsAnswer } from '../comments.js'
import { ErrorBody } from '../envelope.js'
import { findCountry, findRegion, isRegion, requireId } from '../lookup.js'
import { missingFieldError } from '../missing-field.js'
import { readPage } from '../pages.js'
import { IPAM_PATH, ipamPaths } from '../paths.js'
import { regionTotals } from '../statistics/totals.js'
import { editedTagsOf, type TagMap, tagListOf } from '../tag-map.js'
import * as schemas from './region-schemas.js'
import {
  capacityOf,
  figuresOf,
  octetsOf,
  presentRegion,
  regionJson,
  regionSchema,
  utilizationOf,
} from './region-view.js'
import { findRegions } from './regions-list.js'

const tag = 'Regions'
const itemPaths = ipamPaths('/regions/:id')

// JSON serializers for the response bodies.
const writePage = jsonWriter(schemas.RegionPage)
const writeNext = jsonWriter(schemas.NextRegion)
const writeUtilization = jsonWriter(schemas.RegionUtilization)
const writeRetired = jsonWriter(schemas.Retired)

const listRegions = defineRoute({
  method: 'GET',
  paths: ipamPaths('/regions'),
  id: 'ipamListRegions',
  tag,
  summary: 'List regions',
  description: 'Newest first. All filters must match.',
  permission: 'read',
  reads: true,
  query: schemas.ListQuery,
  answers: { 200: { description: 'A page of results.', schema: schemas.RegionPage } },
  handle: async (call, { query }) => {
    const { rows, pagination } = await readPage(call, query, {
      read: window => findRegions(call, query, window),
      keyOf: ({ id }) => id,
    })
    const results = rows.map(network => presentRegion(call, network))
    return { status: 200, body: writePage({ results, pagination }) }
  },
})

const createRegion = defineRoute({
  method: 'POST',
  paths: ipamPaths('/regions'),
  id: 'ipamCreateRegion',
  tag,
  summary: 'Create a region',
  description:
    'Uses the lowest free range of a country (name or code), or the range given by `cidr` or both octets. An existing network becomes a region.',
  permission: 'allocate',
  body: schemas.NewRegion,
  example: { cidr: '10.5.23.0/24', region_name: 'Production' },
  answers: { 201: { description: 'The region.', schema: regionSchema } },
  handle: async (call, { body }) => {
    await requireSameCountry(call, body)
    const command = { type: 'region.create', place: placeOf(body), region: factsOf(body) } as const
    return regionAnswer(call, await submit(call, command, body), 201)
  },
})

/** Where to create the region: anywhere in a country, or at a given CIDR or X and Y. */
type PlaceInput = {
  readonly country?: string
  readonly country_code?: string
  readonly cidr?: string
  readonly x_octet?: number
  readonly y_octet?: number
}

/** `country` and `country_code` must agree. @throws ApiError 400, 404 */
async function requireSameCountry(call: Call, body: PlaceInput): Promise<void> {
  const { country, country_code: code } = body
  if (country === undefined || code === undefined) return
  // A linearizable read, so that a country that was just added is found.
  await call.awaitLinearizableRead()
  if (findCountry(call, country).code !== findCountry(call, code).code)
    throw invalidValueError('country_code', code, 'it must name the same country as `country`')
}

/** @throws ApiError 400 */
function placeOf(body: PlaceInput): Command<'region.create'>['place'] {
  const { country = body.country_code, cidr, x_octet: x, y_octet: y } = body
  const cidrFromOctets = x === undefined && y === undefined ? undefined : cidrOfOctets(x, y)
  const places = [country, cidr, cidrFromOctets].filter(place => place !== undefined)
  if (places.length !== 1)
    throw invalidValueError(
      'country',
      country ?? null,
      'give exactly one of country, cidr, or both octets',
    )
  if (country !== undefined) return { country: normalizeCountry(country) }
  return cidr === undefined ? { cidr: cidrFromOctets ?? '' } : { cidr: canonicalCidr(cidr) }
}

/** Uppercases a two-letter country code and leaves a name unchanged. */
function normalizeCountry(country: string): string {
  return country.length === 2 ? country.toUpperCase() : country
}

/** @throws ApiError 400 */
function cidrOfOctets(x: number | undefined, y: number | undefined): string {
  if (x === undefined) throw missingFieldError('x_octet', 'y_octet alone is not enough')
  if (y === undefined) throw missingFieldError('y_octet', 'x_octet alone is not enough')
  return `10.${x}.${y}.0/24`
}

/** @throws ApiError 400 */
function canonicalCidr(text: string): string {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  return formatCidr(cidr)
}

export type RegionInput = {
  readonly region_name: string
  readonly description?: string | null
  readonly owner?: string | null
  readonly tags?: TagMap
}

export function factsOf(body: RegionInput): RegionFacts {
  return {
    name: body.region_name,
    owner: body.owner || null,
    description: body.description || null,
    tags: tagListOf(body.tags ?? {}),
  }
}

const previewNext = defineRoute({
  method: 'GET',
  paths: ipamPaths('/regions/preview-next'),
  id: 'ipamPreviewNextRegion',
  tag,
  summary: "Preview a country's next region",
  permission: 'read',
  reads: true,
  query: schemas.CountryParam,
  answers: {
    200: { description: 'Its range. It is not reserved.', schema: schemas.NextRegion },
    409: { description: 'The country has no free range.', schema: ErrorBody },
  },
  handle: (call, { query }) => {
    const { name, code, xFirst, xLast } = findCountry(call, query.country)
    const cidr = call.view.reads.regions.nextRegion(code)
    if (cidr === null) {
      const regionsPerX = regionTotals(call).regions.slice(xFirst, xLast + 1)
      const regions = regionsPerX.reduce((sum, count) => sum + count, 0)
      throw new Refused({ code: 'country-exhausted', country: code, regions })
    }
    const { x, y } = octetsOf(cidr)
    const place = { cidr: formatCidr(cidr), x_octet: x, y_octet: y }
    return { status: 200, body: writeNext({ country: name, country_code: code, ...place }) }
  },
})

const readRegion = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'ipamReadRegion',
  tag,
  summary: 'Read a region',
  description: 'The ETag is for If-Match only: it does not cover usage figures.',
  permission: 'read',
  exampleId: uuid => uuid('region', 6),
  reads: true,
  // The API documentation does not list If-None-Match and 304 for this route.
  tagged: false,
  answers: { 200: { description: 'The region.', schema: regionSchema } },
  handle: call => {
    const region = findRegion(call, call.param('id'))
    return { status: 200, body: regionJson(call, region), headers: etag(region) }
  },
})

const readUtilization = defineRoute({
  method: 'GET',
  paths: ipamPaths('/regions/:id/utilization'),
  id: 'ipamReadRegionUtilization',
  tag,
  summary: 'How many addresses of a region are in use',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'Its figures.', schema: schemas.RegionUtilization } },
  handle: call => {
    const network = findRegion(call, call.param('id'))
    const { hosts, allocated, available } = figuresOf(call, network.id)
    const response = {
      region_id: uuidOf(call, 'region', network.id),
      region_name: network.region.name,
      cidr: formatCidr(network),
      capacity: capacityOf(network),
      allocated,
      available,
      host_count: hosts,
      utilization_percentage: utilizationOf(network, { allocated }),
    }
    return { status: 200, body: writeUtilization(response) }
  },
})

const updateRegion = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'ipamUpdateRegion',
  tag,
  summary: 'Change a region',
  description:
    'Omitted fields are unchanged; `tags` replaces all tags but the tenant, site and role, which an empty value removes.',
  permission: 'update',
  conditional: true,
  body: schemas.RegionChange,
  example: { owner: 'Platform team' },
  sends: [WARNINGS_HEADER],
  answers: { 200: { description: 'The updated region.', schema: regionSchema } },
  handle: async (call, { body }) => {
    const set = {
      ...(body.region_name === undefined ? {} : { name: body.region_name }),
      ...(body.owner === undefined ? {} : { owner: body.owner || null }),
      ...(body.status === undefined ? {} : { status: statusOf(body.status) }),
      ...(body.description === undefined ? {} : { description: body.description || null }),
      ...(body.tags === undefined ? {} : { tags: editedTagsOf(body.tags) }),
    }
    const id = requireId(call, 'region', call.param('id'))
    const ifRevision = ifMatchRevision(call)
    const submitted = await submit(call, { type: 'region.update', id, ifRevision, set }, body)
    return regionAnswer(call, submitted, 200)
  },
})

/** Narrows the type of a status that the schema has already validated. */
function statusOf(text: string): NonNullable<Command<'region.update'>['set']['status']> {
  return text === 'Reserved' ? 'Reserved' : 'Active'
}

const retireRegion = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'ipamRetireRegion',
  tag,
  summary: 'Retire a region',
  description:
    'Deletes its network everywhere; networks inside it stay. If it has hosts or reservations, `cascade` is needed.',
  permission: 'release',
  previewable: true,
  conditional: true,
  query: schemas.RetireRegionQuery,
  answers: { 200: { description: 'Deleted.', schema: schemas.Retired } },
  handle: async (call, { query }) => {
    const { reason, cascade = false } = query
    const id = requireId(call, 'region', call.param('id'))
    const ifRevision = ifMatchRevision(call)
    const command = { type: 'region.retire', id, ifRevision, cascade, reason } as const
    const { result, headers } = await submit(call, command, query).catch(rethrowWithHint)
    const { hosts } = expectResult(result, 'region-retired')
    const body = writeRetired({
      status: 'success',
      message: 'The region was retired.',
      region_id: uuidOf(call, 'region', id),
      cascade,
      hosts_retired: hosts,
    })
    return { status: 200, body, headers }
  },
})

/** Rethrows the error, adding advice if the region is still in use. @throws ApiError 409, or the original error */
function rethrowWithHint(error: unknown): never {
  if (!(error instanceof Refused) || error.refusal.code !== 'network-in-use') throw error
  const { allocations, reservations = 0 } = error.refusal
  const message = `The region is in use (allocations: ${allocations}, reservations: ${reservations}); release them first, or set cascade=true.`
  throw new ApiError(
    409,
    'network-in-use',
    message,
    { allocations, reservations },
    replayHeaders(error.replayedFrom),
  )
}

const listComments = defineRoute({
  method: 'GET',
  paths: ipamPaths('/regions/:id/comments'),
  id: 'ipamListRegionComments',
  tag,
  summary: 'List comments on a region',
  description: 'Newest first.',
  permission: 'read',
  reads: true,
  query: schemas.CommentListQuery,
  answers: { 200: { description: 'A page of results.', schema: schemas.CommentPage } },
  handle: (call, { query }) => {
    const { id: resourceId } = findRegion(call, call.param('id'))
    return commentsAnswer(call, { resourceType: 'region', resourceId }, query)
  },
})

const createComment = defineRoute({
  method: 'POST',
  paths: ipamPaths('/regions/:id/comments'),
  id: 'ipamCommentOnRegion',
  tag,
  summary: 'Comment on a region',
  permission: 'update',
  body: schemas.NewComment,
  example: { text: 'Grows by ten hosts a month.' },
  answers: { 201: { description: 'The comment.', schema: schemas.Comment.schema } },
  handle: (call, { body }) => {
    const resourceId = requireId(call, 'region', call.param('id'))
    return addComment(call, { resourceType: 'region', resourceId }, body)
  },
})

function regionAnswer(call: Call, submitted: CommandResult, status: 200 | 201): Answer {
  const network = expectNetwork(submitted.result)
  if (!isRegion(network))
    throw new Error('The ledger created or updated a region, but the result is not a region.')
  const location = `${IPAM_PATH}/regions/${uuidOf(call, 'region', network.id)}`
  return answerWithEtag(
    submitted,
    network,
    regionJson(call, network),
    status === 201 ? location : undefined,
  )
}

/** Fixed paths come before those with an id. */
export const regionRoutes: readonly Route[] = [
  listRegions,
  createRegion,
  previewNext,
  readRegion,
  updateRegion,
  retireRegion,
  readUtilization,
  listComments,
  createComment,
]
