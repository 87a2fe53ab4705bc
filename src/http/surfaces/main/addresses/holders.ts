// /api/v1/holders: list, let go and clean up. A holder is taken wherever something is allocated.
import { Type } from '@sinclair/typebox'
import {
  BULK_STEPS_MAX,
  HOLDERS_PER_COMMAND,
  type HolderEntry,
  type HolderFilter,
  holderCursor,
  networkRange,
  parseHolderCursor,
  rangeContains,
} from '../../../../ledger/index.js'
import { expectResult, type Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import {
  idSchema,
  listOf,
  noExtraFields,
  poolName,
  revision,
} from '../../../answer/schema-parts.js'
import { holderName } from '../../../commands/holder-fields.js'
import { submit } from '../../../commands/submit.js'
import { cursorParameter, invalidCursorError, KeyCursors } from '../../../lists/key-cursors.js'
import { networkIdFilter, requireId } from '../../../request/ids.js'
import { poolNotFound } from '../../../request/pool-names.js'
import { defineRoute, type Route } from '../../../route.js'
import { addressText } from '../schemas.js'
import { Holder, heldBy } from './holder-view.js'

const tag = 'Holders'
const PATH = '/api/v1/holders'
const CURSOR_CHARS_MAX = 1024
const FINAL_SEPARATOR = /[^\p{L}\p{M}\p{N}]$/u

const prefix = Type.String({
  ...holderName,
  description: 'Names that start so.',
  examples: ['ci/'],
})
const place = {
  network_id: Type.Optional(
    Type.String({ ...idSchema('net-123'), description: 'Only this network and what is inside.' }),
  ),
  pool: Type.Optional(Type.String({ ...poolName, description: 'Only in this pool.' })),
}
const after = Type.Optional(
  Type.String({ maxLength: CURSOR_CHARS_MAX, description: '`next` of the answer before.' }),
)
const next = Type.String({ nullable: true, description: 'Send it as `after`; null at the end.' })
const released = Type.Integer({ description: 'How many holders were removed.' })

const HolderList = Type.Object(
  {
    holders: listOf(Holder.schema),
    next,
    revision: Type.Integer({ description: 'Of this read, for a clean-up.' }),
  },
  { title: 'HolderList', ...noExtraFields },
)

const cursors = new KeyCursors<[string]>('holders', [''], ['after'])

const listHolders = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listHolders',
  tag,
  summary: 'List holders by name',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    prefix: Type.Optional(prefix),
    name: Type.Optional(holderName),
    ...place,
    after,
    cursor: cursorParameter,
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: HOLDERS_PER_COMMAND })),
  }),
  answers: { 200: { description: 'One page.', schema: HolderList } },
  handle: (call, { query }) => {
    const { reads } = call.view
    const { prefix = null, name = null, network_id: id, pool, limit = HOLDERS_PER_COMMAND } = query
    // No network has the id 0, so a malformed one matches nothing, as an unknown one does.
    const networkId = networkIdFilter(id)
    const filter = { prefix, name, networkId, ...(pool === undefined ? {} : inPool(pool, reads)) }
    const start = name ?? prefix ?? ''
    const [position = readCursor(query.after, start)] = cursors.read(query) ?? []
    if (position !== null && !isPositionUnder(position, start))
      throw invalidCursorError(query.cursor)
    const entries = reads.holderPage(filter, { after: position, limit: limit + 1 })
    const last = entries.length > limit ? entries[limit - 1] : undefined
    const body = {
      holders: entries.slice(0, limit).map(entry => Holder.toObject(entry, heldBy(entry, reads))),
      next: writeCursor(last === undefined ? null : holderCursor(last)),
      revision: call.view.appliedIndex(),
    }
    const headers = cursors.headers(call, last ? [holderCursor(last)] : null, limit)
    return { status: 200, body: JSON.stringify(body), headers }
  },
})

/** A number pool and an address pool may have the same name. @throws Refused */
function inPool(name: string, reads: Reads): HolderFilter {
  const [numbers, addresses] = [reads.numberPool(name), reads.pool(name)]
  if (addresses === null) {
    if (numbers === null) throw poolNotFound('number', name)
    return { poolId: numbers.id }
  }
  const isShown = ({ networkId, poolId }: HolderEntry) => {
    const network = networkId === null ? null : reads.network(networkId)
    if (network === null) return poolId === numbers?.id
    const isAlike = network.vrfId === addresses.vrfId && network.family === addresses.family
    return isAlike && rangeContains(networkRange(addresses), networkRange(network))
  }
  return { isShown }
}

const releaseHolder = defineRoute({
  method: 'POST',
  paths: [`${PATH}/release`],
  id: 'releaseHolder',
  tag,
  summary: 'Let go of what a holder has',
  description: 'The last holder releases its address or number, or deletes its network.',
  permission: 'release',
  previewable: true,
  scoped: true,
  body: Type.Object(
    { name: holderName, ...place, ip: Type.Optional(addressText) },
    { title: 'HolderRelease', ...noExtraFields },
  ),
  example: { name: 'prod/web-1' },
  answers: {
    200: {
      description: 'Also for an unknown holder.',
      schema: Type.Object({ released }, { title: 'HoldersReleased', ...noExtraFields }),
    },
  },
  handle: async (call, { body }) => {
    const { name, network_id: id, pool = null, ip = null } = body
    const networkId = id === undefined ? null : requireId('Network', id)
    const command = { type: 'holder.release', name, networkId, pool, ip } as const
    for (let [part, total] = [0, 0]; ; part++) {
      const { result, headers } = await submit(call, command, body, part)
      const { released, next } = expectResult(result, 'holders')
      total += released
      if (next === null || released === 0)
        return { status: 200, body: JSON.stringify({ released: total }), headers }
    }
  },
})

const keepHolders = defineRoute({
  method: 'POST',
  paths: [`${PATH}/keep`],
  id: 'keepHolders',
  tag,
  summary: 'Clean up: of the names that start with a prefix, keep only these',
  description:
    'Read `revision` from the list of holders before you list what to keep: holders that were requested after it stay too.',
  permission: 'release',
  scoped: true,
  body: Type.Object(
    {
      prefix: Type.String({
        ...prefix,
        description: 'Names that start so. It must end with a separator, such as `/`.',
      }),
      keep: Type.Array(holderName),
      revision,
      network_ids: Type.Optional(
        Type.Array(idSchema('net-123'), { minItems: 1, maxItems: BULK_STEPS_MAX }),
      ),
      after,
    },
    { title: 'HolderCleanUp', ...noExtraFields },
  ),
  example: { prefix: 'ci/', keep: ['ci/job-81'], revision: 1 },
  answers: {
    200: {
      description: `Up to ${HOLDERS_PER_COMMAND} holders were looked at.`,
      schema: Type.Object({ released, next }, { title: 'HoldersCleanedUp', ...noExtraFields }),
    },
  },
  handle: async (call, { body }) => {
    requireFinalSeparator(body.prefix)
    const command = {
      type: 'holder.keep' as const,
      prefix: body.prefix,
      keep: body.keep,
      untilRevision: body.revision,
      networkIds: body.network_ids?.map(id => requireId('Network', id)) ?? null,
      after: readCursor(body.after, body.prefix),
    }
    const { result, headers } = await submit(call, command, body)
    const { released, next } = expectResult(result, 'holders')
    return { status: 200, body: JSON.stringify({ released, next: writeCursor(next) }), headers }
  },
})

/** Without a separator, a clean-up of `ci/runner-3` would release the holders of `ci/runner-30`. @throws ApiError 400 */
function requireFinalSeparator(text: string): void {
  if (FINAL_SEPARATOR.test(text)) return
  const clause = `it must end with a separator, as in ${text}/, because it would also match ${text}0; release other holders by name with POST ${PATH}/release`
  throw invalidValueError('prefix', text, clause)
}

function writeCursor(cursor: string | null): string | null {
  return cursor === null ? null : Buffer.from(cursor).toString('base64url')
}

/** @throws ApiError 400 */
function readCursor(text: string | undefined, prefix: string): string | null {
  if (text === undefined) return null
  const cursor = Buffer.from(text, 'base64url').toString()
  if (isPositionUnder(cursor, prefix)) return cursor
  throw invalidValueError('after', text, 'it must be the `next` of an answer to the same request')
}

function isPositionUnder(position: string, prefix: string): boolean {
  return parseHolderCursor(position)?.name.startsWith(prefix) ?? false
}

export const holderRoutes: readonly Route[] = [listHolders, releaseHolder, keepHolders]
