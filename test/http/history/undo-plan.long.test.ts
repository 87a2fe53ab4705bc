// POST /api/v1/changes/{revision}/undo for ranges, reservations' details, VLANs, creations and reshaped networks.

import type { Test } from 'tap'
import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import type { Command } from '../../../src/ledger/index.js'
import { serve } from '../../ledger/dhcp-commands.js'
import { grant } from '../../ledger/granted.js'
import { subnet } from '../../ledger/office.js'
import { block, pool } from '../../ledger/world.js'
import { entriesOfExport } from '../../support/export-entries.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

const noDetails = { hostname: null, description: null, tags: [], ttlMs: null }
const first = { id: 1, ifRevision: null }
const allocate = (address: string, vrf = 'default'): Command => ({
  ...{ type: 'allocation.create', networkId: 0, ...noDetails },
  place: { vrf, address, outside: true },
})
const network = (cidr: string): Command => ({
  ...{ type: 'subnet.create', vrf: 'default', cidr, description: null, tags: [] },
  subnet: { gateway: null, vlanId: null, location: null, customFields: {} },
})
const editNetwork = (set: Command<'subnet.update'>['set']): Command => ({
  type: 'subnet.update',
  ...first,
  set,
})
const createRange: Command = {
  ...{ type: 'range.create', networkId: 1, vrf: '', outside: false },
  ...{ first: '10.0.0.200', last: '10.0.0.220' },
  details: { name: 'printers', tags: ['a'], customFields: { floor: 2 } },
}
const createVrf: Command = { type: 'vrf.create', name: 'lab', description: null }
const vlan30: readonly Command[] = [
  {
    ...{ type: 'number-pool.create', name: 'vlans', description: null, kind: 'vlan' },
    ...{ format: null, administrator: null, rangeStart: 1, rangeEnd: 99 },
  },
  { type: 'number.allocate', pool: 'vlans', value: '30', description: null, owner: null },
]
const vlan = { pool: 'vlans', value: '30', ifRevision: null }
const inVlan30 = [...vlan30, editNetwork({ vlanClaimId: 1 })]
const reserve: Command = {
  ...{ type: 'reservation.add', uid: 'r', networkId: 1, ip: '10.0.0.140', reason: 'soon' },
  ...{ expiresMs: null, details: { hostname: 'db', tags: ['b'], customFields: { rack: 4 } } },
}
const editReservation: Command = {
  ...{ type: 'reservation.update', ...first },
  set: { reason: null, expiresMs: 4e12, hostname: null, owner: 'Ann', customFields: { unit: 1 } },
}
const run: Command = { type: 'allocation.create', networkId: 1, place: { count: 9 }, ...noDetails }
const open: Command = { type: 'range.open', ...first }
const grow: Command = { type: 'network.resize', ...first, cidr: '10.0.0.0/23' }
const shrink: Command = { type: 'network.resize', ...first, cidr: '10.0.0.0/25' }
const split: Command = { type: 'network.split', ...first, prefixLength: 26 }
const move: Command = { type: 'network.move', ...first, vrf: 'lab' }
const merge: Command = { type: 'network.merge', ...first, others: [2] }
const mia: Command = { type: 'service-account.create', username: 'mia', role: 'member' }
/** The network 2, with a VLAN, a named gateway, a range and a DHCP scope. */
const networkWithAll = {
  type: 'transaction',
  steps: [
    ...vlan30.slice(1),
    { ...subnet('10.0.1.0/24', { gateway: '10.0.1.1' }), vlanClaimId: 1 },
    allocate('10.0.1.1'),
    { ...createRange, networkId: 2, first: '10.0.1.200', last: '10.0.1.220' },
    serve(2, { rangeIds: [2] }),
  ],
} as Command
const contents = [
  editNetwork({ gateway: '10.0.0.254' }),
  allocate('10.0.0.130'),
  reserve,
  createRange,
]

/** Starts with the network 10.0.0.0/24. */
async function start(t: Test) {
  const { harness, gateway } = await startImportServer(t)
  /** @returns the last command's revision */
  const apply = async (...commands: readonly Command[]) => {
    let revision = 0
    for (const command of commands) {
      const origin = { actor: 'system', clientAddress: null, userAgent: null }
      const outcome = await gateway.submit(command, { ...jobSubmitContext, origin })
      if (!outcome.ok) throw new Error(JSON.stringify(outcome))
      revision = outcome.revision
    }
    return revision
  }
  return {
    firstRevision: await apply(network('10.0.0.0/24')),
    apply,
    undo: (revision = gateway.store.appliedIndex()) =>
      harness.call('POST', `/api/v1/changes/${revision}/undo`, {}),
    get: (path: string) => harness.call('GET', path),
    state: async () =>
      entriesOfExport(await (await fetch(`${harness.url}/api/v1/export?format=json`)).text()),
  }
}

const undone: { readonly [name: string]: readonly [before: readonly Command[], change: Command] } =
  {
    'creating a range': [[], createRange],
    'editing a range': [
      [createRange],
      {
        type: 'range.update',
        ...first,
        set: { last: '10.0.0.201', name: null, customFields: { x: 1 } },
      },
    ],
    'deleting a range': [[createRange], { type: 'range.delete', ...first }],
    'opening a run': [[run], open],
    'editing a reservation': [[reserve], editReservation],
    'cancelling a reservation': [[reserve], { type: 'reservation.cancel', ...first, reason: null }],
    'allocating a reservation': [[reserve], allocate('10.0.0.140')],
    'making all addresses usable': [[], editNetwork({ allUsable: true })],
    'naming a VLAN': [vlan30, editNetwork({ vlanClaimId: 1 })],
    'leaving a VLAN': [inVlan30, editNetwork({ vlanId: 31 })],
    'releasing a VLAN that a network has': [inVlan30, { type: 'number.release', ...vlan }],
    "a VLAN's new number": [
      inVlan30,
      { type: 'number.update', ...vlan, set: { value: '31', tags: ['x'] } },
    ],
    'allocating outside networks': [[], allocate('192.0.2.1')],
    'releasing outside networks': [
      [allocate('192.0.2.1')],
      { type: 'allocation.release', ...first },
    ],
    'growing a network': [contents, grow],
    'shrinking a network': [[], shrink],
    'moving a network': [[createVrf, ...contents, network('10.0.0.0/26')], move],
    'merging neighbours': [
      [...contents, subnet('10.0.1.0/24', { gateway: '10.0.1.1' }), allocate('10.0.1.5')],
      merge,
    ],
    'resizing, moving and editing at once': [
      [createVrf],
      { type: 'transaction', steps: [grow, move, editNetwork({ gateway: '10.0.1.1' })] } as Command,
    ],
  }

for (const [name, [before, change]] of Object.entries(undone))
  t.test(`${name} is undone and redone`, async t => {
    const { apply, undo, state } = await start(t)
    await apply(...before)
    const old = await state()
    await apply(change)
    const changed = await state()
    t.strictNotSame(changed, old)
    for (const expected of [old, changed]) {
      const { status, text } = await undo()
      t.equal(status, 200, text)
      t.strictSame(await state(), expected)
    }
  })

const undoneOnce: typeof undone = {
  'creating a network with all that comes with it': [vlan30.slice(0, 1), networkWithAll],
  "creating a network that adopts its parent's contents and gateway": [
    contents,
    subnet('10.0.0.128/25', { gateway: '10.0.0.254' }),
  ],
  'creating a network around others, and around an address outside them': [
    [allocate('10.0.1.5')],
    network('10.0.0.0/22'),
  ],
  'creating a pool': [[], pool('p', '10.8.0.0/16')],
  'making a network a pool': [[allocate('10.0.0.5')], pool('p', '10.0.0.0/24')],
  'taking a block': [[pool('p', '10.8.0.0/16')], block('p', 24)],
  'creating a number pool': [[], vlan30[0] as Command],
  'creating a VRF': [[], createVrf],
  'a merge that adopts an address, and passes a DHCP scope on': [
    [
      ...vlan30.slice(0, 1),
      networkWithAll,
      network('10.0.0.0/21'),
      allocate('10.0.2.9'),
      network('10.0.3.0/24'),
    ],
    { type: 'network.merge', id: 4, ifRevision: null, others: [2] },
  ],
  'giving a network to its parent': [
    [...contents, subnet('10.0.0.128/25', { gateway: '10.0.0.254' })],
    { type: 'network.delete', id: 2, ifRevision: null, toParent: true },
  ],
}

for (const [name, [before, change]] of Object.entries(undoneOnce))
  t.test(`${name} is undone`, async t => {
    const { apply, undo, state } = await start(t)
    await apply(...before)
    const old = await state()
    await apply(change)
    t.strictNotSame(await state(), old)
    const { status, text } = await undo()
    t.equal(status, 200, text)
    t.strictSame(await state(), old)
  })

t.test('a host that came after a merge goes to the former network that contains it', async t => {
  const { apply, undo, get } = await start(t)
  const revision = await apply(network('10.0.1.0/24'), merge)
  await apply(allocate('10.0.1.5'))
  t.equal((await undo(revision)).status, 200)
  t.match((await get('/api/v1/allocations/alloc-1')).json, { network_id: 'net-2' })
})

t.test('a split is undone by a merge', async t => {
  const { apply, undo, state } = await start(t)
  await apply(...contents)
  const old = await state()
  t.match(await undo(await apply(split)), { status: 200, json: { results: { length: 1 } } })
  t.strictSame(await state(), old)
})

t.test('a deleted network returns with its contents, also in the search index', async t => {
  const { apply, undo, state, get } = await start(t)
  const hold: Command = { type: 'allocation.release', ...first }
  await apply(editNetwork({ holdHours: 1 }), allocate('10.0.0.7'), hold, ...inVlan30)
  const listed = async (): Promise<unknown> =>
    (await get('/api/v1/addresses')).text.match(/"10\.0\.0\.\d+"/g)
  const deleteAndUndo = async (command: Command): Promise<void> => {
    const old = [await state(), await listed()]
    t.match(String(old[1]), '10.0.0.7')
    const revision = await apply(command)
    t.strictSame(
      await listed(),
      command.type === 'network.delete' ? ['"10.0.0.7"'] : null,
      'only a hold that passes on',
    )
    t.match(await undo(revision), { status: 200, json: { results: { length: 1 } } })
    t.strictSame([await state(), await listed()], old)
  }
  await deleteAndUndo({ type: 'network.delete', ...first })
  await apply(...contents)
  await deleteAndUndo({ type: 'network.delete-with-contents', ...first, ifContents: null })
})

t.test('a network whose VLAN is gone gets the bare number back', async t => {
  const { apply, undo, state } = await start(t)
  const revision = await apply(...inVlan30, editNetwork({ vlanId: 31 }))
  await apply({ type: 'number.release', ...vlan }, ...vlan30.slice(1))
  t.match(await undo(revision), { status: 409 }, 'not while another VLAN has that number')
  await apply({ type: 'number.release', ...vlan })
  t.equal((await undo(revision)).status, 200)
  t.match((await state())[1], { vlan: 30, vlan_pool: undefined })
})

const editPart: Command = { type: 'network.update', id: 3, ifRevision: null, set: { tags: ['x'] } }
/** The last of `upTo` is undone, after `since`. If there is none, the creation of the first network is. */
const refused: readonly (readonly [upTo: readonly Command[], since: readonly Command[], RegExp])[] =
  [
    [[run, open], [allocate('10.0.0.3')], /10.0.0.3/],
    [[createRange], [{ type: 'range.delete', ...first }], /changed-since/],
    [[reserve], [editReservation], /changed-since/],
    [
      [allocate('10.0.1.5'), grow],
      [],
      /not-undoable.*adopted 10.0.1.5|adopted 10.0.1.5.*not-undoable/,
    ],
    [[grow], [allocate('10.0.1.5')], /10.0.1.5/],
    [[shrink], [allocate('10.0.0.200')], /changed-since/],
    [[split], [editPart], /changed-since/],
    [[createVrf, move], [allocate('10.0.0.5', 'lab')], /changed-since/],
    [[network('10.0.1.0/24'), merge], [allocate('10.0.0.255')], /10.0.0.255 would have no place/],
    [[network('10.0.3.0/24'), merge], [allocate('10.0.1.7')], /now contains 10.0.1.7,/],
    [[network('10.0.1.0/24'), merge], [editNetwork({ tags: ['x'] })], /changed-since/],
    [[network('10.0.0.128/25')], [allocate('10.0.0.130')], /now contains 10.0.0.130,/],
    [[network('10.0.0.0/23')], [network('10.0.1.0/24')], /now contains 10.0.1.0\/24,/],
    [[], [reserve], /now contains 10.0.0.140,/],
    [[], [createRange], /now contains 10.0.0.200/],
    [[], [editNetwork({ tags: ['x'] })], /changed-since/],
    [[mia, network('10.0.1.0/24')], [grant(1, 'view', '10.0.1.0/25')], /granted-since/],
    [[pool('p', '10.8.0.0/16')], [block('p', 24)], /now contains 10.8.0.0\/24,/],
    [[pool('p', '10.0.0.0/24')], [block('p', 28)], /now contains 10.0.0.0\/28,/],
    [[pool('p', '10.8.0.0/16'), block('p', 24)], [network('10.8.0.0/25')], /block-in-use/],
    [vlan30.slice(0, 1), vlan30.slice(1), /vlans now contains 30,/],
    [[createVrf], [allocate('10.0.0.5', 'lab')], /vrf-in-use/],
    [[mia, createVrf], [grant(1, 'view', { kind: 'vrf', id: 2, cidr: null })], /granted-since/],
    [[...vlan30.slice(0, 1), networkWithAll], [editNetwork({ vlanClaimId: 1 })], /vlan-in-use/],
    [[{ type: 'network.delete', ...first }], [allocate('10.0.0.5')], /were taken.*10.0.0.5/],
  ]

t.test('an undo that cannot be done says why, and changes nothing', async t => {
  for (const [upTo, since, message] of refused) {
    const { apply, undo, state, firstRevision } = await start(t)
    const revision = upTo.length === 0 ? firstRevision : await apply(...upTo)
    await apply(...since)
    const before = await state()
    t.match(await undo(revision), { status: 409, text: message })
    t.strictSame(await state(), before)
  }
})

t.test('an object that an undo creates again gets the current name of its site', async t => {
  const { apply, undo, state } = await start(t)
  const tags = ['site=bonn']
  await apply(editNetwork({ tags }), { ...createRange, details: { tags } } as Command)
  const revision = await apply({ type: 'range.delete', ...first })
  const relabels = [{ kind: 'network', value: 'cologne', ids: [1] }] as const
  await apply({ type: 'site.rename', from: ['bonn'], to: 'cologne', title: null, relabels })
  t.equal((await undo(revision)).status, 200)
  t.notMatch(JSON.stringify(await state()), /bonn/)
  t.match(JSON.stringify(await state()), /10\.0\.0\.200/)
})
