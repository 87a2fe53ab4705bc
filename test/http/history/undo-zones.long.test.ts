// POST /api/v1/changes/{revision}/undo for DNS zones and records.
import type { Test } from 'tap'
import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import type { Command, TransactionStep } from '../../../src/ledger/index.js'
import { mayBeUndone } from '../../../src/service/history/undo/steps.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

type ZoneChanges = Command<'zone.update'>['set']
type Steps = readonly TransactionStep[]

const name = 'lab.example'
const red = { type: 'vrf.create', name: 'red', description: null } as const
const key = { tsigKey: 'key', tsigSecret: 'one' }
const all = {
  ...{ vrf: 'red', networks: ['10.0.0.0/24'], ttl: 0, ns: ['ns'], nsTtl: 7 },
  ...{ contact: 'ada@lab.example', secondaries: ['[fd00::5]:5300'] },
}
const create = (set: ZoneChanges = {}) => ({ type: 'zone.create', name, set }) as const
const update = (set: ZoneChanges) => ({ type: 'zone.update', name, ifRevision: null, set }) as const
const remove = { type: 'zone.delete', name, ifRevision: null } as const
const record = (recordType: Command<'record.create'>['recordType'], data: string) =>
  ({ type: 'record.create', zone: name, name: '*', recordType, data }) as const
const drop = (id: number) => ({ type: 'record.delete', zone: name, id }) as const

const edit = (id: number, set: Command<'record.update'>['set']) =>
  ({ type: 'record.update', zone: name, id, ifRevision: null, set }) as const
const addresses = [1, 2, 3].map(n => record('A', `10.0.0.${n}`))
const strings = { ...record('TXT', ''), strings: 'a "\\255"', ttl: 30 }

async function start(t: Test) {
  const { harness, gateway } = await startImportServer(t)
  const { store } = gateway
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  return {
    store,
    /** @returns the revision */
    async apply(steps: Steps): Promise<number> {
      if (steps.length > 0)
        await gateway.submit({ type: 'transaction', steps }, { ...jobSubmitContext, origin })
      return store.appliedIndex()
    },
    undo: (revision: number) => harness.call('POST', `/api/v1/changes/${revision}/undo`, {}),
    state: () => [
      ...store.reads
        .zones()
        .all()
        .map(({ id, changed, floor, createdMs, updatedMs, revision, ...terms }) => terms),
      ...store.reads.rows.dnsRecords
        .all()
        .map(one => `${one.name} ${one.type} ${one.data} ${one.ttl} ${one.strings}`)
        .sort(),
    ],
  }
}

const records = [record('MX', '0 .'), record('SRV', '0 5 53 localhost.'), record('TXT', 'a b')]
const undone: Record<string, readonly [before: Steps, change: Steps]> = {
  'a new zone': [[red], [create(all)]],
  'an edit of every field': [[red, create()], [update(all)]],
  'an edit of a zone with a key': [[create(key)], [update({ ttl: 5 })]],
  'a new record': [[create()], [record('CNAME', 'localhost.')]],
  'an edit of a record': [
    [create(), strings],
    [edit(1, { name: 'www', recordType: 'NS', data: 'localhost.', ttl: null })],
  ],
  'the TTL of a set': [[create(), ...addresses], [edit(2, { ttl: 30 })]],
  'a record that brought its set a TTL': [
    [create(), ...addresses],
    [{ ...record('A', '10.0.0.4'), ttl: 30 }],
  ],
  'a move into a set with another TTL': [
    [create(), ...addresses, { ...record('A', '10.0.0.4'), name: 'x', ttl: 30 }],
    [edit(4, { name: '*' })],
  ],
  'a deleted TXT with strings': [[create(), strings], [drop(1)]],
  'a zone made with its records': [[], [create(), ...records]],
  'a zone deleted with its records': [
    [create(), ...records],
    [update({ ttl: 5 }), drop(1), drop(2), drop(3), remove],
  ],
  'a CNAME in place of another record': [
    [create(), record('A', '10.0.0.1')],
    [drop(1), record('CNAME', 'web')],
  ],
}

for (const [what, [before, change]] of Object.entries(undone))
  t.test(`${what} is undone and redone`, async t => {
    const { store, apply, undo, state } = await start(t)
    await apply(before)
    const old = state()
    await apply(change)
    const changed = state()
    t.strictNotSame(changed, old)
    for (const expected of [old, changed]) {
      t.ok(store.reads.changesBefore(null, 1).every(mayBeUndone))
      t.match(await undo(store.appliedIndex()), { status: 200 })
      t.strictSame(state(), expected)
    }
  })

const lostSecret = /not-undoable/
const refused: Record<string, readonly [before: Steps, change: Steps, later: Steps, RegExp]> = {
  'deleting a zone with a key': [
    [create(key)],
    [remove],
    [],
    /secret that the TSIG key key of the zone lab.example/,
  ],
  'removing a key': [[create(key)], [update({ tsigKey: null, ttl: 5 })], [], lostSecret],
  'another key': [[create(key)], [update({ ...key, tsigKey: 'other' })], [], lostSecret],
  'another secret': [[create(key)], [update({ ...key, tsigSecret: 'two' })], [], lostSecret],
  'a key that got another secret since': [
    [create()],
    [update(key)],
    [update({ ...key, tsigSecret: 'two' })],
    /changed-since/,
  ],
  'a zone that has records by now': [[], [create()], records, /zone-has-records/],
  'a zone that is gone': [[], [create()], [remove], /changed-since/],
  'a zone that was made again': [[], [create()], [remove, create()], /changed-since/],
  'a record that was edited since': [
    [create()],
    records,
    [edit(3, { data: 'c' })],
    /changed-since/,
  ],
  'a record that is gone': [[create()], records, [drop(2)], /changed-since/],
  'a record whose zone is gone': [
    [create(), record('TXT', 'a')],
    [drop(1)],
    [remove],
    /zone of \*.lab.example has been deleted/,
  ],
  'a zone whose VRF is gone': [
    [red, create(all)],
    [remove],
    [{ type: 'vrf.delete', id: 2, ifRevision: null }, red],
    /VRF of the zone/,
  ],
}

for (const [what, [before, change, later, message]] of Object.entries(refused))
  t.test(`${what} is not undone`, async t => {
    const { apply, undo, state } = await start(t)
    await apply(before)
    const revision = await apply(change)
    await apply(later)
    const old = state()
    t.match(await undo(revision), { status: 409, text: message })
    t.strictSame(state(), old)
  })
