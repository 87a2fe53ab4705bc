// A static address with settings of its own and further MACs, and leases of a year.
import type { Test } from 'tap'
import {
  type AllocationFacts,
  COMMAND_VERSION,
  type Command,
  type ImportCommand,
  importStepVersion,
  leaseMsOf,
  ownAddress,
} from '../../../../src/ledger/index.js'
import { type HostSettings, IMPORTED_TAG } from '../../../../src/lib/index.js'
import { t } from '../../../support/tap.js'
import { client, giveUp, lease, promise, serve, setHost, withMac } from '../../dhcp-commands.js'
import { Caller, grant, MAX, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { mirrorToSqlite } from '../../mirror-to-sqlite.js'
import { range } from '../../range-commands.js'
import {
  allocate,
  GENESIS,
  HOUR_MS,
  moveHost,
  network,
  release,
  renew,
  restore,
  START_MS,
  World,
} from '../../world.js'

const IP = '10.0.0.100'
const [DAY, YEAR] = [86_400, 365 * 86_400]
const mac = (n: number) => client(n).mac
const own = (settings: HostSettings) => ({ dhcpSettings: JSON.stringify(settings) })
const endOf = (leaseSeconds: number) => START_MS + leaseMsOf({ leaseSeconds })
const LAPTOP = { mac: mac(1), otherMacs: [mac(2)] }
const UID = '000000000001'

/** Network 1 serves range 1, from .100 to .109. Allocation 2 is the static address of clients 1 and 2. */
function served(t: Test, world = mirrorToSqlite(t, new World(false))): World {
  if (world.revision === 0) world.apply(world.request(GENESIS, { version: COMMAND_VERSION }))
  world.result(network('10.0.0.0/24'))
  world.result(range(1, IP, '10.0.0.109'))
  world.result(serve(1, { rangeIds: [1] }))
  world.result(withMac(1, IP, { facts: LAPTOP }))
  return world
}

function warningsOf(world: World, command: Command): string[] {
  const outcome = world.run(command)
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.refusal)}`)
  return (outcome.warnings ?? []).map(({ code }) => code)
}

function runImport(
  world: World,
  caller: Pick<Caller, 'run'>,
  command: ImportCommand,
  uid = UID,
): void {
  const parts = {
    partCount: 1,
    stepCount: 1,
    rows: '',
    steps: JSON.stringify([{ row: 0, command }]),
  }
  caller.run({ type: 'import.create', uid, name: null, about: '{}', ...parts })
  caller.run({ type: 'import.apply', uid })
  world.result({ type: 'import.advance', uid, part: 0, step: 0 })
}

t.test('each MAC finds the address, and history shows each setting', async t => {
  const world = served(t)
  const scope = world.network(serve(1, { rangeIds: [1] }))
  const found = () =>
    [1, 2, 3].map(n => ownAddress(world.ledger, scope, client(n), world.timeMs)?.id)
  t.strictSame(found(), [2, 2, undefined])
  world.result(
    setHost(2, { otherMacs: ['0200.0000.0003'], ...own({ router: 'none', search: [] }) }),
  )
  t.has(world.rows.changesOf(world.revision)[0]?.after, {
    other_macs: [mac(3)],
    dhcp_router: 'none',
    dhcp_search: '',
  })
  world.result(network('10.0.0.0/28'))
  const { id } = world.allocation(moveHost(2, { networkId: 2 }))
  t.strictSame(found(), [id, undefined, id], 'also in an inner network')
  const { details } = world.allocation(setHost(id, { otherMacs: [], ...own({}) }))
  t.strictSame([details?.otherMacs, details?.dhcpSettings], [undefined, undefined])
})

t.test('what cannot be is refused with its cause', async t => {
  const world = served(t)
  const leased = world.allocation(lease(3, '10.0.0.101')).id
  world.result(lease(3, '10.0.0.102', { key: 'ff03' }))
  world.result(network('2001:db8::/64'))
  const facts = own({ router: 'none' })
  const cases: [Command, RegExp][] = [
    [setHost(leased, facts), /make it static/],
    [{ ...allocate(1, { count: 2 }), facts }, /no single IPv4/],
    [{ ...allocate(1, { prefixLength: 30 }), facts: LAPTOP }, /no single IPv4/],
    [{ ...allocate(2), facts }, /no single IPv4/],
    [setHost(2, { ...LAPTOP, mac: null }), /needs a mac_address/],
    [setHost(2, { mac: null }), /remove those first/],
    [setHost(2, { mac: mac(4) }), /remove those first/],
    [setHost(2, { otherMacs: [mac(1)] }), /mac_address already/],
    [setHost(2, { otherMacs: [mac(2), '020000000002'] }), /twice/],
    [setHost(2, { otherMacs: ['wifi'] }), /other_macs.*hexadecimal/],
    [setHost(2, { otherMacs: [4, 5, 6, 7, 8, 9, 10, 11].map(mac) }), /at most 7/],
    [setHost(2, { otherMacs: [mac(3)] }), /mac-has-leases/],
    [setHost(2, own({ leaseSeconds: YEAR + 1 })), /lease_time/],
    [setHost(2, { dhcpSettings: '{' }), /JSON object/],
    [setHost(2, { dhcpSettings: '{"routes":[1]}' }), /routes.*wrong type/],
    [setHost(2, { dhcpSettings: '{"enabled":true}' }), /no setting of a static/],
    [promise(2, 3, DAY), /no static address/],
    [promise(2, 2, YEAR + 1), /seconds/],
  ]
  for (const [command, cause] of cases) t.match(JSON.stringify(world.refusal(command)), cause)
})

t.test('a released address goes back by any MAC, and each lets go only for itself', async t => {
  const world = served(t)
  world.result(promise(2, 1, YEAR))
  t.equal(world.allocation(release(2)).heldUntilMs, endOf(YEAR))
  t.equal(world.refusal(lease(3, IP)).code, 'address-taken')
  t.equal(world.allocation(giveUp(world.allocation(lease(2, IP)))).heldUntilMs, endOf(YEAR))
  const { id } = world.allocation(withMac(2, IP))
  t.equal(world.allocation(release(id)).heldUntilMs, endOf(YEAR))
})

t.test('a MAC that is removed keeps its promise, as another device', async t => {
  const world = served(t)
  world.result(promise(2, 2, DAY))
  t.strictSame(warningsOf(world, setHost(2, { mac: mac(2), otherMacs: [mac(1)] })), [])
  t.strictSame(world.allocation(setHost(2, LAPTOP)).details?.formerMacs, [])
  t.strictSame(warningsOf(world, { ...setHost(2, { otherMacs: [mac(3)] }), force: true }), [
    'address-handed-over',
  ])
  t.equal(world.allocation(release(2)).heldUntilMs, endOf(DAY))
  t.equal(world.refusal(lease(1, IP)).code, 'address-taken')
  t.equal(world.allocation(lease(2, IP)).expiresMs, endOf(DAY))
})

t.test('a further MAC leaves its lease for the static address', async t => {
  const world = served(t)
  const { id } = world.allocation(lease(3, '10.0.0.101'))
  world.result(setHost(2, { otherMacs: [mac(3)] }))
  world.result(promise(2, 3, DAY))
  t.equal(world.rows.allocation(id)?.status, 'released')
})

t.test('a take-over makes no lease of it, and keeps the promise to a MAC that it had', async t => {
  const world = served(t)
  world.result(promise(2, 2, DAY))
  world.result({ ...setHost(2, {}), set: { tags: [IMPORTED_TAG] } })
  world.result(renew(2, HOUR_MS))
  world.result(serve(1, { rangeIds: [1] }, true))
  t.notOk(world.allocation(setHost(2, { otherMacs: [] })).details?.dhcp)
  world.result(serve(1, { rangeIds: [1] }, true))
  t.equal(world.allocation(giveUp({ id: 2, expiresMs: endOf(DAY) })).heldUntilMs, endOf(DAY))
})

t.test('every way to them needs manage', async t => {
  const world = served(t, worldOfMembers())
  world.result(network('10.0.1.0/24'))
  world.result(grant(MIA, 'allocate', '10.0.0.0/23'))
  world.result(grant(MAX, 'allocate', '10.0.1.0/24'))
  world.result(grant(MAX, 'manage', '10.0.0.0/24'))
  const [mia, max] = [new Caller(world, MIA), new Caller(world, MAX)]
  const facts = own({ router: 'none' })
  const commands: Command[] = [
    setHost(2, facts),
    setHost(2, { ...LAPTOP, mac: mac(3) }),
    { type: 'transaction', steps: [setHost(2, { otherMacs: [] })] },
    { ...allocate(1), facts },
    { type: 'bulk', steps: [{ ...allocate(1), facts: LAPTOP }] },
  ]
  for (const command of commands) {
    t.match(mia.tries(command), /not-granted manage/, JSON.stringify(command))
    t.equal(max.tries(command), 'ok')
  }
  t.match(max.tries(moveHost(2, { networkId: 2 })), /not-granted manage/)
  t.equal(mia.tries(setHost(2, { ...facts, location: 'desk' })), 'ok', 'sent back unchanged')
  t.equal(mia.tries(release(2)), 'ok')
  t.match(mia.tries(restore(2)), /not-granted manage/)
  t.equal(max.tries(restore(2)), 'ok')
  t.equal(mia.tries(moveHost(2, { networkId: 1 })), 'ok', 'within its network')
  const lastId = world.rows.lastId('allocation')
  for (const [at, caller] of [mia, max].entries()) {
    runImport(
      world,
      caller,
      { type: 'allocation.create', vrf: 'default', place: { ip: '10.0.0.77' }, facts },
      `00000000000${at}`,
    )
    t.equal(world.rows.lastId('allocation'), lastId + at)
  }
})

t.test("own_only reaches neither another's further MAC, nor her settings", async t => {
  const world = served(t, worldOfMembers())
  world.result(grant(MIA, 'manage', '10.0.0.0/24', { ownOnly: true }))
  const mia = new Caller(world, MIA)
  const all: AllocationFacts[] = [{ mac: mac(2) }, { mac: mac(3), otherMacs: [mac(1)] }]
  for (const facts of all) t.match(mia.tries({ ...allocate(1), facts }), /own_only/)
  world.result(grant(MIA, 'allocate', '10.0.0.0/16'))
  t.match(mia.tries(setHost(2, { otherMacs: [] })), /own_only/)
})

t.test("an import's edit is undone, and waits for the upgrade", async t => {
  const step = setHost(1, { mac: mac(3), otherMacs: [mac(4)], ...own({ router: 'none' }) })
  t.equal(importStepVersion(step), 17)
  for (const version of [16, 17]) {
    const world = new World(true, version)
    world.result(network('10.0.0.0/24'))
    const { details } = world.allocation(withMac(1, IP))
    runImport(world, world, step)
    t.equal(world.rows.allocation(1)?.details?.mac, mac(version === 17 ? 3 : 1))
    world.result({ type: 'import.undo', uid: UID })
    world.run({ type: 'import.advance', uid: UID, part: 1, step: 0 })
    t.strictSame(world.rows.allocation(1)?.details, details)
  }
})

t.test('an import from before the take-over changes no served host', async t => {
  const world = served(t)
  runImport(world, world, setHost(2, { otherMacs: [] }))
  t.has(world.rows.allocation(2)?.details, LAPTOP)
})

t.test('a router that may be leased, or that lies outside, warns', async t => {
  const world = served(t)
  const router = (ip: string) => warningsOf(world, setHost(2, own({ router: ip })))
  const scope = (rangeIds: number[], enabled = true) =>
    warningsOf(world, serve(1, { rangeIds, enabled }))
  t.strictSame(router('10.0.1.1'), ['host-router-outside'])
  t.strictSame([scope([1], false), scope([1]), scope([1])], [[], ['host-router-outside'], []])
  t.strictSame(router('10.0.0.105'), ['host-server-in-range'])
  t.strictSame([scope([]), scope([1]), scope([1])], [[], ['host-server-in-range'], []])
  world.result(allocate(1, { ip: '10.0.0.106' }))
  t.strictSame(router('10.0.0.106'), [])
  world.result(network('10.0.1.0/24'))
  t.match(world.refusal(moveHost(2, { networkId: 2 })), { field: 'router', value: '10.0.0.106' })
  router('10.0.1.9')
  t.strictSame(warningsOf(world, moveHost(2, { networkId: 2 })), [])
})

t.test('settings that do not fit warn, but tell nothing of a hidden scope', async t => {
  const world = served(t, worldOfMembers())
  const large = (code: number) => ({ options: [{ code, hex: '00'.repeat(230) }] })
  world.result(serve(1, { rangeIds: [1], ...large(224) }))
  t.strictSame(warningsOf(world, setHost(2, own(large(225)))), ['options-do-not-fit'])
  world.result(serve(1))
  t.strictSame(warningsOf(world, serve(1, { rangeIds: [1], ...large(224) })), [
    'options-do-not-fit',
  ])
  world.result(network('10.0.0.0/28'))
  world.result(grant(MIA, 'manage', '10.0.0.0/28'))
  const command = { ...allocate(2), facts: own({ ...large(225), dnsServers: ['10.0.0.105'] }) }
  t.match(new Caller(world, ROOT).run(command), { warnings: { length: 2 } })
  t.match(new Caller(world, MIA).run(command), { ok: true, warnings: undefined })
})

t.test('from version 18, a domain is any text, and options fit by option 52', async t => {
  const domain = 'a.example  B.example'
  const rule = { name: 'all', match: {}, settings: { domain }, ranges: [], deny: false }
  const options = [{ code: 224, hex: '00'.repeat(300) }]
  const search = Array.from({ length: 12 }, (_, n) => `d${n}.campus.lab.example`)
  for (const version of [17, 18]) {
    const world = served(t, new World(true, version))
    const isNew = version === 18
    for (const command of [
      serve(1, { domain }),
      serve(1, { rules: [rule] }),
      setHost(2, own({ domain })),
    ])
      t.equal(world.run(command).ok, isNew, `${command.type} under ${version}`)
    for (const settings of [{ options }, { search }])
      t.strictSame(warningsOf(world, serve(1, settings)), isNew ? [] : ['options-do-not-fit'])
  }
})

function standStill(world: World, seconds: number): void {
  world.result({ type: 'clock.set', how: 'standstill', byMs: seconds * 1000, corrections: 0 })
  world.result({ type: 'clock.move', rowsMax: 1000 })
}

t.test('after a wrong clock, a promise holds for a week, or for its own longer time', async t => {
  for (const [told, held] of [
    [DAY, 7 * DAY],
    [30 * DAY, 30 * DAY],
  ] as const) {
    const world = served(t)
    world.result(promise(2, 1, told))
    const { id, expiresMs } = world.allocation(lease(3, '10.0.0.101'))
    standStill(world, 200 * DAY)
    t.equal(world.allocation(release(2)).heldUntilMs, endOf(held))
    t.equal(world.rows.allocation(id)?.expiresMs, expiresMs, 'a lease that was just given stays')
  }
})

t.test('an outage extends a long lease, though its scope now gives short ones', async t => {
  const world = served(t)
  world.result(serve(1, { rangeIds: [1], leaseSeconds: YEAR }))
  const { id } = world.allocation(lease(3, '10.0.0.101'))
  world.result(serve(1, { rangeIds: [1] }))
  world.timeMs += (YEAR + 5 * DAY) * 1000
  standStill(world, 100 * DAY)
  t.equal(world.rows.allocation(id)?.expiresMs, endOf(YEAR) + 100 * DAY * 1000)
})
