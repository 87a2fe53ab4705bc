// /api/ips: list, search and read addresses and their history.

import { Type } from '@sinclair/typebox'
import { DEFAULT_VRF_ID, type Network } from '../../../../ledger/index.js'
import { becauseIt } from '../../../../lib/index.js'
import type { SearchField } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { conditionalGetAnswer } from '../../../answer/etag-answers.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { withoutHiddenNetwork } from '../../../history/audit-logs-entry.js'
import { changeId } from '../../../history/change-id.js'
import { addressChangeFilter } from '../../../lists/address-changes.js'
import { type PageRequest, pageQueryParams, readPage } from '../../../lists/numbered-pages.js'
import { requestedTags, splitCommaList } from '../../../lists/tag-filter.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { addressNotInSubnetError, findSubnet } from '../networks/subnet-lookup.js'
import { presentFree, presentTaken, revisionOf } from './address-presenter.js'
import { addressOf, canonicalAddress } from './address-text.js'
import { HistoryEntry } from './ips-history.js'
import { type AddressListQuery, findAddresses } from './ips-list.js'
import * as schemas from './ips-schemas.js'

export const IPS_TAG = 'IP addresses'
export const IPS_PATH = '/api/ips'
export const SINGLE_IP_PATH = `${IPS_PATH}/:ip_address`

const writePage = jsonWriter(schemas.IpPage)
const writeHistory = jsonWriter(schemas.IpHistory)

const pageAnswers = { 200: { description: 'A page of results.', schema: schemas.IpPage } }

const listIps = defineRoute({
  method: 'GET',
  paths: [IPS_PATH],
  id: 'listIps',
  tag: IPS_TAG,
  summary: 'List IP addresses',
  description:
    'Allocations, gateways, reservations and held addresses; several addresses allocated as one are one entry. With a `subnet_id` and neither `status` nor `search`, every address of the subnet; free ones come last unless sorted by address. With the status `available`, free addresses, subnet by subnet. `allocated` includes conflicts.',
  permission: 'read',
  reads: true,
  query: schemas.ListQuery,
  answers: pageAnswers,
  handle: (call, { query }) => {
    const { subnet_id: id } = query
    return listAnswer(call, query, id === undefined ? null : findSubnet(call, id))
  },
})

/** @param subnet null for all subnets */
export function listAnswer(
  call: Call,
  query: Omit<schemas.IpListParams, 'subnet_id'>,
  subnet: Network | null,
): Promise<Answer> {
  return answerPage(call, query, {
    subnet,
    status: query.status ?? null,
    text: trimmedSearchText(query.search),
    textParameterName: 'search',
    fields: [],
    tags: [],
    order: query.sort ?? 'ip_address',
    descending: query.order === 'desc',
  })
}

async function answerPage(
  call: Call,
  page: PageRequest,
  request: Omit<AddressListQuery, 'skip' | 'limit'>,
): Promise<Answer> {
  const { rows, ...paging } = await readPage(call, page, {
    read: window => findAddresses(call, { ...request, ...window }),
    // A free address has no id.
    keyOf: entry => entry.ip_address,
  })
  return { status: 200, body: writePage({ data: rows, ...paging }) }
}

const searchIps = defineRoute({
  method: 'GET',
  paths: [`${IPS_PATH}/search`],
  id: 'searchIps',
  tag: IPS_TAG,
  summary: 'Search IP addresses in use',
  description: 'Case is ignored.',
  permission: 'read',
  limit: 'search',
  reads: 'in-handler',
  query: schemas.IpSearchQuery,
  answers: pageAnswers,
  handle: async (call, { query }) => {
    const fields = fieldsOf(query.fields)
    await call.awaitRead()
    const { subnet_id: id } = query
    return answerPage(call, query, {
      subnet: id === undefined ? null : findSubnet(call, id),
      status: query.status ?? null,
      text: trimmedSearchText(query.q),
      textParameterName: 'q',
      fields,
      tags: requestedTags(query.tags),
      order: 'ip_address',
      descending: false,
    })
  },
})

const searchFields: readonly SearchField[] = [
  'ip_address',
  'hostname',
  'mac_address',
  'description',
]

/** @throws ApiError 422 */
function fieldsOf(text: string | undefined): SearchField[] {
  return splitCommaList(text).map(name => {
    const field = searchFields.find(known => known === name)
    if (field !== undefined) return field
    throw invalidValueError(
      'fields',
      name,
      becauseIt('one-of', { choices: searchFields.join(', ') }),
    )
  })
}

/** Trims a search text. @returns null if it is missing or blank */
export function trimmedSearchText(text: string | undefined): string | null {
  const words = (text ?? '').trim()
  return words === '' ? null : words
}

const readIp = defineRoute({
  method: 'GET',
  paths: [SINGLE_IP_PATH],
  id: 'readIp',
  tag: IPS_TAG,
  summary: 'Read an IP address',
  description: 'A free address has no ETag.',
  permission: 'read',
  exampleId: '192.168.1.50',
  reads: 'in-handler',
  // Documents If-None-Match and 304.
  tagged: true,
  answers: { 200: { description: 'The address.', schema: schemas.IpAddress } },
  handle: async call => {
    const address = addressOf(call)
    await call.awaitRead()
    const { reads } = call.view
    const { kind, network: subnet, occupant } = reads.plan.useOf(DEFAULT_VRF_ID, address)
    if (occupant !== null)
      return conditionalGetAnswer(
        call,
        { revision: revisionOf(occupant) },
        presentTaken(reads, occupant, address.value),
      )
    if (subnet === null) throw addressNotInSubnetError(address)
    if (kind === 'unusable')
      throw new ApiError(
        404,
        'ip-not-usable',
        `Address ${canonicalAddress(address)} cannot be used in subnet ${subnet.id}.`,
      )
    return { status: 200, body: JSON.stringify(presentFree(subnet, address.value)) }
  },
})

const readIpHistory = defineRoute({
  method: 'GET',
  paths: [`${SINGLE_IP_PATH}/history`],
  id: 'readIpHistory',
  tag: IPS_TAG,
  summary: 'Read the history of an IP address, newest first',
  description:
    'Actions: allocate, update, renew, move, release, expire, free (hold ended), reserve, convert (reservation to allocation), gateway (its subnet was created or changed). old_values and new_values show what changed.',
  permission: 'read',
  reads: 'in-handler',
  query: Type.Object(pageQueryParams),
  answers: { 200: { description: 'A page of results.', schema: schemas.IpHistory } },
  handle: async (call, { query }) => {
    const address = addressOf(call)
    await call.awaitRead()
    const { searchIndex, reads } = call.view
    const { rows, ...paging } = await readPage(call, query, {
      read: window =>
        withSignal(call, signal =>
          searchIndex.changes({ ...addressChangeFilter, address, ...window }, signal),
        ),
      keyOf: changeId,
    })
    if (Number(paging.pagination.total) === 0 && reads.networkAt(DEFAULT_VRF_ID, address) === null)
      throw addressNotInSubnetError(address)
    const data = rows.map(change => HistoryEntry.toObject(withoutHiddenNetwork(reads, change)))
    return { status: 200, body: writeHistory({ data, ...paging }) }
  },
})

/** `/search` must come before `/:ip_address`, which would match it too. */
export const ipRoutes: readonly Route[] = [listIps, searchIps, readIp, readIpHistory]
