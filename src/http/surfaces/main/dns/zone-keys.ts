// /api/v1/zones/{name}/keys: the keys with which programs send DNS updates (RFC 2136).
import { type Static, Type } from '@sinclair/typebox'
import { type Command, type ZoneKey as KeyRow, losses } from '../../../../ledger/index.js'
import {
  expectResult,
  keyWithSecret,
  newKeySecret,
  otherZonesOfKey,
  Refused,
  requireZone,
  standingOfKey,
} from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { idSchema, listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { noStoreHeaders } from '../../../answer/send.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { formatId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'
import { secret, word, words } from './zone-views.js'

const common = { tag: 'DNS', scoped: true } as const
const PATH = '/api/v1/zones/:name/keys'
const strings = listOf(Type.String())

const NewZoneKey = Type.Object(
  {
    name: word('Identifies the key in all zones.'),
    names: words(
      'The names that it may change, relative to the zone. `@` is the zone itself. A label `*` stands for one or more labels, and at the end also for none.',
    ),
    types: words('The types of record that it may change, or ANY.'),
    transfer: Type.Optional(
      Type.Boolean({
        description: 'It may also transfer the whole zone, from any address that may ask.',
      }),
    ),
    secret: Type.Optional({
      ...secret,
      description: 'One that clients have already. Default: a new one.',
    }),
    existing: Type.Optional(
      Type.Boolean({
        description:
          'Add the key of this name from another zone. Its secret is neither changed nor shown.',
      }),
    ),
  },
  { title: 'NewZoneKey', ...noExtraFields },
)

const ZoneKey = view<Omit<KeyRow, 'secret'>, Call>('ZoneKey', {
  id: [idSchema('zone-key-1'), ({ id }) => formatId.other('zone-key', id)],
  name: [Type.String(), ({ name }) => name],
  zone: [
    Type.String(),
    ({ zoneId }, call) =>
      call.view.reads.zones().byId(zoneId)?.name ?? formatId.other('zone', zoneId),
  ],
  algorithm: [
    Type.String({ description: 'HMAC with SHA-1, SHA-224, SHA-384 or SHA-512 is taken too.' }),
    () => 'hmac-sha256',
  ],
  names: [strings, ({ names }) => names],
  types: [strings, ({ types }) => types],
  transfer: [Type.Boolean(), ({ mayTransfer }) => mayTransfer],
  owner: [stringOrNull, (key, call) => standingOf(key, call).owner],
  stopped_reason: [
    Type.String({
      nullable: true,
      enum: [...losses, null],
      description:
        'What its owner has lost; null while its updates are taken. A key without an owner has `right-lost` while sign-in is required.',
    }),
    (key, call) => standingOf(key, call).loss,
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
})

const MadeZoneKey = Type.Object(
  {
    ...ZoneKey.schema.properties,
    secret: Type.String({ description: 'In base64. Empty with `existing`.' }),
  },
  { title: 'MadeZoneKey', ...noExtraFields },
)

const ListedZoneKey = Type.Object(
  {
    ...ZoneKey.schema.properties,
    other_zones: Type.Optional({
      ...strings,
      description: 'The other zones of this key that you may see. Absent if there are none.',
    }),
  },
  { title: 'ListedZoneKey', ...noExtraFields },
)

const createZoneKey = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createZoneKey',
  summary: 'Make a key for DNS updates',
  description:
    'Only this response shows its secret. The key is yours, and works only while you may manage the zone. The owner of a key of another zone, or an admin, adds it to this zone by giving its name and either `existing` or its secret.',
  permission: 'update',
  body: NewZoneKey,
  example: { name: 'certs', names: ['_acme-challenge.*'], types: ['TXT'] },
  answers: { 201: { description: 'The new key, with its secret.', schema: MadeZoneKey } },
  handle: async (call, { body }) => {
    const { result, headers } = await submit(call, await createOrShare(call, body), body)
    const { key } = expectResult(result, 'zone-key')
    const shown = {
      ...ZoneKey.toObject(key, call),
      secret: body.existing ? '' : storedSecretOf(call, key),
    }
    return { status: 201, body: JSON.stringify(shown), headers: [...headers, ...noStoreHeaders] }
  },
})

const listZoneKeys = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listZoneKeys',
  summary: "List a zone's keys for DNS updates",
  permission: 'read',
  reads: true,
  formerSchemas: [ZoneKey.schema],
  answers: { 200: { description: 'Without their secrets.', schema: listOf(ListedZoneKey) } },
  handle: call => {
    const { id } = requireZone(call.access, call.param('name'))
    const keys = call.view.reads
      .zones()
      .keys()
      .filter(({ zoneId }) => zoneId === id)
    const listed = keys.map(key => {
      const others = otherZonesOfKey(call.access, key)
      return { ...ZoneKey.toObject(key, call), ...(others.length > 0 && { other_zones: others }) }
    })
    return { status: 200, body: JSON.stringify(listed) }
  },
})

const deleteZoneKey = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:key`],
  id: 'deleteZoneKey',
  summary: 'Delete a key for DNS updates',
  description:
    'The records that it made stay. Without `all_zones`, the key remains valid in its other zones.',
  query: Type.Object({
    all_zones: Type.Optional(
      Type.Boolean({
        description:
          "Delete the key from all of its zones. Allowed for the key's owner, managers and admins.",
      }),
    ),
  }),
  permission: 'update',
  previewable: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async (call, { query }) => {
    const type = query.all_zones ? 'zone-key.revoke' : 'zone-key.delete'
    const target = { zone: call.param('name'), name: call.param('key') }
    const { headers } = await submit(call, { type, ...target }, null)
    return { status: 204, body: null, headers }
  },
})

/** A request that repeats a key's name and secret adds the zone to that key. */
async function createOrShare(call: Call, body: Static<typeof NewZoneKey>): Promise<Command> {
  const { name, names, types, transfer: mayTransfer = false } = body
  const terms = { zone: call.param('name'), name, names, types, mayTransfer }
  if (body.existing) {
    if (body.secret === undefined) return { type: 'zone-key.share', ...terms, matchedId: null }
    const reason = 'cannot be combined with a secret, because the key keeps its own'
    throw new Refused({ code: 'invalid', field: 'existing', value: 'true', reason })
  }
  if (body.secret !== undefined) {
    // The key may just have been created on another node.
    await call.awaitLinearizableRead()
    const matched = keyWithSecret(call.access, name, body.secret)
    if (matched !== null) return { type: 'zone-key.share', ...terms, matchedId: matched.id }
  }
  const sealed = call.app.service.secrets.seal(body.secret ?? newKeySecret(call.access), 'tsig')
  return { type: 'zone-key.create', ...terms, secret: sealed }
}

function standingOf(key: Omit<KeyRow, 'secret'>, { access, app }: Call) {
  return standingOfKey(access, key, app.options.auth === 'open')
}

/** A retry gets the secret of the first try. @throws ApiError 409 */
function storedSecretOf({ app, view }: Call, { id, name }: Pick<KeyRow, 'id' | 'name'>): string {
  const stored = view.reads
    .zones()
    .keysNamed(name)
    .find(key => key.id === id)
  const opened = stored ? app.service.secrets.open(stored.secret, 'tsig') : null
  if (opened !== null) return opened
  throw new ApiError(
    409,
    'secret-shown-before',
    'An earlier try with this Idempotency-Key made the key, and its secret cannot be shown again; make another one with a new Idempotency-Key.',
  )
}

export const zoneKeyRoutes: readonly Route[] = [createZoneKey, listZoneKeys, deleteZoneKey]
