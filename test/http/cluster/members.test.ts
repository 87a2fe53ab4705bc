// Membership changes over HTTP: the commands they submit, what the response waits for, and what is refused. The test
// plays the leader's part: `member.forget` completes a removal. `harness.gateway.view` is what the leader knows of the
// members: a peer is `active` if the leader has heard from it lately, and `match` is the last log index it has.
import type { Test } from 'tap'
import { COMMAND_VERSION, type Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { type Harness, leaderlessFollower, startHarness } from '../harness.js'

const NODES = '/api/v1/cluster/nodes'

async function start(t: Test): Promise<Harness> {
  const harness = await startHarness(t)
  for (const nodeId of [2, 3])
    await harness.call('POST', NODES, { node_id: nodeId, addr: `n${nodeId}:500${nodeId}` })
  return harness
}

const lastCommand = (harness: Harness): Command | undefined =>
  harness.gateway.submitsAsked.at(-1)?.command

t.test('a node is added through either path, and an invalid body is refused', async t => {
  const harness = await start(t)
  const added = await harness.call('POST', '/cluster/nodes', {
    node_id: 4,
    addr: '[2001:db8::4]:5004',
  })
  t.match(added, { status: 204, text: '' })
  t.match(lastCommand(harness), { type: 'member.add', nodeId: 4, apiAddress: '', replaces: null })
  t.match(await harness.call('POST', NODES, { node_id: 4, addr: '[2001:db8::4]:5004' }), {
    status: 409,
    json: { code: 409, reason: 'member-exists', error: /Node 4 .*2001:db8::4/ },
  })
  for (const body of [
    { node_id: 0, addr: 'n4:5004' },
    { node_id: 4, addr: '' },
    { node_id: 4, addr: 'n4' },
    { node_id: 4, addr: 'n4:0' },
    { node_id: 4, addr: 'n4:65536' },
    { node_id: 4, addr: '[::x]:1' },
    { node_id: '4', addr: 'n4:5004' },
    { node_id: 4, addr: 'n4:5004', api_addr: 'x' },
    { addr: 'n4:5004' },
  ])
    t.equal((await harness.call('POST', NODES, body)).status, 400, JSON.stringify(body))
})

t.test('a removal is answered when the leader has carried it out', async t => {
  const harness = await start(t)
  const removal = harness.call('DELETE', `${NODES}/3`)
  while (lastCommand(harness)?.type !== 'member.remove')
    await new Promise(resolve => setTimeout(resolve, 5))
  const status = await harness.call('GET', '/cluster/status')
  t.match(status.json.members, [{ node_id: 1 }, { node_id: 2 }, { node_id: 3, leaving: true }])
  const other = await harness.call('DELETE', `${NODES}/2`)
  t.match(other, { status: 409, json: { reason: 'member-change-under-way' } })
  harness.gateway.apply({ type: 'member.forget', nodeId: 3 })
  t.equal((await removal).status, 204)
  t.match(await harness.call('DELETE', `${NODES}/3`), { status: 404, json: { code: 404 } })
  t.equal((await harness.call('DELETE', `${NODES}/x`)).status, 400)
  t.match(await harness.call('POST', NODES, { node_id: 3, addr: 'n3:5003' }), {
    status: 409,
    json: { reason: 'member-id-used' },
  })
})

t.test('a removal that times out is a 503 with unknown outcome, and continues', async t => {
  const harness = await start(t)
  const slow = await harness.call('DELETE', `${NODES}/3`, undefined, { 'request-timeout': '0.1' })
  t.match(slow, { status: 503, json: { reason: 'timeout', outcome: 'unknown' } })
  t.equal(harness.gateway.store.reads.cluster()?.members[2]?.leaving, true)
})

t.test('a removal that would leave no live majority is refused, unless forced', async t => {
  const harness = await start(t)
  const { progress } = harness.gateway.view
  const progressWithDead = (nodeId: number) =>
    progress.map(peer => (peer.nodeId === nodeId ? { ...peer, active: false } : peer))
  harness.gateway.view = { ...harness.gateway.view, progress: progressWithDead(2) }
  t.match(await harness.call('DELETE', `${NODES}/3`), {
    status: 409,
    json: { reason: 'quorum-at-risk', voters: [1, 2], live: [1], error: /only 1/ },
  })
  t.not(lastCommand(harness)?.type, 'member.remove')
  const forced = harness.call('DELETE', `${NODES}/3?force=true`)
  while (lastCommand(harness)?.type !== 'member.remove')
    await new Promise(resolve => setTimeout(resolve, 5))
  t.match(lastCommand(harness), { nodeId: 3, forced: true })
  harness.gateway.apply({ type: 'member.forget', nodeId: 3 })
  t.equal((await forced).status, 204)
  harness.gateway.view = { ...harness.gateway.view, voters: [1], progress: progressWithDead(2) }
  t.match(await harness.call('DELETE', `${NODES}/1`), {
    status: 409,
    json: { reason: 'quorum-at-risk' },
  })
  const removal = harness.call('DELETE', `${NODES}/2`)
  while (harness.gateway.store.reads.cluster()?.members[1]?.leaving !== true)
    await new Promise(resolve => setTimeout(resolve, 5))
  harness.gateway.apply({ type: 'member.forget', nodeId: 2 })
  t.equal((await removal).status, 204, 'a dead node that is not a voter can be removed')
})

t.test('a removal waits for a new leader to hear from its followers', async t => {
  const harness = await start(t)
  const { gateway } = harness
  const heard = gateway.view
  const progress = heard.progress.map(peer => ({ ...peer, active: peer.nodeId === heard.leaderId }))
  const views = [{ ...heard, progress }]
  gateway.leaderView = async () => views.shift() ?? heard
  let isAnswered = false
  const removal = harness.call('DELETE', `${NODES}/3`).finally(() => (isAnswered = true))
  while (!isAnswered && lastCommand(harness)?.type !== 'member.remove')
    await new Promise(resolve => setTimeout(resolve, 5))
  gateway.apply({ type: 'member.forget', nodeId: 3 })
  t.equal((await removal).status, 204)
})

t.test('a removal that the leader postpones shows the reason, and can be cancelled', async t => {
  const harness = await start(t)
  harness.raftStatus = { ...leaderlessFollower, leaderId: 1 }
  // `held` says why the leader is postponing this member's removal or promotion.
  const holdReason = async (nodeId: number): Promise<string | null> => {
    const { members } = (await harness.call('GET', '/cluster/status')).json
    return members.find((member: { node_id: number }) => member.node_id === nodeId).held
  }
  harness.gateway.apply({ type: 'member.remove', nodeId: 3 })
  t.equal(await holdReason(3), null)
  const { progress } = harness.gateway.view
  const withNode2Silent = progress.map(peer =>
    peer.nodeId === 2 ? { ...peer, active: false } : peer,
  )
  harness.gateway.view = { ...harness.gateway.view, progress: withNode2Silent }
  t.equal(
    await holdReason(3),
    'without it the voters would be 1, 2, and the leader can reach only 1 of them: no majority',
  )
  t.equal(await holdReason(2), null)
  const keep = '/api/v1/cluster/keep'
  t.equal((await harness.call('POST', keep, { node_id: 3 })).status, 204)
  t.equal(await holdReason(3), null)
  t.match(await harness.call('POST', '/cluster/keep', { node_id: 3 }), {
    status: 409,
    json: { reason: 'member-not-leaving' },
  })
  t.equal((await harness.call('POST', keep, { node_id: 9 })).status, 404)
  t.equal((await harness.call('POST', keep, {})).status, 400)
  harness.gateway.apply({ type: 'member.remove', nodeId: 3, forced: true })
  t.equal(await holdReason(3), null, 'a forced removal is never postponed')

  harness.gateway.apply({ type: 'member.forget', nodeId: 3 })
  const body = { old_node_id: 2, node_id: 4, addr: 'n4:5004' }
  t.equal((await harness.call('POST', '/cluster/replace', body)).status, 204)
  harness.gateway.view = { ...harness.gateway.view, voters: [1, 2], learners: [4], progress }
  t.equal(await holdReason(2), 'node 4 has to catch up first')
  t.match(await holdReason(4), /does not answer the leader/)
  const onlyActivePeer = { nodeId: 4, state: 'replicate', match: 1, active: true } as const
  harness.gateway.view = { ...harness.gateway.view, voters: [1, 2, 5], progress: [onlyActivePeer] }
  t.match(await holdReason(4), /with it the voters would be 1, 5, 4, .* only 4 of them/)
})

t.test(
  'the status shows the software and command version of each member and of the cluster',
  async t => {
    const harness = await start(t)
    harness.softwareVersions.set(2, { program: '0.9.0', commandVersion: 1 })
    t.match((await harness.call('GET', '/cluster/status')).json, {
      // A new cluster starts at the newest command version.
      command_version: COMMAND_VERSION,
      members: [
        { node_id: 1, program: '1.0.0', command_version: 2 },
        { node_id: 2, program: '0.9.0', command_version: 1 },
        { node_id: 3, program: null, command_version: null },
      ],
    })
  },
)

t.test('a node is replaced by one request', async t => {
  const harness = await start(t)
  const replace = '/api/v1/cluster/replace'
  const body = { old_node_id: 2, node_id: 4, addr: 'n4:5004' }
  t.equal((await harness.call('POST', replace, { ...body, old_node_id: 9 })).status, 404)
  t.equal((await harness.call('POST', replace, { ...body, addr: 'n4' })).status, 400)
  t.equal((await harness.call('POST', replace, body)).status, 204)
  t.match((await harness.call('GET', '/cluster/status')).json.members, [
    {},
    { node_id: 2, leaving: true },
    {},
    { node_id: 4, replaces: 2 },
  ])
})

t.test('a node that lost its disk is replaced at its own address', async t => {
  const harness = await start(t)
  const replace = '/api/v1/cluster/replace'
  const body = { old_node_id: 2, node_id: 4, addr: 'n3:5003' }
  t.match(await harness.call('POST', replace, body), {
    status: 409,
    json: { reason: 'member-address-taken' },
  })
  t.equal((await harness.call('POST', replace, { ...body, addr: 'n2:5002' })).status, 204)
  t.match(lastCommand(harness), { raftAddress: 'n2:5002', replaces: 2, inPlace: true })
  t.match((await harness.call('GET', '/cluster/status')).json.members, [
    {},
    { node_id: 2, leaving: true },
    {},
    { node_id: 4, replaces: 2 },
  ])
})

t.test('leadership goes to the requested node, or else to the most up-to-date voter', async t => {
  const harness = await start(t)
  const transfer = '/api/v1/cluster/transfer'
  const answer = harness.call('POST', transfer, { node_id: 3 })
  while (harness.leadershipTransfers.length === 0)
    await new Promise(resolve => setTimeout(resolve, 5))
  harness.raftStatus = { ...leaderlessFollower, leaderId: 3 }
  t.equal((await answer).status, 204)
  const view = harness.gateway.view
  harness.gateway.view = {
    ...view,
    leaderId: 3,
    voters: [1, 3],
    progress: view.progress.map(peer => ({ ...peer, match: peer.nodeId })),
  }
  t.equal((await harness.call('POST', transfer, { node_id: 3 })).status, 204, 'it leads already')
  harness.raftStatus = { ...leaderlessFollower, leaderId: 1 }
  t.equal((await harness.call('POST', transfer)).status, 204)
  t.same(harness.leadershipTransfers, [3, 1], 'node 2 is not a voter, so node 1 is chosen')
  for (const [body, status] of [
    [{ node_id: 9 }, 404],
    [{ node_id: 2 }, 409],
    [{ node_id: 'x' }, 400],
  ] as const)
    t.equal((await harness.call('POST', transfer, body)).status, status)
  harness.gateway.view = { ...harness.gateway.view, progress: [] }
  t.match(await harness.call('POST', transfer), { status: 409, json: { reason: 'not-electable' } })
})

t.test('a transfer request is repeated to a leader elected in the meantime', async t => {
  const harness = await start(t)
  harness.raftStatus = { ...harness.raftStatus, term: 4, leaderId: 1 }
  const answer = harness.call('POST', '/api/v1/cluster/transfer', { node_id: 3 })
  const untilTransfers = async (times: number) => {
    while (harness.leadershipTransfers.length < times)
      await new Promise(resolve => setTimeout(resolve, 5))
  }
  await untilTransfers(1)
  harness.raftStatus = { ...harness.raftStatus, term: 5, leaderId: 2 }
  await untilTransfers(2)
  harness.raftStatus = { ...harness.raftStatus, term: 6, leaderId: 3 }
  t.equal((await answer).status, 204)
  t.same(harness.leadershipTransfers, [3, 3])
})

t.test('a transfer warns if a priority will reverse it', async t => {
  const harness = await start(t)
  harness.raftStatus = { ...harness.raftStatus, leaderId: 3 }
  const machine = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }
  const warningsWith = async (...priorities: (number | null)[]): Promise<unknown> => {
    harness.gateway.facts = new Map(
      priorities.map((priority, index) => [
        index + 1,
        { ...machine, ...(priority !== null && { priority }) },
      ]),
    )
    const { status, headers } = await harness.call('POST', '/api/v1/cluster/transfer', {
      node_id: 3,
    })
    t.equal(status, 204)
    return JSON.parse(headers.get('ipam-warnings') ?? '[]')
  }
  t.match(await warningsWith(1, 2, 0), [
    { code: 'leader-not-preferred', details: { leader: 3, preferred: 2 } },
  ])
  t.same(await warningsWith(1, null, 1), [], 'an equal priority reverses nothing')
  t.same(await warningsWith(1, 2, null), [], 'a leader of an older release stays')
})
