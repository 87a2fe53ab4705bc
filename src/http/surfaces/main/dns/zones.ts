// /api/v1/zones: the DNS zones that the nodes answer for.
import type { Static } from '@sinclair/typebox'
import {
  BULK_STEPS_MAX,
  DEFAULT_VRF_NAME,
  isInZone,
  isReverseName,
  parseCidr,
  reverseZoneNamesOf,
} from '../../../../ledger/index.js'
import { isFailure, omitUndefined } from '../../../../lib/index.js'
import { expectResult, requireZone } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { etagWith, notModified } from '../../../answer/etag-answers.js'
import type { Call } from '../../../call.js'
import { submit, throwWithoutStep } from '../../../commands/submit.js'
import { ifMatchRevision, isNotModified } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { listZonesRoute } from './zone-list.js'
import { CreatedZone, NewZone, type ShownZone, Zone, ZonePatch } from './zone-views.js'

const tag = 'DNS'
const PATH = '/api/v1/zones'

const createZone = defineRoute({
  method: 'POST',
  paths: [PATH],
  id: 'createZone',
  tag,
  summary: 'Create a zone',
  permission: 'update',
  body: NewZone,
  example: { name: 'lab.example', networks: ['192.168.1.0/24'] },
  sends: ['ETag'],
  answers: { 201: { description: 'The new zone.', schema: CreatedZone } },
  handle: async (call, { body }) => {
    const { name, reverse, ...settings } = body
    const set = changesOf(call, settings)
    const steps = [
      { type: 'zone.create', name, set } as const,
      ...(reverse ? await missingReverseZones(call, body) : []).map(
        name => ({ type: 'zone.create', name, set: { ...set, networks: [] } }) as const,
      ),
    ]
    const { result, headers } = await submit(call, { type: 'transaction', steps }, body).catch(
      throwWithoutStep,
    )
    const [first = result, ...others] = expectResult(result, 'transaction').results
    const { zone } = expectResult(first, 'zone')
    const added = others.map(other => expectResult(other, 'zone').zone.name)
    headers.push('Location', `${PATH}/${zone.name}`, 'ETag', `"${etagOf(call, zone)}"`)
    const shown = { ...Zone.toObject(zone, call), reverse_zones: reverse ? added : undefined }
    return { status: 201, body: JSON.stringify(shown), headers }
  },
})

const readZone = defineRoute({
  method: 'GET',
  paths: [`${PATH}/:name`],
  id: 'readZone',
  tag,
  summary: 'Read a zone',
  permission: 'read',
  scoped: true,
  exampleId: 'lab.example',
  reads: true,
  tagged: true,
  answers: { 200: { description: 'The zone.', schema: Zone.schema } },
  handle: call => {
    const zone = requireZone(call.access, call.param('name'))
    const etag = etagOf(call, zone)
    return isNotModified(call, etag) ? notModified(etag) : zoneAnswer(call, zone, [])
  },
})

const updateZone = defineRoute({
  method: 'PATCH',
  paths: [`${PATH}/:name`],
  id: 'updateZone',
  tag,
  summary: 'Change a zone',
  description: 'Omitted fields are unchanged. A list replaces the old one.',
  permission: 'update',
  previewable: true,
  conditional: true,
  body: ZonePatch,
  example: { ttl: 300 },
  answers: { 200: { description: 'The updated zone.', schema: Zone.schema } },
  handle: async (call, { body }) => {
    const command = { type: 'zone.update', ...target(call), set: changesOf(call, body) } as const
    const { result, headers } = await submit(call, command, body)
    return zoneAnswer(call, expectResult(result, 'zone').zone, headers)
  },
})

const deleteZone = defineRoute({
  method: 'DELETE',
  paths: [`${PATH}/:name`],
  id: 'deleteZone',
  tag,
  summary: 'Delete a zone that has no records or keys, and the grants on it',
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const { headers } = await submit(call, { type: 'zone.delete', ...target(call) }, null)
    return { status: 204, body: null, headers }
  },
})

function target(call: Call) {
  return { name: call.param('name'), ifRevision: ifMatchRevision(call) }
}

function changesOf({ app }: Call, body: Static<typeof ZonePatch>) {
  const { tsig, set_serial: serial, ns_ttl: nsTtl, ...others } = body
  const tsigSecret = tsig ? app.service.secrets.seal(tsig.secret, 'tsig') : undefined
  return omitUndefined({
    ...others,
    serial,
    nsTtl,
    tsigKey: tsig === null ? null : tsig?.name,
    tsigSecret,
  })
}

/** A network that is no CIDR is left for the ledger to refuse. @throws ApiError 400 */
async function missingReverseZones(call: Call, body: Static<typeof NewZone>): Promise<string[]> {
  const { networks = [], vrf = DEFAULT_VRF_NAME } = body
  if (networks.length === 0) throw invalidValueError('reverse', true, 'it needs networks')
  const { reads } = await call.awaitLinearizableRead()
  const vrfId = reads.vrfNamed(vrf)?.id
  const wanted = networks
    .map(text => parseCidr(text))
    .flatMap(cidr => (isFailure(cidr) ? [] : reverseZoneNamesOf(cidr)))
  const missing: string[] = []
  for (const name of wanted.sort((a, b) => a.split('.').length - b.split('.').length)) {
    const around = reads.zones().longestFor(name)
    const isThere = around !== null && around.vrfId === vrfId && isReverseName(around.name)
    if (isThere || missing.some(outer => isInZone(name, outer))) continue
    if (missing.push(name) === BULK_STEPS_MAX)
      throw invalidValueError('reverse', true, `it would add over ${BULK_STEPS_MAX - 1} zones`)
  }
  return missing
}

/** Its serial and what the caller sees of it change without its revision. */
function etagOf(call: Call, zone: ShownZone): string {
  return etagWith(zone.revision, [Zone.toObject(zone, call)])
}

function zoneAnswer(call: Call, zone: ShownZone, headers: string[]): Answer {
  headers.push('ETag', `"${etagOf(call, zone)}"`)
  return { status: 200, body: Zone.toJson(zone, call), headers }
}

export const zoneRoutes: readonly Route[] = [
  listZonesRoute,
  createZone,
  readZone,
  updateZone,
  deleteZone,
]
