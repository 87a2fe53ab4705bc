// Mistakes in membership requests: wrong and unusable addresses, a second voter, and removing the last voter.
import { t } from '../../support/tap.js'
import { type Harness, leaderlessFollower, startHarness } from '../harness.js'

const NODES = '/api/v1/cluster/nodes'
const exists = { status: 409, json: { reason: 'member-exists' } }
const connects = { type: 'member.update', nodeId: 4, set: { dataUuid: 'data-4' } } as const
const replicating = { nodeId: 4, state: 'replicate', match: 1, active: true } as const

const add = (harness: Harness, addr: string, headers: Record<string, string> = {}) =>
  harness.call('POST', NODES, { node_id: 4, addr }, headers)
const node4 = ({ gateway }: Harness) =>
  gateway.store.reads.cluster()?.members.find(({ nodeId }) => nodeId === 4)

t.test('posting a node again corrects its address until it has connected', async t => {
  const harness = await startHarness(t)
  await add(harness, 'typo:1', { 'idempotency-key': 'typo' })
  const corrected = await add(harness, 'n4:5004', { 'idempotency-key': 'right' })
  t.equal(corrected.status, 204)
  t.match(corrected.headers.get('ipam-warnings'), /member-corrected.*typo:1/)
  t.match(await add(harness, 'n4:5004', { 'idempotency-key': 'right' }), { status: 204 })
  t.match(await add(harness, 'typo:1', { 'idempotency-key': 'typo' }), { status: 204 })
  t.equal(node4(harness)?.raftAddress, 'n4:5004', 'a late retry does not undo the correction')
  await harness.call('POST', NODES, { node_id: 5, addr: 'n5:5005' })
  t.match(await add(harness, 'n5:5005'), { json: { reason: 'member-address-taken' } })
  harness.gateway.view = { ...harness.gateway.view, progress: [replicating] }
  t.match(await add(harness, 'other:1'), exists, 'only the leader knows of the connection')
  harness.gateway.view = { ...harness.gateway.view, progress: [] }
  harness.gateway.apply(connects)
  t.match(await add(harness, 'other:1'), exists)
})

t.test('a node that connects during the correction keeps its address', async t => {
  const harness = await startHarness(t)
  const { gateway } = harness
  await add(harness, 'n4:5004')
  gateway.leaderView = async () => {
    gateway.apply(connects)
    return gateway.view
  }
  t.match(await add(harness, 'other:1'), exists)
  t.has(node4(harness), { raftAddress: 'n4:5004', dataUuid: 'data-4' })
})

t.test('a replacement is corrected only by the same kind of request', async t => {
  const harness = await startHarness(t)
  for (const addr of ['typo:1', 'n4:5004'])
    await harness.call('POST', '/cluster/replace', { old_node_id: 1, node_id: 4, addr })
  t.match(await add(harness, 'other:1'), exists)
  t.has(node4(harness), { raftAddress: 'n4:5004', replaces: 1 })
})

t.test('an address to which no node can connect is refused', async t => {
  const harness = await startHarness(t)
  const wildcards = ['0.0.0.0', '0', '[::]', '[0:0::0]', '[::ffff:0.0.0.0]']
  const groups = ['224.0.0.1', '255.255.255.255', '[ff02::1]']
  for (const host of [...wildcards, ...groups, '127.0.0.256', '1.2.3.4.5', 'a..b', '[fe80::1%lo]'])
    t.match(await add(harness, `${host}:5001`), { status: 400, json: { field: 'addr' } }, host)
  for (const host of ['127.0.0.1', '[::1]', '224.example', 'ipam_4'])
    t.match(await add(harness, `${host}:5001`), { status: 204 }, host)
})

t.test('two voters cause a warning and a notice, but need no attention', async t => {
  const harness = await startHarness(t)
  t.match((await add(harness, 'n4:5004')).headers.get('ipam-warnings'), /two-voters/)
  const third = await harness.call('POST', NODES, { node_id: 2, addr: 'n2:5002' })
  t.equal(third.headers.get('ipam-warnings'), null)
  harness.raftStatus = { ...leaderlessFollower, leaderId: 1 }
  const three = (await harness.call('GET', '/cluster/status')).json
  harness.gateway.view = { ...harness.gateway.view, voters: [1, 2] }
  const two = (await harness.call('GET', '/cluster/status')).json
  t.same(three.notices, [])
  t.match(two.notices, [{ code: 'two-voters' }])
  t.same(two.attention, three.attention)
})

t.test('the last voter stays, even with force, unless a learner can take over', async t => {
  const harness = await startHarness(t)
  const { gateway } = harness
  const isLeaving = () => gateway.store.reads.cluster()?.members[0]?.leaving === true
  const remove = (query: string) =>
    harness.call('DELETE', `${NODES}/1${query}`, undefined, { 'request-timeout': '0.1' })
  await add(harness, 'n4:5004')
  gateway.view = {
    ...gateway.view,
    voters: [1],
    learners: [4],
    progress: [{ ...replicating, match: 0 }],
  }
  for (const query of ['', '?force=true'])
    t.match(await remove(query), { status: 409, json: { error: /last voter.*even by force/ } })
  t.notOk(isLeaving())
  gateway.view = { ...gateway.view, progress: [replicating] }
  await remove('?force=true')
  t.ok(isLeaving())
})

t.test("the status gives the leader's connection error, or else another node's", async t => {
  const harness = await startHarness(t)
  const { gateway } = harness
  await add(harness, 'n4:5004')
  harness.raftStatus = { ...leaderlessFollower, leaderId: 1 }
  gateway.view = { ...gateway.view, learners: [4] }
  const machine = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }
  const link = { nodeId: 4, outgoing: 'down', incoming: 'down', roundTripMs: null } as const
  const failing = (code: string) => ({
    ...machine,
    links: [{ ...link, failure: { code, address: 'n4:5004', reason: `a ${code} error` } }],
  })
  for (const [leaderFacts, code, from] of [
    [failing('tls'), 'tls', 1],
    [machine, 'timeout', 2],
  ] as const) {
    gateway.memberFacts = async () =>
      new Map([
        [1, leaderFacts],
        [2, failing('timeout')],
      ])
    const { members, attention } = (await harness.call('GET', '/cluster/status')).json
    const message = `node ${from} cannot connect to n4:5004: a ${code} error`
    t.match(members.at(-1), { held: message, connection_error: { code, from, message } })
    t.match(JSON.stringify(attention), `Node 4 has never connected. Cause: ${message}.`)
  }
})
