// /ipam/hosts: create, update and release hosts, which are addresses in use in a region (a network 10.X.Y.0/24). A
// release targets the allocation id, so that it cannot release a newer allocation of the same address.

import {
  type Allocation,
  type Command,
  formatAddress,
  invalid,
  type ReleaseAllocationCommand,
  reasonOfRefusal,
} from '../../../../ledger/index.js'
import { expectResult, Refused } from '../../../../service/index.js'
import { requirePermission } from '../../../access/authorize.js'
import { type ApiError, invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import {
  type CommandResult,
  expectAllocation,
  submit,
  submitOrReplay,
} from '../../../commands/submit.js'
import { isSame } from '../../../request/read-only-fields.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { internalIdOf, uuidOf } from '../../../request/uuids.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { answerWithEtag } from '../answers.js'
import { findHostInAnyStatus, notFound, requireId } from '../lookup.js'
import { IPAM_PATH, ipamPaths } from '../paths.js'
import { editedTagsOf } from '../tag-map.js'
import { type HostInput, hostFacts, newHost } from './host-facts.js'
import * as schemas from './host-schemas.js'
import { hostJson, hostSchema, presentHost } from './host-view.js'
import { HOSTS_TAG, hostReadRoutes } from './hosts-read.js'

const tag = HOSTS_TAG
const itemPaths = ipamPaths('/hosts/:id')

const writeCreated = jsonWriter(schemas.CreatedHosts)
const writeReleased = jsonWriter(schemas.Released)
const writeBulkReleased = jsonWriter(schemas.BulkReleased)

const createHost = defineRoute({
  method: 'POST',
  paths: ipamPaths('/hosts'),
  id: 'ipamCreateHost',
  tag,
  summary: 'Create a host',
  description: 'Takes the lowest free address of a region. Names are unique in a region.',
  permission: 'allocate',
  body: schemas.NewHost,
  example: uuid => ({ region_id: uuid('region', 6), hostname: 'web-1' }),
  answers: { 201: { description: 'The host.', schema: hostSchema } },
  handle: async (call, { body }) => {
    const applied = await submitHosts(call, body, [body.hostname])
    const [host] = expectResult(applied.result, 'bulk').allocations
    if (host === undefined) throw new Error('The ledger returned no host for the requested name.')
    return hostAnswer(call, applied, host, `${IPAM_PATH}/hosts/${uuidOf(call, 'host', host.id)}`)
  },
})

/** Width of the numeric suffix, as in prefix-001. */
const NUMBER_DIGITS = 3

const createHosts = defineRoute({
  method: 'POST',
  paths: ipamPaths('/hosts/batch'),
  id: 'ipamCreateHosts',
  tag,
  summary: 'Create many hosts, all or none',
  description: "Takes a region's lowest free addresses, which may not be consecutive.",
  permission: 'allocate',
  body: schemas.NewHosts,
  example: uuid => ({ region_id: uuid('region', 6), count: 3, hostname_prefix: 'worker' }),
  answers: { 201: { description: 'The hosts.', schema: schemas.CreatedHosts } },
  handle: async (call, { body }) => {
    const names = Array.from(
      { length: body.count },
      (_, index) => `${body.hostname_prefix}-${String(index + 1).padStart(NUMBER_DIGITS, '0')}`,
    )
    const { result, headers } = await submitHosts(call, body, names).catch(rethrowAsPrefixError)
    const { allocations } = expectResult(result, 'bulk')
    const hosts = allocations.map(host => presentHost(call, host))
    return { status: 201, body: writeCreated({ hosts, count: hosts.length }), headers }
  },
})

/** Rethrows the error, attributing an invalid hostname to `hostname_prefix`. */
function rethrowAsPrefixError(error: unknown): never {
  if (!(error instanceof Refused)) throw error
  const { refusal, replayedFrom } = error
  if (refusal.code !== 'invalid' || refusal.field !== 'hostname') throw error
  const renamed = invalid('hostname_prefix', refusal.value, reasonOfRefusal(refusal))
  throw new Refused(renamed.refusal, replayedFrom)
}

function submitHosts(
  call: Call,
  body: HostInput & { readonly region_id: string },
  hostnames: readonly string[],
): Promise<CommandResult> {
  const regionId = requireId(call, 'region', body.region_id)
  return submit(call, { type: 'hosts.create', regionId, hostnames, ...newHost(body) }, body)
}

const updateHost = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'ipamUpdateHost',
  tag,
  summary: 'Change a host, or release it',
  description:
    'Omitted fields are unchanged; `tags` replaces all tags but the tenant, site and role, which an empty value removes. The status Released releases the host, and must be the only change.',
  permission: 'update',
  conditional: true,
  body: schemas.HostChange,
  example: { device_type: 'VM', application: 'Shop' },
  answers: { 200: { description: 'The updated host.', schema: hostSchema } },
  handle: async (call, { body }) => {
    const id = requireId(call, 'host', call.param('id'))
    const ifRevision = ifMatchRevision(call)
    if (await isRelease(call, body)) {
      await requirePermission(call, 'release')
      const applied = await release(call, { ifRevision }, body)
      return hostAnswer(call, applied, expectAllocation(applied.result))
    }
    const command = { type: 'host.update', id, ifRevision, set: changesOf(body) } as const
    const applied = await submit(call, command, body)
    return hostAnswer(call, applied, expectAllocation(applied.result))
  },
})

type HostChange = HostInput & { readonly hostname?: string; readonly status?: string }

/** Whether the update releases the host, in which case it must change nothing else. @throws ApiError 400, 404 */
async function isRelease(call: Call, { status, ...otherFields }: HostChange): Promise<boolean> {
  if (status === 'Reserved')
    throw invalidValueError(
      'status',
      status,
      'it must be Active or Released: a reserved address is not a host',
    )
  if (status !== 'Released') return false
  if (Object.keys(otherFields).length === 0) return true
  // A client may send the host back as it read it, with this one field changed.
  await call.awaitLinearizableRead()
  const current = presentHost(call, findHostInAnyStatus(call, call.param('id')))
  if (
    isSame(
      otherFields,
      Object.fromEntries(
        Object.keys(otherFields).map(name => [name, current[name as keyof HostInput]]),
      ),
    )
  )
    return true
  throw invalidValueError('status', status, 'nothing else can be changed when it is Released')
}

/** @throws ApiError 400 */
function changesOf(body: HostChange): Command<'host.update'>['set'] {
  return {
    ...(body.hostname === undefined ? {} : { hostname: body.hostname }),
    ...(body.description === undefined ? {} : { description: body.description || null }),
    ...(body.tags === undefined ? {} : { tags: editedTagsOf(body.tags) }),
    ...hostFacts(body),
  }
}

const releaseHost = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'ipamReleaseHost',
  tag,
  summary: 'Release a host',
  permission: 'release',
  conditional: true,
  query: schemas.Release,
  answers: { 200: { description: 'It is released.', schema: schemas.Released } },
  handle: async (call, { query }) => {
    const ifRevision = ifMatchRevision(call)
    const { result, headers } = await release(call, { ifRevision, ...query }, query)
    const { id, family, first } = expectAllocation(result)
    const body = writeReleased({
      status: 'success',
      message: 'The host was released.',
      host_id: uuidOf(call, 'host', id),
      ip_address: formatAddress(family, first),
    })
    return { status: 200, body, headers }
  },
})

type ReleaseOptions = Pick<ReleaseAllocationCommand, 'ifRevision' | 'reason'>

/** Releases the host named in the path. @throws ApiError 404, Refused */
function release(call: Call, options: ReleaseOptions, body: object): Promise<CommandResult> {
  const uuid = call.param('id')
  const plan = (): Command => ({
    type: 'allocation.release',
    id: findHostInAnyStatus(call, uuid).id,
    ...options,
  })
  return orNotFound(submitOrReplay(call, plan, body), notFound('host', uuid))
}

const releaseHosts = defineRoute({
  method: 'POST',
  paths: ipamPaths('/hosts/bulk-release'),
  id: 'ipamReleaseHosts',
  tag,
  summary: 'Release many hosts, all or none',
  permission: 'release',
  body: schemas.BulkRelease,
  example: uuid => ({ host_ids: [uuid('host', 10)], reason: 'Replaced' }),
  answers: { 200: { description: 'They are released.', schema: schemas.BulkReleased } },
  handle: async (call, { body }) => {
    const { host_ids: hostIds, reason } = body
    rejectDuplicates(call, hostIds)
    const stepOf = (text: string) => {
      const { id } = findHostInAnyStatus(call, text)
      return { type: 'allocation.release', id, ifRevision: null, reason } as const
    }
    const notFoundError = (step: number) => notFound('host', hostIds[step] ?? '')
    const { result, headers } = await orNotFound(
      submitOrReplay(call, () => ({ type: 'bulk', steps: hostIds.map(stepOf) }), body),
      notFoundError,
    )
    const { length: count } = expectResult(result, 'bulk').allocations
    const message = `${count} ${count === 1 ? 'host was' : 'hosts were'} released.`
    const response = {
      status: 'success' as const,
      message,
      host_ids: hostIds,
      hosts_released: count,
    }
    return { status: 200, body: writeBulkReleased(response), headers }
  },
})

/** @throws ApiError 400 */
function rejectDuplicates(call: Call, hostIds: readonly string[]): void {
  const keys = hostIds.map(text => internalIdOf(call, 'host', text) ?? text)
  const duplicate = hostIds.find((_text, index) => keys.indexOf(keys[index] ?? '') !== index)
  if (duplicate !== undefined)
    throw invalidValueError('host_ids', duplicate, 'it must be listed only once')
}

/** Reports released hosts as not found. @param notFoundError the error, or a function from step index to error */
async function orNotFound(
  submitted: Promise<CommandResult>,
  notFoundError: ApiError | ((step: number) => ApiError),
): Promise<CommandResult> {
  try {
    return await submitted
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    const { refusal } = error
    const [step, inner] =
      refusal.code === 'step-refused' ? [refusal.step, refusal.refusal] : [0, refusal]
    if (inner.code !== 'allocation-ended' && inner.code !== 'allocation-not-found') throw error
    throw typeof notFoundError === 'function' ? notFoundError(step) : notFoundError
  }
}

function hostAnswer(
  call: Call,
  applied: CommandResult,
  host: Allocation,
  location?: string,
): Answer {
  return answerWithEtag(applied, host, hostJson(call, host), location)
}

/** Fixed paths come before those with an id. */
export const hostRoutes: readonly Route[] = [
  ...hostReadRoutes,
  createHost,
  createHosts,
  releaseHosts,
  updateHost,
  releaseHost,
]
