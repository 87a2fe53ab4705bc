// Undo and restore of DHCP scopes and leases, and the lists that leases stay out of.

import type { Test } from 'tap'
import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import { type Command, dhcpOf, NO_BOOT } from '../../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../../src/lib/index.js'
import { mayBeUndone } from '../../../src/service/history/undo/steps.js'
import { lease, rule, setScope } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, HOUR_MS, network, release, renew } from '../../ledger/world.js'
import { startImportServer } from '../../support/import-server.js'
import { t } from '../../support/tap.js'

const IP = '10.0.0.10'
const off = { type: 'dhcp.off', networkId: 1 } as const
const describe = {
  type: 'network.update',
  id: 1,
  ifRevision: null,
  set: { description: 'x' },
} as const
const everything = setScope(1, [1], {
  ...{ dnsServers: ['10.0.0.2'], domain: 'lab.example', ntpServers: ['10.0.0.3'] },
  ...{ search: ['lab.example'], routes: [{ cidr: '10.9.0.0/16', via: '10.0.0.1' }] },
  ...{ options: [{ code: 224, hex: '' }], boot: { ...NO_BOOT, bios: 'a b' }, ignoreClientId: true },
})

/** Network 1 with range 1, so the first allocation is 2. */
async function start(t: Test, commands: readonly Command[]) {
  const { harness, gateway } = await startImportServer(t)
  const { store } = gateway
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const apply = async (command: Command) => {
    const outcome = await gateway.submit(command, { ...jobSubmitContext, origin })
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    return outcome.revision
  }
  for (const command of [network('10.0.0.0/24'), range(1, IP, '10.0.0.19'), ...commands])
    await apply(command)
  const undo = (revision = store.appliedIndex()) =>
    harness.call('POST', `/api/v1/changes/${revision}/undo`, {})
  const expiry = () => Number(store.reads.allocation(2)?.expiresMs)
  const isOffered = () => store.reads.changesBefore(null, 1).every(mayBeUndone)
  return { harness, store, apply, undo, expiry, isOffered }
}

const withFile = setScope(1, [1], {
  boot: { ...NO_BOOT, file: 'any', http: 'http://a/b' },
  router: '10.0.0.9',
  sendHostname: true,
  alwaysSend: [26],
})
const withRules = setScope(1, [1], {
  rules: [rule('phones', { match: { mac: ['02:*'] }, settings: { lease_time: 600 }, ranges: [1] })],
  sharesWireWith: ['10.0.1.0/24'],
})
const disabled = setScope(1, [1], { enabled: false })
const imported = allocate(1, { first: '10.0.0.50', last: '10.0.0.59' }, { tags: [IMPORTED_TAG] })
const undone: Record<string, readonly [before: Command[], change: Command]> = {
  'a new scope': [[], everything],
  'an edit of every setting': [[setScope(1, [])], everything],
  'a first router and boot file for any client': [[everything], withFile],
  'deleting a scope with a router': [[withFile], off],
  'a first rule, and a shared wire': [[everything], withRules],
  'removing them': [[withRules], setScope(1, [], { rules: [], sharesWireWith: [] })],
  'deleting a scope with them': [[withRules], off],
  'probing switched off': [
    [everything],
    { ...everything, scope: { ...everything.scope, pingCheck: false } },
  ],
  'switching off a scope that does not probe': [[setScope(1, [1], { pingCheck: false })], off],
  'disabling, with leases': [[everything, lease(1, IP, 1)], disabled],
  enabling: [[disabled], setScope(1, [1], { enabled: true })],
  'an edit of a disabled scope': [[disabled], everything],
  'deleting a disabled scope': [[disabled], off],
  'switching off, with leases': [[everything, lease(1, IP, 1)], off],
  'a scope with another edit': [[], { type: 'transaction', steps: [describe, everything] }],
  'a take-over of a scope': [[imported], { ...everything, takeOver: true }],
}
for (const [what, [before, change]] of Object.entries(undone))
  t.test(`${what} is undone and redone`, async t => {
    const { store, apply, undo } = await start(t, before)
    const state = () => {
      const found = store.reads.network(1)
      const ranges = store.reads.rows.ranges.all().map(({ id }) => id)
      return [found && dhcpOf(found), found?.description, ranges, store.reads.allocation(2)?.status]
    }
    const old = state()
    await apply(change)
    const changed = state()
    t.strictNotSame(changed, old)
    for (const expected of [old, changed]) {
      t.match(await undo(), { status: 200 })
      t.strictSame(state(), expected)
    }
  })

t.test('a scope that was edited since is not set back', async t => {
  const { apply, undo } = await start(t, [])
  const revision = await apply(everything)
  await apply(setScope(1, [1]))
  t.match(JSON.stringify(await undo(revision)), /changed-since/)
})

const importedLease = {
  ...allocate(1, { ip: IP }, { tags: [IMPORTED_TAG], ttlMs: HOUR_MS }),
  facts: { mac: '02:00:00:00:00:01' },
}
const refused: Record<string, readonly [Command[], RegExp]> = {
  'a new lease': [[everything, lease(1, IP, 1)], /10.0.0.10 was leased/],
  'a take-over of a lease': [[importedLease, { ...everything, takeOver: true }], /was leased/],
  'making a lease static': [[everything, lease(1, IP, 1), renew(2, null)], /was made static/],
}
for (const [what, [commands, why]] of Object.entries(refused))
  t.test(`${what} is not undone`, async t => {
    const { undo, isOffered } = await start(t, commands)
    t.notOk(isOffered())
    t.match(JSON.stringify(await undo()), why)
  })

for (const declined of [false, true])
  t.test(`a lease that its client ${declined ? 'declined' : 'released'} stays over`, async t => {
    const { harness, apply, undo, expiry } = await start(t, [everything, lease(1, IP, 1)])
    const revision = await apply({ type: 'dhcp.end', id: 2, expiresMs: expiry(), declined })
    await apply({ type: 'clock.set', how: 'clocks', byMs: -HOUR_MS / 2, corrections: 0 })
    await apply({ type: 'clock.move', rowsMax: 10 })
    t.match(await undo(revision), { status: 409 })
    t.match(await harness.call('POST', '/api/v1/allocations/alloc-2/restore', {}), { status: 409 })
  })

for (const byMs of [-40 * HOUR_MS, 40 * HOUR_MS])
  t.test(`a released lease returns with the time it had left, ${byMs} ms later`, async t => {
    const { store, apply, undo, expiry } = await start(t, [everything, lease(1, IP, 1)])
    await apply(lease(1, IP, 1))
    const expiresMs = expiry() + byMs
    const revision = await apply(release(2))
    await apply({ type: 'clock.set', how: 'clocks', byMs, corrections: 0 })
    await apply({ type: 'clock.move', rowsMax: 10 })
    t.match(await undo(revision), { status: 200 })
    t.match(store.reads.allocation(2), { status: 'allocated', expiresMs, details: { dhcp: true } })
    await undo()
    t.equal(store.reads.allocation(2)?.heldUntilMs, expiresMs, 'undoing that holds it again')
  })

t.test('an edit of a lease is undone after a renewal, and the lease goes on', async t => {
  const { store, apply, undo, expiry } = await start(t, [everything, lease(1, IP, 1)])
  const revision = await apply({ ...describe, type: 'allocation.update', id: 2 })
  await apply(lease(1, IP, 1))
  const expiresMs = expiry()
  t.match(await undo(revision), { status: 200 })
  t.match(store.reads.allocation(2), { description: null, expiresMs, details: { dhcp: true } })
})

t.test('leases are not among what expires soon', async t => {
  const temporary = allocate(1, { ip: '10.0.0.99' }, { ttlMs: 48 * HOUR_MS })
  const { harness } = await start(t, [everything, lease(1, IP, 1), temporary])
  for (const path of [
    'allocations?sort=expires_at',
    'export?format=csv&expires_before=2999-01-01',
  ]) {
    const text = JSON.stringify(await harness.call('GET', `/api/v1/${path}`))
    t.match(text, '10.0.0.99', path)
    t.notMatch(text, IP, path)
  }
})
