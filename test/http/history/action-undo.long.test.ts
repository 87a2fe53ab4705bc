// POST /api/v1/actions/{revision}/undo: an action is undone completely or not at all.
import type { Test } from 'tap'
import { GatewayError } from '../../../src/gateway/index.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { OWN, startWorld } from '../access/confined-history-world.js'

type Options = { readonly id?: string; readonly user?: 'admin' | 'anna'; readonly key?: string }
type Host = { readonly id: string; readonly ip: string }

async function start(t: Test) {
  const world = await startWorld(t)
  const networkId = await world.network('10.8.0.0/20', 'large')
  const send = async (line: string, body?: unknown, { id, user = 'admin', key }: Options = {}) => {
    const [method = '', path = ''] = line.split(' ')
    const headers = {
      authorization: `Bearer ${world.tokens[user]}`,
      'content-type': 'application/json',
      ...(id !== undefined && { 'ipam-action-id': id }),
      ...(key !== undefined && { 'idempotency-key': key }),
    }
    const url = `${world.harness.url}${path.startsWith('/') ? '' : '/api/v1/'}${path}`
    const response = await fetch(url, { method, headers, body: JSON.stringify(body ?? {}) })
    const text = await response.text()
    const revision = Number(response.headers.get('ipam-action-revision'))
    return { status: response.status, text, json: JSON.parse(text || '{}'), revision }
  }
  /** A request of the action `id`, which must succeed. */
  const job = async (line: string, body?: unknown, id = 'job') => {
    const answer = await send(line, body, { id })
    if (answer.status >= 300) throw new Error(`${line}: ${answer.text}`)
    return answer
  }
  const allocateMany = async (count: number, id: string) => {
    const steps = Array.from({ length: count }, () => ({ allocate: { network_id: networkId } }))
    const { json, revision } = await job('POST allocations/bulk', { steps }, id)
    return { hosts: json.allocations as Host[], revision }
  }
  return {
    ...world,
    networkId,
    send,
    job,
    allocateMany,
    undo: (revision: number, body?: object, options?: Options) =>
      send(`POST actions/${revision}/undo`, body, options),
    preview: (revision: number, body?: object) =>
      send(`POST /dry-run/api/v1/actions/${revision}/undo`, body),
    read: (host: Host) => world.admin('GET', `/allocations/${host.id}`),
    allocatedCount: async (): Promise<number> =>
      (await world.admin('GET', `/networks/${networkId}/stats`)).allocated_ips,
  }
}

const SKIP = { skip_conflicts: true }

t.test('one command returns each object to its first state, and only once', async t => {
  const { job, undo, preview, read, allocate, networkId, admin, revision } = await start(t)
  const old = await allocate(networkId, '10.8.0.9', 'first')
  const span = { network_id: networkId, first: '10.8.1.1', last: '10.8.1.9', name: 'first' }
  const range = await admin('POST', '/ranges', span)
  const first = await job(`PATCH allocations/${old.id}`, { hostname: 'second' })
  await job(`PATCH ranges/${range.id}`, { name: 'second' })
  const added = (await job('POST allocations', { network_id: networkId })).json
  const foreign = await allocate(networkId, '10.8.0.10', 'foreign')
  await job(`PATCH allocations/${old.id}`, { hostname: 'third' })
  await job(`PATCH allocations/${added.id}`, { description: 'edited' })
  await job(`DELETE ranges/${range.id}`)
  await job(`POST allocations/${old.id}/release`)
  const counts = { released: { allocation: 1 }, restored: { allocation: 1, range: 1 } }
  const before = revision()
  t.has(await preview(first.revision), { json: { counts, undone_count: 3, dry_run: true } })
  const undone = await undo(first.revision, {}, { key: 'k' })
  t.has(undone, { revision: before + 1, json: { state: 'undone', counts, skipped_count: 0 } })
  t.has(await read(old), { status: 'allocated', hostname: 'first' })
  t.has([await read(added), await read(foreign)], [{ status: 'released' }, { status: 'allocated' }])
  t.has(await admin('GET', '/ranges'), { length: 1, 0: { name: 'first' } })
  t.strictSame(await undo(first.revision, {}, { key: 'k' }), undone, 'a retry')
  t.has(await undo(first.revision), { status: 409, json: { reason: 'already-undone' } })
  t.equal(revision(), before + 1)
})

t.test("another's change between or after the revisions is a conflict", async t => {
  const { job, undo, read, allocateMany, admin, revision } = await start(t)
  const { hosts } = await allocateMany(4, 'setup')
  const [between, after, restored, free] = hosts as [Host, Host, Host, Host]
  for (const { id } of hosts) await job(`PATCH allocations/${id}`, { description: 'mine' })
  await admin('PATCH', `/allocations/${between.id}`, { description: 'theirs' })
  await job(`PATCH allocations/${between.id}`, { location: 'me' })
  const last = await job(`POST allocations/${restored.id}/release`)
  await admin('PATCH', `/allocations/${after.id}`, { description: 'theirs' })
  await admin('POST', `/allocations/${restored.id}/restore`)
  const before = revision()
  const { status, json } = await undo(last.revision)
  t.has({ status, ...json }, { status: 409, conflict_count: 3, undoable_count: 1 })
  t.strictSame(
    json.conflicts.map(({ subject, code }: Record<string, string>) => `${subject} ${code}`).sort(),
    [between, after, restored].map(({ ip }) => `${ip} row-changed-since`),
  )
  t.equal(revision(), before)
  t.has((await undo(last.revision, SKIP)).json, { undone_count: 1, skipped_count: 3 })
  t.has(await Promise.all([between, after, restored, free].map(read)), [
    { description: 'theirs', location: 'me' },
    { description: 'theirs' },
    { description: 'mine' },
    { description: null },
  ])
  t.has((await undo(last.revision, SKIP)).json, { reason: 'undo-conflicts', undoable_count: 0 })
})

t.test('all taken addresses of a release are listed, and the others return', async t => {
  const { job, undo, allocateMany, allocate, networkId, allocatedCount } = await start(t)
  const { hosts } = await allocateMany(40, 'setup')
  const steps = hosts.map(({ id }) => ({ release: { id, hold: false } }))
  const { revision } = await job('POST transactions', { steps })
  for (const { ip } of hosts.slice(0, 20)) await allocate(networkId, ip, 'newcomer')
  const { json, text } = await undo(revision)
  t.has(json, { reason: 'undo-conflicts', conflict_count: 20, undoable_count: 20 })
  t.has(json.conflicts.at(-1), { resource: hosts[0]?.id, subject: hosts[0]?.ip })
  t.notMatch(text, /Step/)
  t.has((await undo(revision, SKIP)).json, { counts: { restored: { allocation: 20 } } })
  t.equal(await allocatedCount(), 40)
})

t.test('objects that belong together are skipped together', async t => {
  const { job, undo, read, allocate, network, networkId, admin } = await start(t)
  const v6 = await network('2001:db8::/64', 'v6')
  const mover = await allocate(networkId, '10.8.0.9', 'mover')
  const moved = (await job(`POST allocations/${mover.id}/move`, { ip: '10.8.0.19' })).json
  const steps = [networkId, v6].map(id => ({ allocate: { network_id: id, hostname: 'dual' } }))
  const [four, six] = (await job('POST allocations/bulk', { steps })).json.allocations
  const alone = await job('POST allocations', { network_id: networkId })
  for (const { id } of [moved, six])
    await admin('PATCH', `/allocations/${id}`, { location: 'other' })
  t.has((await undo(alone.revision, SKIP)).json, { undone_count: 1, skipped_count: 4 })
  const statuses = (await Promise.all([mover, four, alone.json].map(read))).map(one => one.status)
  t.strictSame(statuses, ['released', 'allocated', 'released'])
})

t.test('a large action is checked as a whole, and continues after an interruption', async t => {
  const { undo, allocateMany, admin, allocatedCount, gateway } = await start(t)
  const { hosts, revision } = await allocateMany(2, 'job')
  for (let n = 0; n < 4; n++) await allocateMany(400, 'job')
  await admin('PATCH', `/allocations/${hosts[0]?.id}`, { location: 'other' })
  t.has((await undo(revision)).json, { conflict_count: 1, undoable_count: 1601 })
  t.equal(await allocatedCount(), 1602)
  let submitted = 0
  gateway.beforeSubmit = async () => {
    if (++submitted === 2) throw new GatewayError('no-leader', 'known', 'there is no leader')
  }
  const interrupted = { state: 'interrupted', undone_count: 1600, remaining_count: 1 }
  t.has((await undo(revision, SKIP, { key: 'k' })).json, {
    ...interrupted,
    error: { code: 'no-leader' },
  })
  t.equal(await allocatedCount(), 2)
  const continued = { state: 'undone', undone_count: 1, remaining_count: 0, skipped_count: 1 }
  t.has((await undo(revision, SKIP, { key: 'k' })).json, continued)
  t.equal(await allocatedCount(), 1)
})

t.test('a deletion is undone before the steps that need its network', async t => {
  const { job, undo, read, allocate, network, gateway } = await start(t)
  const small = await network('10.9.0.0/24', 'small')
  const host = await allocate(small, '10.9.0.9', 'host')
  const { revision } = await job(`POST allocations/${host.id}/release`, { hold: false })
  await job(`DELETE networks/${small}`)
  const undone = await undo(revision)
  t.has(undone.json, { counts: { restored: { network: 1, allocation: 1 } } })
  t.has(await read(host), { status: 'allocated' })
  const { actions } = gateway.store.reads
  t.equal(actions.of(undone.revision)?.firstRevision, undone.revision - 1, 'as one action')
  t.has((await undo(revision)).json, { reason: 'already-undone' })
})

t.test('a partly pruned action is refused', async t => {
  const { undo, allocateMany, gateway, allocatedCount } = await start(t)
  await allocateMany(1, 'job')
  const { revision } = await allocateMany(1, 'job')
  const keep = { changesBeforeMs: 0, idempotencyBeforeMs: 0, idempotencyMax: null }
  gateway.apply({ type: 'prune', ...keep, changesMax: 1, rowsMax: 1000 })
  t.has(await undo(revision), { status: 410, json: { reason: 'history-pruned' } })
  t.equal(await allocatedCount(), 2)
})

t.test('a member learns nothing of the hidden part of an action', async t => {
  const { job, send, undo, network, networkId, grant } = await start(t)
  const own = await network(OWN, 'own')
  await grant(OWN)
  const shown = await job('POST allocations', { network_id: own })
  const hidden = await job('POST allocations', { network_id: networkId })
  for (const { revision } of [shown, hidden])
    t.has((await undo(revision, SKIP, { user: 'anna' })).json, { reason: 'change-not-found' })
  const asAnna = { user: 'anna', id: 'hers' } as const
  await send('POST allocations', { network_id: own }, asAnna)
  const { revision } = await send('POST allocations', { network_id: own }, asAnna)
  t.has((await undo(revision, {}, asAnna)).json, { counts: { released: { allocation: 2 } } })
})

t.test("an import's undo starts only if nothing stays, or the user accepts that", async t => {
  const { undo, preview, admin, upload, tokens, runImports, gateway, allocatedCount } =
    await start(t)
  const { id } = await upload(tokens.admin, 'ip,hostname\n10.8.0.5,a\n10.8.0.6,b\n10.8.0.7,c\n')
  const reaches = (state: string) =>
    until(state, async () => (await admin('GET', `/imports/${id}`)).state === state)
  runImports()
  await admin('POST', `/imports/${id}/apply`)
  await reaches('applied')
  const { revision } = gateway.store.reads.chainHead()
  t.has((await preview(revision)).json, { counts: { released: { allocation: 3 } }, import_id: id })
  await admin('PATCH', '/allocations/alloc-2', { location: 'other' })
  t.has((await undo(revision)).json, {
    conflicts: [{ subject: '10.8.0.6', code: 'row-changed-since' }],
    undoable_count: 2,
  })
  t.has(await admin('GET', `/imports/${id}`), { state: 'applied' })
  t.has((await undo(revision, SKIP)).json, { state: 'running', undone_count: 2, skipped_count: 1 })
  await reaches('undone')
  t.equal(await allocatedCount(), 1)
  t.has((await undo(revision)).json, { reason: 'already-undone' })
})

t.test("a copy's network that stays keeps its reservations", async t => {
  const { undo, admin, network, allocate, runImports, gateway } = await start(t)
  for (const cidr of ['10.1.1.0/24', '10.1.2.0/24']) {
    const reserve = { network_id: await network(cidr, 'source'), ip: cidr.replace('0/24', '9') }
    await admin('POST', '/transactions', { steps: [{ reserve }] })
  }
  const copy = { pairs: [1, 2].map(n => ({ from: `10.1.${n}.0/24`, to: `10.2.${n}.0/24` })) }
  const { id } = await admin('POST', '/networks/copy', copy)
  const reaches = (state: string) =>
    until(state, async () => (await admin('GET', `/imports/${id}`)).state === state)
  runImports()
  await admin('POST', `/imports/${id}/apply`)
  await reaches('applied')
  const { revision } = gateway.store.reads.chainHead()
  await allocate('10.2.1.0/24', '10.2.1.5', 'newcomer')
  const counts = { deleted: { network: 1 }, released: { reservation: 1 } }
  t.has((await undo(revision, SKIP)).json, { counts, skipped_count: 2 })
  await reaches('undone')
  const reserved = (await admin('GET', '/reservations')).map(({ ip }: Host) => ip)
  t.strictSame(reserved.sort(), ['10.1.1.9', '10.1.2.9', '10.2.1.9'])
})

t.test('ipam undo undoes several revisions only if it is told to', async t => {
  const { allocateMany, admin, allocatedCount, harness, tokens } = await start(t)
  const environment = { IPAM_SERVER: harness.url, IPAM_API_TOKEN: tokens.admin }
  const { hosts, revision } = await allocateMany(3, 'job')
  const cli = (options: string, named = revision) =>
    ipam(`undo ${named} ${options}`.trim().split(' '), environment)
  const last = await allocateMany(1, 'job')
  await allocateMany(1, 'job')
  t.match(await cli(''), { code: 1, err: /--yes.*--only-revision/ })
  t.match(await cli('--dry-run'), { code: 0, out: /would release 5 addresses/ })
  t.match(await cli('--only-revision', last.revision), { code: 0 })
  t.equal(await allocatedCount(), 4)
  await admin('PATCH', `/allocations/${hosts[0]?.id}`, { location: 'other' })
  const conflict = /10\.8\.0\.1: somebody has changed it since/
  const refused = await cli('--yes')
  t.match(refused, { code: 1, err: conflict })
  t.match(refused.err, 'the other 3 objects, add --skip-conflicts')
  t.match(await cli('--yes --skip-conflicts'), { code: 0, out: conflict })
  t.equal(await allocatedCount(), 1)
})
