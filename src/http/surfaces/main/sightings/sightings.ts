// /api/v1/sightings and /api/v1/networks/{id}/sightings: who was seen in a network, and what to do about it.
import { type Static, Type } from '@sinclair/typebox'
import {
  DEFAULT_VRF_NAME,
  formatAddress,
  formatCidr,
  type Network,
  networkRange,
  parseCidr,
  parseMac,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import {
  commandOfAction,
  expectResult,
  readFindings,
  reportSightings,
  type SightingAction,
  summarizeScans,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { hostname, idSchema, listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { timestampOrNull } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import {
  expectAllocation,
  replay,
  storedOutcome,
  submit,
  throwWithoutStep,
} from '../../../commands/submit.js'
import { AddressCursors } from '../../../lists/address-cursors.js'
import { cursorParameter, KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { ifMatchTags, revisionsOf } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { requireAddress } from '../addresses/allocation-command.js'
import { findRealNetwork } from '../addresses/lookups.js'
import { Reservation } from '../addresses/reservation-view.js'
import { addressText } from '../schemas.js'
import { Allocation } from '../views.js'
import * as bodies from './sighting-views.js'

const tag = 'Discovery'
const PATH = '/api/v1/networks/:id/sightings'
const EXAMPLE_IP = '10.0.0.240'
const sightingCursors = new AddressCursors('sightings', ['after'])
const summaryCursors = new KeyCursors<[networkId: number]>('sighting-summary', [0])
const ok = (body: object): Answer => ({ status: 200, body: JSON.stringify(body) })

const report = defineRoute({
  method: 'POST',
  paths: ['/api/v1/sightings'],
  id: 'reportSightings',
  tag,
  summary: 'Report addresses that were seen in use',
  description: 'A free one is reserved, so that it is not handed out. A report may be repeated.',
  permission: 'update',
  scoped: true,
  body: bodies.SightingReport,
  example: {
    sightings: [{ ip: EXAMPLE_IP, mac_address: '02:00:5e:10:00:07', source: 'neighbor' }],
  },
  answers: { 200: { description: 'What came of it.', schema: bodies.SightingReceipt } },
  handle: async (call, { body }) => {
    const { written, ignored, reserved, otherMacs } = await reportSightings(call.access, {
      vrf: body.vrf ?? DEFAULT_VRF_NAME,
      sightings: body.sightings.map(readSighting),
      scanned: (body.scanned ?? []).map(readScanned),
    })
    return ok({
      ...{ received: body.sightings.length, written, ignored },
      new: reserved.map(({ ip, mac, networkId }) => ({
        ...{ ip, mac_address: mac },
        network_id: formatId.network(networkId),
      })),
      other_mac: otherMacs.map(({ ip, mac, expected }) => ({ ip, mac_address: mac, expected })),
    })
  },
})

/** All are checked before the first is written. @throws ApiError 400 */
function readSighting(
  { ip, mac_address: text, source }: Static<typeof bodies.SightingReport>['sightings'][number],
  index: number,
) {
  const { family, value } = requireAddress(`sightings[${index}].ip`, ip)
  const mac = text ? parseMac(text) : null
  if (text && mac === null)
    throw invalidValueError(`sightings[${index}].mac_address`, text, 'it is not a MAC address')
  return { ip: formatAddress(family, value), mac, source }
}

function readScanned(text: string, index: number): string {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError(`scanned[${index}]`, text, cidr.reason)
  return formatCidr(cidr)
}

const summary = defineRoute({
  method: 'GET',
  paths: ['/api/v1/sightings/summary'],
  id: 'summarizeSightings',
  tag,
  summary: 'Count the verdicts in each network that was scanned',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    network_id: Type.Optional(
      Type.String({
        ...idSchema('net-1'),
        description: 'Only this one, even if no scan covered it.',
      }),
    ),
    ...keyPageParameters,
  }),
  answers: {
    200: {
      description: 'The scanned networks.',
      schema: Type.Object(
        { networks: listOf(bodies.ScannedNetwork.schema) },
        { title: 'SightingSummary', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { query }) => {
    const { reads } = call.view
    const { network_id: id } = query
    const only = id ? (reads.network(requireId('Network', id)) ?? notFound('Network', id)) : null
    const [afterId = 0] = summaryCursors.read(query) ?? []
    const isPage = query.limit !== undefined || query.cursor !== undefined
    const wanted = { afterId, limit: (query.limit ?? call.app.options.pageLimit) + 1 }
    const found = await summarizeScans(call.access, only, isPage ? wanted : null)
    const { rows, headers } = summaryCursors.page(call, query, found, ({ network }) => [network.id])
    const networks = rows.map(one => bodies.ScannedNetwork.toObject(one, call.view.reads))
    return { ...ok({ networks }), headers }
  },
})

const bound = (description: string) => Type.Optional(Type.String({ ...addressText, description }))

const list = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listSightings',
  tag,
  summary: 'List what was seen in a network, and what is silent',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    verdict: Type.Optional(bodies.verdictSchema),
    first: bound('From this address on.'),
    last: bound('Up to this address.'),
    after: bound('`next` of the page before.'),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: PAGE_LIMIT_MAX })),
    cursor: cursorParameter,
  }),
  answers: { 200: { description: 'A page, by address.', schema: bodies.SightingPage } },
  handle: async (call, { query }) => {
    const network = findRealNetwork(call)
    const given = (field: 'first' | 'last' | 'after') =>
      query[field] === undefined ? null : addressIn(network, field, query[field]).value
    const first = given('first') ?? network.first
    const after = sightingCursors.read(query, network) ?? given('after') ?? -1n
    const { limit = PAGE_LIMIT_MAX } = query
    const { findings, hasMore, lastScanMs } = await readFindings(call.access, network, {
      first: after < first ? first : after + 1n,
      last: given('last') ?? networkRange(network).last,
      limit,
      isWanted: verdict => !query.verdict || query.verdict === bodies.verdictNames[verdict],
    })
    const sightings = findings.map(finding => bodies.Sighting.toObject(finding))
    const next = hasMore ? sightings.at(-1)?.ip : null
    const last = hasMore ? findings.at(-1)?.address.value : undefined
    return {
      ...ok({ sightings, next, last_scan_at: timestampOrNull(lastScanMs) }),
      headers: sightingCursors.headers(call, network, last, limit),
    }
  },
})

/** @throws ApiError 400 */
function addressIn(network: Network, field: string, text: string) {
  const address = requireAddress(field, text)
  const { first, last } = networkRange(network)
  if (address.family === network.family && first <= address.value && address.value <= last)
    return address
  throw invalidValueError(field, text, `it is not in ${formatCidr(network)}`)
}

const forget = defineRoute({
  method: 'DELETE',
  paths: [PATH],
  id: 'forgetSightings',
  tag,
  summary: "Forget a network's sightings and scans, and cancel the reservations that they made",
  permission: 'update',
  previewable: true,
  scoped: true,
  answers: { 204: { description: 'The addresses of unknown devices are free again.' } },
  handle: async call => {
    const networkId = requireId('Network', call.param('id'))
    const command = { type: 'sightings.forget', networkId } as const
    for (let part = 0; ; part++) {
      const { result, headers } = await submit(call, command, null, part)
      if (!expectResult(result, 'slice').more) return { status: 204, body: null, headers }
    }
  },
})

function actionRoute(action: SightingAction, summary: string) {
  const { schema } = action === 'ignore' ? Reservation : Allocation
  return {
    method: 'POST',
    paths: [`${PATH}/:ip/${action}`],
    id: `${action}Sighting`,
    tag,
    summary,
    permission: action === 'release' ? 'release' : 'allocate',
    previewable: true,
    scoped: true,
    conditional: true,
    exampleId: EXAMPLE_IP,
    answers: { 200: { description: 'As it is now.', schema } },
    handle: (call: Call) => act(call, action, {}),
  } as const
}

/** A retry is replayed first, as the action has changed the verdict. */
async function act(call: Call, action: SightingAction, body: { hostname?: string | null }) {
  await call.awaitLinearizableRead()
  const plan = () => {
    const [network, tags] = [findRealNetwork(call), ifMatchTags(call)]
    return commandOfAction(call.view.reads, action, {
      network,
      address: addressIn(network, 'ip', call.param('ip')),
      revisions: tags && revisionsOf(tags),
      hostname: body.hostname || null,
    })
  }
  const stored = storedOutcome(call, body, 0)
  const run = async () => (stored ? replay(call, stored) : submit(call, plan(), body))
  const { result, headers } = await run().catch(throwWithoutStep)
  const last = expectResult(result, 'transaction').results.at(-1) ?? result
  const json =
    last.type === 'reservation'
      ? Reservation.toJson(last.reservation, call.view.reads)
      : Allocation.toJson(expectAllocation(last), call.view.reads)
  return { status: 200, body: json, headers }
}

export const sightingRoutes: readonly Route[] = [
  report,
  summary,
  list,
  forget,
  defineRoute({
    ...actionRoute('adopt', 'Allocate the address of an unknown device, with its MAC'),
    body: Type.Object({ hostname: Type.Optional(hostname) }, noExtraFields),
    bodyOptional: true,
    example: { hostname: 'printer-2' },
    handle: (call, { body }) => act(call, 'adopt', body),
  }),
  defineRoute(actionRoute('ignore', 'Keep the address of an unknown device reserved for good')),
  defineRoute(actionRoute('accept', 'Give an allocation the MAC that was seen')),
  defineRoute(actionRoute('release', 'Release an allocation that is silent')),
]
