// Tests rows that meet something that exists: what is applied, what is named, and what an undo brings back.

import xlsx from 'node-xlsx'
import type { Test } from 'tap'
import { noChoices } from '../../src/import/choices.js'
import { t } from '../support/tap.js'
import { type Entry, Importer, type Preview } from './importer.js'

const overwrite = { existing: 'overwrite' } as const
const clearEmpty = { ...noChoices, clearEmpty: true }
const vrf = 'default'
const network = '10.51.0.0/24'
const fileOf = (...entries: Entry[]): string => JSON.stringify({ revision: 1, entries })
const host = (last: number, fields: Entry = {}): Entry => ({
  entry: 'address',
  vrf,
  network,
  address: `10.51.0.${last}`,
  ...fields,
})
const said = ({ rows }: Preview): string[] =>
  rows.map(({ result, reason }) => `${result}: ${reason ?? ''}`)

async function having(t: Test, ...entries: Entry[]): Promise<Importer> {
  const importer = await Importer.start(t)
  importer.import(fileOf(...entries))
  return importer
}

function planOf(text: string, year: number): Entry[] {
  const [description, expires_at] = [text, `${year}-01-01T00:00:00Z`]
  const details = { title: text, tags: [text], custom_fields: { [text]: year } }
  return [
    { entry: 'vrf', vrf, description, ...details },
    { entry: 'network', vrf, network, hold_hours: year % 10 },
    { entry: 'region', vrf, network, name: text, status: 'Active' },
    { entry: 'pool', kind: 'ip', pool: 'blocks', vrf, network, strategy: 'first', description },
    host(5, {
      hostname: text,
      expires_at,
      mac: `02:00:00:00:00:${year % 100}`,
      host_details: { notes: text },
    }),
    host(20, { entry: 'range', last_address: '10.51.0.29', description }),
    { entry: 'block', vrf, network, block: '10.51.0.64/28', owner: text },
    host(9, { entry: 'reservation', owner: 'system', expires_at, description, host_owner: text }),
    { entry: 'pool', pool: 'depot', kind: 'vlan', number: 10, last_number: 19, description },
    { entry: 'number', pool: 'depot', kind: 'vlan', number: '10', name: text, ...details },
    { entry: 'tag', name: 'tenant=birch', ...details },
    { entry: 'field', applies_to: 'ip', name: 'shelf', type: 'select', options: [text] },
  ]
}

t.test('every kind of entry is edited in one file, and undone', async t => {
  const [before, after] = [planOf('old', 2091), planOf('new', 2092)]
  const importer = await having(t, ...before)
  const resultsOf = ({ rows }: Preview) => [...new Set(rows.map(({ result }) => result))]
  const conflicts = () => importer.entries('&state=conflict')
  t.same(resultsOf(importer.preview(fileOf(...before), overwrite)), ['same'])
  t.same(resultsOf(importer.preview(fileOf(...after), { existing: 'keep' })), ['left-out'])
  t.same(resultsOf(importer.import(fileOf(...after), overwrite)), ['change'])
  t.strictSame([await importer.entries(), await conflicts()], [after, []])
  importer.undo()
  t.strictSame([await importer.entries(), await conflicts()], [before, []])
})

t.test('an empty cell clears only in our own export, and only on request', async t => {
  const importer = await having(t, host(5, { owner: 'Ann', description: 'Scale', tags: ['loan'] }))
  const file = 'entry,vrf,address,owner\naddress,default,10.51.0.5,\n'
  t.same(said(importer.import('IP,Owner,Tags,Description\n10.51.0.5,,,Scale', overwrite)), [
    'same: ',
  ])
  t.same(said(importer.import(file)), [
    'left-out: it already exists: owner is Ann here and empty in the file',
  ])
  t.match(importer.import(file, overwrite, clearEmpty).rows, [
    { reason: 'owner: empty instead of Ann', changes: [{ field: 'owner', from: 'Ann', to: '' }] },
  ])
  t.strictSame(await importer.entries('&entries=address'), [
    host(5, { description: 'Scale', tags: ['loan'] }),
  ])
})

t.test('another device fills in nothing', async t => {
  const importer = await having(
    t,
    host(5, { hostname: 'upper-1' }),
    host(6, { mac: '02:00:00:00:00:06' }),
  )
  const resultOf = (row: string) =>
    importer.preview(`IP,Hostname,MAC,Owner\n${row}`).rows[0]?.result
  t.equal(resultOf('10.51.0.5,upper-10,02:00:00:00:00:01,Bob'), 'left-out')
  t.equal(resultOf('10.51.0.6,other-host,02:00:00:00:00:01,Bob'), 'left-out')
  t.equal(resultOf('10.51.0.5,UPPER-1.example.com,02:00:00:00:00:01,Bob'), 'change')
  t.equal(resultOf('10.51.0.6,other-host,02:00:00:00:00:06,Bob'), 'change')
})

t.test('what cannot be applied is named', async t => {
  const pool = { entry: 'pool', pool: 'depot', kind: 'vlan', number: 10, last_number: 19 }
  const importer = await having(t, pool, host(5, { hostname: 'scale' }))
  const check = (file: string, reason: RegExp) =>
    t.match(importer.preview(file, overwrite).rows.at(-1), { result: 'left-out', reason })
  check(fileOf({ ...pool, kind: 'asn' }), /kind is .*vlan.* here and .* cannot change that$/)
  check(fileOf(pool, { ...pool, description: 'x' }), /the rows differ in description/)
  check(fileOf(host(5, { hostname: 'the scale', description: null })), /no valid host name$/)
  t.match(importer.preview(fileOf(host(5, { nat_inside: '10.51.0.99' })), overwrite).rows.at(-1), {
    result: 'refused',
    reason: /10.51.0.99 is missing$/,
  })
  check('IP,Hostname,Expires\n10.51.0.5,scale,2091-01-01', /only our own export gives an expiry/)
})

t.test('a status replaces another, and "active" removes it', async t => {
  const importer = await Importer.start(t)
  for (const [status, tag] of [
    ['deprecated', 'status=deprecated'],
    ['reserved', 'status=reserved'],
    ['up', 'status=reserved'],
    ['Active'],
  ]) {
    importer.import(`IP,Hostname,Status\n10.55.0.5/24,scale,${status}`, overwrite)
    t.same((await importer.entries('&entries=address'))[0]?.tags, tag && [tag], `${status}`)
  }
})

t.test('an undo brings back no expiry that has passed', async t => {
  const importer = await having(t, host(5, { expires_at: '2091-01-01T00:00:00Z' }))
  importer.import(fileOf(host(5, { expires_at: null })), overwrite)
  importer.harness.gateway.timeMs = Date.UTC(2092, 0)
  importer.undo()
  t.strictSame(await importer.entries('&entries=address'), [host(5)])
  t.equal(
    importer.harness.gateway.store.reads.imports.newest().filter(one => one.kept === 1).length,
    1,
  )
})

t.test('NAT goes by address, in whatever order, and never by an old id', async t => {
  const chain = [
    host(1, { nat_inside: '10.51.0.2' }),
    host(2, { nat_inside: '10.51.0.2@a@b' }),
    host(2, { vrf: 'a@b' }),
  ]
  const importer = await having(t, ...chain)
  t.strictSame(await importer.entries('&entries=address'), chain)
  t.match(said(importer.import(fileOf(host(3, { custom_fields: { nat_inside: 1 } })))), [
    /^add: .* by an id/,
  ])
  t.strictSame(await importer.entries('&network=10.51.0.3/32'), [host(3)])
  const circle = [host(4, { nat_inside: '10.51.0.5' }), host(5, { nat_inside: '10.51.0.4' })]
  t.match(said(importer.import(fileOf(...circle))), [
    /^add: .* no NAT/,
    /^refused: .* is missing, so it has no NAT/,
    'add: ',
  ])
  importer.import(fileOf(...circle))
  t.strictSame(await importer.entries('&network=10.51.0.4/31'), circle)
})

t.test('a run or block stays whole around the gateway', async t => {
  const run = host(4, { entry: 'range', last_address: '10.51.0.7' })
  for (const entry of [run, { entry: 'block', vrf, network, block: '10.51.0.4/30' }]) {
    const plan = [
      { entry: 'vrf', vrf },
      { entry: 'network', vrf, network, gateway: '10.51.0.5' },
      entry,
    ]
    const importer = await having(t, ...plan)
    t.strictSame(await importer.entries(), plan)
    importer.undo()
    t.strictSame(await importer.entries(), plan.slice(0, 1))
  }
})

t.test('a workbook stays ours with a sheet of notes, a typed day and fewer columns', async t => {
  const importer = await having(t, host(5))
  const day = { t: 'n', v: 69_765, z: 'yyyy-mm-dd' }
  const file = xlsx.build([
    { name: 'Notes', data: [['Ask Ann']], options: {} },
    {
      name: 'Addresses',
      data: [
        ['entry', 'address', 'expires_at'],
        ['address', '10.51.0.5', day],
      ],
      options: {},
    },
  ])
  const preview = importer.preview(file, overwrite)
  t.same(said(preview), ['change: expires: 2091-01-03T00:00:00Z'], 'the end of 2 January')
  t.same(preview.notes, ["Sheet 'Notes' is no part of the export and is left out."])
})

t.test('an undo brings back a value that is older than its definition', async t => {
  const before = host(5, { custom_fields: { shelf: 'top' } })
  const importer = await having(t, before, {
    entry: 'field',
    applies_to: 'ip',
    name: 'shelf',
    type: 'number',
  })
  importer.import(fileOf(host(5, { custom_fields: { shelf: 3 } })), overwrite)
  t.match(await importer.entries('&entries=address'), [{ custom_fields: { shelf: 3 } }])
  importer.undo()
  t.strictSame(await importer.entries('&entries=address'), [before])
})

t.test('an undo does not end a hold that its network adopted', async t => {
  const hold = host(5, { entry: 'hold', expires_at: '2091-01-01T00:00:00Z' })
  const importer = await having(t, hold)
  importer.import(fileOf({ entry: 'network', vrf, network: '10.51.0.0/28' }))
  importer.undo()
  t.strictSame(await importer.entries('&entries=hold'), [{ ...hold, network: '10.51.0.0/24' }])
})

t.test('the hold of a block comes back around the networks inside it', async t => {
  const importer = await having(t, host(5))
  const before = await importer.entries()
  const place = { vrf, network: '10.51.0.0/24', block: '10.51.0.16/28' }
  const hold = { entry: 'hold', ...place, expires_at: '2091-01-01T00:00:00Z' }
  const { rows } = importer.import(
    fileOf(hold, { entry: 'network', vrf, network: '10.51.0.16/29' }),
  )
  t.has(rows, [{ result: 'add' }, { result: 'add' }])
  t.has(await importer.entries('&entries=hold'), [hold])
  importer.undo()
  t.strictSame(await importer.entries(), before)
})

t.test("an old export cuts short neither a holder's time nor another host's", async t => {
  const [sooner, later] = ['2091-01-01T00:00:00Z', '2092-01-01T00:00:00Z']
  const plan = (expires_at: string, hostname: string) => [
    host(5, { expires_at, holders: ['vm'] }),
    host(6, { expires_at, hostname }),
    host(7, { expires_at }),
  ]
  const importer = await having(t, ...plan(later, 'new'))
  t.match(said(importer.import(fileOf(...plan(sooner, 'old')), overwrite)), [
    /ipam renew$/,
    /ipam renew$/,
  ])
  t.same(
    (await importer.entries('&entries=address')).map(one => one.expires_at),
    [later, later, sooner],
  )
})

t.test('a gateway of our own export that is not applied is not left free', async t => {
  const importer = await having(t, { entry: 'network', vrf, network, gateway: '10.51.0.1' })
  importer.import(fileOf({ entry: 'network', vrf, network, gateway: '10.51.0.2' }))
  t.strictSame(await importer.entries('&entries=address'), [host(2, { description: 'Gateway' })])
})
