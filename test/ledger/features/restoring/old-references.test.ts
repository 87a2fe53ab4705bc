// What a restore or an undo does about an old value that has passed to somebody else.
import type { Command, Refusal, TransactionStep } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { rule, setScope } from '../../dhcp-scopes.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { reserve, updateSubnet } from '../../office.js'
import { merge, vrf } from '../../reshaping.js'
import {
  allocate,
  expire,
  HOUR_MS,
  moveHost,
  network,
  number,
  numberPool,
  release,
  releaseNumber,
  restore,
  World,
} from '../../world.js'
import { deleteRecord, editZone, record, rename, zone } from '../../zone-commands.js'

const ZONE = 'corp.example'
const SERVER = '10.1.0.53'
const MAC = 'aa:bb:cc:00:00:01'
const TARGET = '65000:1'
const [RED, BLUE] = [2, 3]

/** Networks 1 and 2 have no holds. Allocation 1 is the server `old` at `SERVER`. */
function company(world = worldOfMembers()): World {
  world.network(network('10.1.0.0/24', { holdHours: 0 }))
  world.network(network('10.2.0.0/24', { holdHours: 0 }))
  run(world, zone(ZONE, { networks: ['10.0.0.0/8'] }), host('old', SERVER))
  run(world, vrf('red'), vrf('blue'), numberPool('targets', { rangeStart: 1, rangeEnd: 9 }))
  return world
}

function run(world: World, ...commands: readonly Command[]): void {
  for (const command of commands) {
    world.timeMs += 1_000
    world.result(command)
  }
}

function host(hostname: string, ip: string, facts = {}): Command<'allocation.create'> {
  return { ...allocate(Number(ip.split('.')[1]), { ip }, { hostname }), facts }
}

function editVrf(id: number, customFields: Record<string, string | null>): Command<'vrf.update'> {
  return { type: 'vrf.update', id, ifRevision: null, set: { customFields } }
}

function editHost(id: number, set: Command<'allocation.update'>['set']): Command {
  return { type: 'allocation.update', id, ifRevision: null, set }
}

/** Sets a value and replaces it. @returns the undo of the replacement */
function undoOf(world: World, original: Command, replacement: Command): Command {
  run(world, original, replacement)
  return { type: 'transaction', steps: [original as TransactionStep], undoes: world.revision }
}

/** `ok`, or the value and its owner. A successful command stays applied. */
function answerTo(world: World, command: Command): string {
  world.timeMs += 1_000
  const outcome = world.run(command)
  if (outcome.ok) return 'ok'
  const { refusal: outer } = outcome
  const refusal: Refusal = outer.code === 'step-refused' ? outer.refusal : outer
  return refusal.code === 'value-reassigned' ? `${refusal.value}: ${refusal.owner}` : refusal.code
}

const settings = (values: object): { dhcpSettings: string } => ({
  dhcpSettings: JSON.stringify(values),
})
const plainScope = setScope(2, [])

/** Each row names `SERVER`, and then stops doing so. */
const addressUses: Record<string, readonly [Command, Command]> = {
  'a DNS server': [setScope(2, [], { dnsServers: [SERVER] }), plainScope],
  "a rule's NTP server": [
    setScope(2, [], { rules: [rule('phones', { settings: { ntp_servers: [SERVER] } })] }),
    setScope(2, [], { rules: [] }),
  ],
  "a host's DNS server": [
    editHost(2, settings({ dnsServers: [SERVER] })),
    editHost(2, settings({})),
  ],
  'a gateway': [updateSubnet(1, { gateway: SERVER }), updateSubnet(1, { gateway: '10.1.0.1' })],
  'an A record': [record('www', 'A', SERVER), deleteRecord(1)],
  'a secondary': [editZone(ZONE, { secondaries: [SERVER] }), editZone(ZONE, { secondaries: [] })],
}

for (const [what, [original, replacement]] of Object.entries(addressUses))
  t.test(`${what} returns only while its address has the same owner`, async t => {
    const rows: readonly (readonly [readonly Command[], string])[] = [
      [[rename(1, 'renamed')], 'ok'],
      [[release(1)], 'ok'],
      [[release(1), restore(1)], 'ok'],
      [[release(1), host('laptop', SERVER)], `${SERVER}: laptop (${SERVER})`],
    ]
    for (const [meanwhile, expected] of rows) {
      const world = company()
      run(world, host('client', '10.2.0.9', { mac: MAC }))
      const undo = undoOf(world, original, replacement)
      run(world, ...meanwhile)
      t.equal(answerTo(world, undo), expected)
    }
  })

t.test(
  'a reservation is an owner, and a value that the scope still has is not checked',
  async t => {
    const world = company()
    const scope = setScope(2, [], { dnsServers: [SERVER] })
    const removal = undoOf(world, scope, plainScope)
    const edit = undoOf(world, scope, setScope(2, [], { dnsServers: [SERVER], domain: ZONE }))
    run(world, release(1), reserve(SERVER))
    t.equal(answerTo(world, edit), 'ok')
    run(world, plainScope)
    t.match(answerTo(world, removal), `${SERVER}: `)
  },
)

t.test('a deleted network returns if other scopes name the new server too', async t => {
  const world = company()
  run(world, setScope(2, [], { dnsServers: [SERVER] }), deleteWithContents(2))
  const undo = undoDeletion(world.revision)
  run(world, release(1), host('new', SERVER))
  t.equal(answerTo(world, undo), `${SERVER}: new (${SERVER})`)
  run(world, setScope(1, [], { dnsServers: [SERVER] }))
  t.equal(answerTo(world, undo), 'ok')
})

t.test('a merge is not undone while a new host has the former gateway', async t => {
  const world = company()
  run(world, network('10.1.1.0/24', { holdHours: 0 }), updateSubnet(3, { gateway: '10.1.1.1' }))
  run(world, updateSubnet(1, { gateway: '10.1.0.1' }), merge(1, 3))
  const undo = { type: 'merge.undo', id: 1, ifRevision: null, revision: world.revision } as const
  const laptop = world.allocation(host('laptop', '10.1.1.1'))
  t.equal(answerTo(world, undo), '10.1.1.1: laptop (10.1.1.1)')
  run(world, release(laptop.id))
  t.equal(answerTo(world, undo), 'ok')
})

t.test('a team member is refused without learning the owner', async t => {
  const world = company()
  run(world, grant(MIA, 'manage', '10.2.0.0/24'))
  const undo = undoOf(world, setScope(2, [], { dnsServers: [SERVER] }), plainScope)
  run(world, release(1), host('laptop', SERVER))
  const said = new Caller(world, MIA).tries(undo)
  t.match(said, 'value-reassigned-hidden')
  t.notMatch(said, 'laptop')
})

t.test('a route target returns unless all who have it got it later', async t => {
  const both = { import_targets: TARGET, export_targets: TARGET }
  const toBlue = editVrf(BLUE, { export_targets: 'target:65000:01' })
  const [allocated, released] = [number('targets', TARGET), releaseNumber('targets', TARGET)]
  const rows: readonly (readonly [readonly Command[], readonly Command[], string])[] = [
    [[allocated], [], 'ok'],
    [[], [toBlue], `${TARGET}: blue`],
    [[allocated], [released, allocated], `${TARGET}: targets`],
    [[toBlue], [editVrf(BLUE, { note: 'a' }), editVrf(BLUE, { note: 'b' })], 'ok'],
    [[toBlue], [vrf('green'), editVrf(4, both)], 'ok'],
    [[toBlue], [editVrf(BLUE, { export_targets: null }), editVrf(1, both)], `${TARGET}: default`],
  ]
  for (const [before, meanwhile, expected] of rows) {
    const world = company()
    run(world, ...before)
    const none = { import_targets: null, export_targets: null }
    const undo = undoOf(world, editVrf(RED, both), editVrf(RED, none))
    run(world, ...meanwhile)
    t.equal(answerTo(world, undo), expected)
  }
})

t.test('a number that an undo has allocated again has its former owner', async t => {
  const world = company()
  const allocated = number('targets', TARGET)
  run(world, allocated)
  const [on, off] = [TARGET, null].map(target => editVrf(RED, { import_targets: target }))
  const undoEdit = undoOf(world, on as Command, off as Command)
  run(world, releaseNumber('targets', TARGET))
  run(world, { type: 'transaction', steps: [allocated], undoes: world.revision })
  t.equal(answerTo(world, undoEdit), 'ok')
})

t.test('a released number returns neither from a later VRF nor into another pool', async t => {
  const deletion = { type: 'number-pool.delete', name: 'targets', ifRevision: null } as const
  const rows: readonly (readonly [readonly Command[], string])[] = [
    [[editVrf(BLUE, { import_targets: TARGET })], `${TARGET}: blue`],
    [[deletion, numberPool('targets', { rangeStart: 1, rangeEnd: 9 })], 'targets: targets'],
  ]
  for (const [meanwhile, expected] of rows) {
    const world = company()
    const undo = undoOf(world, number('targets', TARGET), releaseNumber('targets', TARGET))
    run(world, ...meanwhile)
    t.equal(answerTo(world, undo), expected)
  }
})

t.test('a host name or MAC returns unless all who have it got it later', async t => {
  const twin = host('old', '10.1.0.60')
  const rows: readonly (readonly [readonly Command[], readonly Command[], string])[] = [
    [[], [twin], `old.${ZONE}: old (10.1.0.60)`],
    [[host('other', '10.1.0.60')], [rename(2, 'old')], `old.${ZONE}: old (10.1.0.60)`],
    [[twin], [editHost(2, { description: 'second' })], 'ok'],
    [[twin], [moveHost(2, { ip: '10.2.0.60' })], 'ok'],
    [
      [host('new', '10.1.0.60'), moveHost(2, { ip: '10.1.0.61' })],
      [rename(3, 'old')],
      `old.${ZONE}: old (10.1.0.61)`,
    ],
    [[editZone(ZONE, { networks: [] })], [twin], 'ok'],
    [[setScope(1, [])], [host('new', '10.1.0.60', { mac: MAC })], `${MAC}: new (10.1.0.60)`],
    [[], [host('new', '10.1.0.60', { mac: MAC })], 'ok'],
  ]
  for (const [before, meanwhile, expected] of rows) {
    const world = company()
    run(world, editHost(1, { mac: MAC }), ...before, release(1), ...meanwhile)
    t.equal(answerTo(world, restore(1)), expected)
  }
})

t.test('the end of a hold does not hide a rename that followed the release', async t => {
  const world = company()
  run(world, updateSubnet(1, { holdHours: 1 }), host('other', '10.1.0.60'))
  run(world, release(1), rename(2, 'old'))
  world.timeMs += 2 * HOUR_MS
  run(world, expire())
  t.equal(answerTo(world, restore(1)), `old.${ZONE}: old (10.1.0.60)`)
})

t.test('a CNAME and a shared segment do not return to a later owner', async t => {
  const world = company()
  const alias = undoOf(world, record('www', 'CNAME', `old.${ZONE}.`), deleteRecord(1))
  const [shared, alone] = [['10.1.0.0/24'], []].map(sharesWireWith =>
    setScope(2, [], { sharesWireWith }),
  )
  const segment = undoOf(world, shared as Command, alone as Command)
  run(world, deleteWithContents(1), network('10.1.0.0/24'), host('old', '10.2.0.60'))
  t.equal(answerTo(world, alias), `old.${ZONE}: old (10.2.0.60)`)
  t.equal(answerTo(world, segment), '10.1.0.0/24: 10.1.0.0/24')
})

function defineTag(name: string, title: string): Command {
  return { type: 'tag.create', name, color: null, description: null, details: { title } }
}

function renameTag(id: number, name: string): Command<'tag.update'> {
  return { type: 'tag.update', id, ifRevision: null, set: { name } }
}

t.test('restored tags follow their definitions, even if one request renames several', async t => {
  const world = company()
  run(world, defineTag('site=bonn', 'Bonn'), defineTag('tenant=acme', 'Acme'))
  run(world, editHost(1, { tags: ['site=bonn', 'tenant=acme', 'web'] }), release(1))
  const steps = [renameTag(1, 'site=cologne'), renameTag(2, 'tenant=apex')]
  run(world, { type: 'transaction', steps }, defineTag('tenant=acme', 'Another'))
  t.same(world.allocation(restore(1)).tags, ['site=cologne', 'tenant=apex', 'web'])
})

t.test('a label does not return while another definition has taken its name', async t => {
  const world = company()
  run(world, defineTag('tenant=beta', 'Beta'), editHost(1, { tags: ['tenant=acme'] }), release(1))
  run(world, renameTag(1, 'tenant=acme'))
  t.equal(answerTo(world, restore(1)), 'tenant=acme: Beta')
  run(world, renameTag(1, 'tenant=beta'))
  t.same(world.allocation(restore(1)).tags, ['tenant=acme'])
})

t.test('a restore warns of an option that has been removed', async t => {
  const world = company()
  const terms = {
    entityType: 'ip',
    fieldName: 'tier',
    fieldType: 'select',
    isRequired: false,
  } as const
  run(world, { type: 'custom-field.create', ...terms, fieldOptions: ['gold', 'tin'] })
  run(world, editHost(1, { customFields: { tier: 'tin' } }), release(1))
  run(world, {
    type: 'custom-field.update',
    id: 1,
    ifRevision: null,
    set: { fieldOptions: ['gold'] },
  })
  t.has(world.run(restore(1)), {
    warnings: [{ code: 'custom-value-outdated', field: 'tier', value: 'tin' }],
  })
})

t.test('under command version 20, old values return unchecked', async t => {
  const world = company(new World(true, 20))
  run(world, defineTag('tenant=beta', 'Beta'), renameTag(1, 'tenant=acme'))
  run(world, release(1), host('old', '10.1.0.60'))
  t.equal(answerTo(world, restore(1)), 'ok')
  t.same(world.rows.tagRenames.all(), [], 'nothing keeps the node from a rollback')
})
