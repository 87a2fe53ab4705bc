// The encoding of commands and history records (Changes) about regions (10.X.Y.0/24 networks) and their hosts.

import { type Change, type Command, commandVersionOf } from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { parseChangeLine, serializeChange } from '../../../src/store/tables/change-encoding.js'
import { changeRow } from '../../support/ledger-rows-samples.js'
import { t } from '../../support/tap.js'

t.test('host details round-trip, and need command version 6', async t => {
  const emptyUpdate: Command = { type: 'allocation.update', id: 1, ifRevision: null, set: {} }
  const hostUpdate: Command = { ...emptyUpdate, set: { owner: 'ops', host: { notes: null } } }
  t.strictSame(decodeCommand(encodeCommand(hostUpdate)), hostUpdate)
  t.strictSame([commandVersionOf(emptyUpdate), commandVersionOf(hostUpdate)], [1, 6])
})

t.test('a corrupt command throws', async t => {
  const region = { name: 'a', owner: null, description: null, tags: [] }
  const create = encodeCommand({ type: 'region.create', place: { cidr: '10.1.0.0/24' }, region })
  const comment = encodeCommand({
    type: 'comment.create',
    resourceType: 'host',
    resourceId: 1,
    text: 'a',
  })
  const update = { type: 'region.update', id: 1, ifRevision: null, set: {} } as const
  const host = encodeCommand({
    type: 'host.update',
    id: 1,
    ifRevision: null,
    set: { host: { notes: 'n' } },
  })
  // An encoded command is an array. In `create`, element 1 is the CIDR and element 2 the country.
  const damaged: [string, unknown[]][] = [
    ['both a CIDR and a country', create.with(2, 'US')],
    ['neither a CIDR nor a country', create.with(1, null)],
    ['an unknown status', [...encodeCommand(update).slice(0, 3), { status: 'active' }]],
    ['a comment on a country', comment.with(1, 0)],
    ['an unknown host field', host.with(4, { host: { color: 'red' } })],
    ['host details that are not an object', host.with(4, { host: 7 })],
    ['too few fields', comment.slice(0, 3)],
  ]
  for (const [what, fields] of damaged) t.throws(() => decodeCommand(fields), what)
})

t.test('a history record appends its region id after the user id, only if it has one', async t => {
  const change = changeRow({ revision: 3, n: 0, timeMs: 5 })
  const userOrigin = { ...change.origin, userId: 9 }
  const rows: [what: string, fieldCount: number, Change][] = [
    ['neither', 11, change],
    ['a user', 12, { ...change, origin: userOrigin }],
    ['a region', 13, { ...change, regionId: 4 }],
    ['both', 13, { ...change, origin: userOrigin, regionId: 4 }],
  ]
  for (const [what, fieldCount, row] of rows) {
    const line = serializeChange(row)
    t.equal(JSON.parse(line).length, fieldCount, what)
    t.strictSame(parseChangeLine(line), row, what)
  }
  // Element 11 is the user id.
  t.equal(JSON.parse(serializeChange({ ...change, regionId: 4 }))[11], null)
  t.throws(() => parseChangeLine(JSON.stringify([...Array(14)])), /11 to 13 fields/)
})
