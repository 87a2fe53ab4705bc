// Promotion and demotion over HTTP. The test plays the leader's part by setting its view and the Raft configuration.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type Harness, leaderlessFollower, startHarness } from '../harness.js'

const NODES = '/api/v1/cluster/nodes'

async function start(t: Test): Promise<Harness> {
  const harness = await startHarness(t)
  for (const nodeId of [2, 3])
    await harness.call('POST', NODES, { node_id: nodeId, addr: `n${nodeId}:5001` })
  return harness
}

function configure(harness: Harness, voters: number[], silentId = 0): void {
  const { view } = harness.gateway
  const learners = [1, 2, 3].filter(id => !voters.includes(id))
  const progress = view.progress.map(peer => ({
    ...peer,
    match: 1,
    active: peer.nodeId !== silentId,
  }))
  const membership = { ...leaderlessFollower.membership, voters, learners }
  harness.gateway.view = { ...view, voters, learners, progress }
  harness.raftStatus = { ...leaderlessFollower, leaderId: 1, membership }
}

/** The short timeout ends the wait for a change that nobody carries out. */
const post = (harness: Harness, path: string) =>
  harness.call('POST', `${NODES}/${path}`, undefined, { 'request-timeout': '0.1' })

t.test('a demotion is checked, waits for Raft, and is cancelled by a promotion', async t => {
  const harness = await start(t)
  const held = async () => (await harness.call('GET', '/cluster/status')).json.members[2].held
  configure(harness, [1, 2, 3])
  t.match(await post(harness, '3/demote'), { status: 503, json: { error: /still votes/ } })
  const transfer = await harness.call('POST', '/cluster/transfer', { node_id: 3 })
  t.equal(transfer.json.reason, 'not-electable')
  configure(harness, [1, 2, 3], 2)
  t.match(await held(), /no majority/)
  t.equal((await post(harness, '3/promote')).status, 204)
  t.equal(await held(), null)
  t.match(await post(harness, '3/demote'), {
    status: 409,
    json: { reason: 'quorum-at-risk', error: /demoted anyway/ },
  })
  await post(harness, '3/demote?force=true')
  t.ok(harness.gateway.store.reads.cluster()?.members[2]?.forcedDemotion)
  t.equal((await post(harness, '9/demote')).status, 404)
  t.equal((await post(harness, 'x/promote')).status, 400)
})

t.test('the last voter stays, and promoting a silent node needs force', async t => {
  const harness = await start(t)
  configure(harness, [1], 3)
  for (const id of [2, 3]) t.equal((await post(harness, `${id}/demote`)).status, 204)
  t.match(await post(harness, '1/demote?force=true'), {
    status: 409,
    json: { error: /last voter and cannot be demoted/ },
  })
  t.match(await post(harness, '3/promote'), { status: 409, json: { reason: 'member-unreachable' } })
  t.match(await post(harness, '3/promote?force=true'), { status: 503, json: { error: /catch up/ } })
})

t.test('a replayed request does not wait for a change that was reversed since', async t => {
  const harness = await start(t)
  const demote = () =>
    harness.call('POST', `${NODES}/3/demote`, undefined, { 'idempotency-key': 'demote-3' })
  configure(harness, [1, 2])
  await demote()
  configure(harness, [1, 2, 3])
  await post(harness, '3/promote')
  t.equal((await demote()).status, 204)
  t.notOk(harness.gateway.store.reads.cluster()?.members[2]?.nonVoting)
})

t.test('a dry run has the refusal or the warnings of a change, and requests nothing', async t => {
  const harness = await start(t)
  const members = () => harness.gateway.store.reads.cluster()?.members
  const before = members()
  configure(harness, [1, 2, 3])
  t.has(await harness.call('POST', `/dry-run${NODES}/3/demote`), {
    json: { dry_run: true, warnings: [{ code: 'two-voters' }] },
  })
  t.has(await harness.call('DELETE', `/dry-run${NODES}/3`), { json: { dry_run: true } })
  configure(harness, [1, 2, 3], 2)
  t.has(await harness.call('DELETE', `/dry-run${NODES}/3`), { json: { reason: 'quorum-at-risk' } })
  t.strictSame(members(), before)
})

t.test("a dry run has the ledger's refusals", async t => {
  const harness = await start(t)
  configure(harness, [1, 2, 3])
  const expectRefusal = async (path: string, reason: string): Promise<void> => {
    for (const prefix of ['/dry-run', ''])
      t.has(await harness.call('POST', `${prefix}${NODES}/${path}`), { json: { reason } }, path)
  }
  harness.gateway.apply({ type: 'member.remove', nodeId: 3 })
  for (const action of ['promote', 'demote']) {
    await expectRefusal(`9/${action}`, 'member-not-found')
    await expectRefusal(`3/${action}`, 'member-change-under-way')
  }
  harness.gateway.apply({ type: 'member.set-voting', nodeId: 2, voting: false, forced: false })
  await expectRefusal('1/demote?force=true', 'no-voter-left')
})
