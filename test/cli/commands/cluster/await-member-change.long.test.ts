// Tests that `ipam cluster` sees a membership change through despite lost or late responses, leader changes and
// departing nodes.
import type { Test } from 'tap'
import { GatewayError } from '../../../../src/gateway/index.js'
import { deferred } from '../../../../src/lib/index.js'
import { type Harness, startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { freePorts } from '../../../support/processes.js'
import { t } from '../../../support/tap.js'

/** `known` means that the request certainly had no effect; `unknown`, used below, that it may have had one. */
const NO_LEADER = new GatewayError('no-leader', 'known', 'the cluster has no leader')

async function startThreeMembers(t: Test): Promise<Harness> {
  const harness = await startHarness(t)
  for (const nodeId of [2, 3]) addMember(harness, nodeId)
  return harness
}

function addMember({ gateway }: Harness, nodeId: number): void {
  const raftAddress = `n${nodeId}:5001`
  gateway.apply({ type: 'member.add', nodeId, raftAddress, apiAddress: '', replaces: null })
}

/** Simulates the leader completing the removal of a node. */
function completeRemoval(harness: Harness, nodeId: number): void {
  const { raftStatus, gateway } = harness
  const voters = raftStatus.membership.voters.filter(id => id !== nodeId)
  harness.raftStatus = { ...raftStatus, membership: { ...raftStatus.membership, voters } }
  gateway.apply({ type: 'member.forget', nodeId })
}

/** Runs `callback` shortly after the first status request that follows a removal. The status calls `chainHead`. */
function afterFirstStatusRead({ gateway }: Harness, callback: () => void): void {
  const { reads } = gateway.store
  const chainHead = reads.chainHead.bind(reads)
  const isLeaving = (): boolean => reads.cluster()?.members.some(({ leaving }) => leaving) === true
  // A removal that is yet to come calls it too, to learn whether it has made a change.
  let callsLeft = isLeaving() ? 1 : 2
  const hookedChainHead = (): ReturnType<typeof chainHead> => {
    if (!isLeaving() || --callsLeft > 0) return chainHead()
    Object.assign(reads, { chainHead })
    setTimeout(callback, 50)
    return chainHead()
  }
  Object.assign(reads, { chainHead: hookedChainHead })
}

const runCluster = (servers: string, ...args: string[]) =>
  ipam(['cluster', ...args], { IPAM_SERVER: servers })
const submittedRemovals = ({ gateway }: Harness) =>
  gateway.submitsAsked.filter(({ command }) => command.type === 'member.remove')

t.test('waits for a removal that takes longer than one request', async t => {
  const harness = await startThreeMembers(t)
  afterFirstStatusRead(harness, () => completeRemoval(harness, 3))
  const run = await runCluster(harness.url, 'remove', '3')
  t.match(run, { code: 0, out: /Node 3 is removed/, err: 'node 3 is still leaving …\n' })
  t.equal(submittedRemovals(harness).length, 1, 'the request is not repeated once it is accepted')
})

t.test('without a leader, the request is retried with the same idempotency key', async t => {
  const harness = await startThreeMembers(t)
  const { gateway } = harness
  // The leader is lost after the checks, so that the first request gets as far as submitting its command.
  gateway.beforeSubmit = async () => {
    if (submittedRemovals(harness).length === 1) throw NO_LEADER
  }
  const watch = setInterval(() => {
    if (gateway.store.reads.cluster()?.members[2]?.leaving !== true) return
    clearInterval(watch)
    completeRemoval(harness, 3)
  }, 20)
  const run = await runCluster(harness.url, 'remove', '3', '--force')
  t.match(run, { code: 0, err: /has no leader.* …\n/ })
  t.ok(submittedRemovals(harness).length > 1)
  const keys = submittedRemovals(harness).map(({ context }) => context.idempotency?.scopeHash)
  t.equal(new Set(keys).size, 1)
})

t.test(
  'a retry is not reported as refused if the unanswered first request took effect',
  async t => {
    const harness = await startThreeMembers(t)
    const { gateway } = harness
    const submit = gateway.submit.bind(gateway)
    gateway.submit = async (command, context) => {
      await submit(command, context)
      gateway.submit = submit
      // The old leader is gone, and the new one has not yet heard from any follower.
      gateway.view = { ...gateway.view, progress: gateway.view.progress.slice(0, 1) }
      throw new GatewayError('timeout', 'unknown', 'no outcome was known before the deadline')
    }
    setTimeout(() => completeRemoval(harness, 3), 1_500)
    t.match(await runCluster(harness.url, 'remove', '3'), { code: 0, out: /Node 3 is removed/ })
    gateway.view = { ...gateway.view, progress: [] }
    t.match(await runCluster(harness.url, 'remove', '2'), { code: 1, err: /no majority.*\(409\)/ })
  },
)

t.test('a first response that comes too late does not end the command', async t => {
  const harness = await startThreeMembers(t)
  const { gateway } = harness
  const submit = gateway.submit.bind(gateway)
  gateway.submit = async (command, context) => {
    const outcome = await submit(command, context)
    // The command line gives up on this request, and asks for the status next.
    await new Promise<void>(resolve => afterFirstStatusRead(harness, resolve))
    completeRemoval(harness, 3)
    return outcome
  }
  t.match(await runCluster(harness.url, 'remove', '3'), { code: 0, out: /Node 3 is removed/ })
})

t.test('the node being removed may be the one the CLI talks to', async t => {
  const harness = await startThreeMembers(t)
  harness.gateway.failure = new GatewayError('removed', 'unknown', 'this node was removed')
  harness.removed = true
  t.match(await runCluster(harness.url, 'remove', '1'), { code: 0, out: /Node 1 is removed/ })
  t.match(await runCluster(harness.url, 'remove', '2'), {
    code: 1,
    err: /node 1 was removed from the cluster and does not know about the change; name another --server/,
  })
  const other = await startThreeMembers(t)
  const servers = `${harness.url},${other.url}`
  setTimeout(() => completeRemoval(other, 2), 1_500)
  t.match(await runCluster(servers, 'remove', '2'), { code: 0, out: /Node 2 is removed/ })
})

t.test('the status of a node that has not yet applied the change is ignored', async t => {
  const laggingNode = await startHarness(t)
  const harness = await startThreeMembers(t)
  afterFirstStatusRead(harness, () => void harness.server.close())
  t.match(await runCluster(`${harness.url},${laggingNode.url}`, 'remove', '3', '--timeout', '4'), {
    code: 4,
    out: '',
    err: /node 1 has not heard of it yet …\nerror: not done after 4 s .*cluster status\n$/,
  })
})

t.test(
  '--timeout stops the waiting but not the change; --no-wait only sends the request',
  async t => {
    const harness = await startThreeMembers(t)
    const timedOut = await runCluster(harness.url, 'remove', '3', '--timeout', '0.5')
    t.match(timedOut, {
      code: 4,
      err: /not done after 0.5 s \(node 3 is still leaving\); it continues/,
    })
    t.equal(harness.gateway.store.reads.cluster()?.members[2]?.leaving, true)
    t.match(await runCluster(harness.url, 'remove', '3', '--no-wait'), {
      code: 0,
      out: /under way/,
    })
    completeRemoval(harness, 3)
    harness.gateway.failure = NO_LEADER
    t.match(await runCluster(harness.url, 'transfer', '2', '--timeout', '1'), {
      code: 4,
      err: /no node accepted it/,
    })
    t.match(await runCluster(harness.url, 'remove', '2', '--timeout', 'x'), { code: 2 })
  },
)

t.test('fails at once if no server has ever responded', async t => {
  const [port] = await freePorts(1)
  t.match(await runCluster(`http://127.0.0.1:${port}`, 'remove', '3'), {
    code: 3,
    err: /no server/,
  })
})

t.test('shows why a removal is on hold, and the removal can be cancelled', async t => {
  const harness = await startThreeMembers(t)
  const { gateway } = harness
  harness.raftStatus = { ...harness.raftStatus, leaderId: 1 }
  afterFirstStatusRead(harness, () => {
    const { progress } = gateway.view
    const withNode2Silent = progress.map(peer =>
      peer.nodeId === 2 ? { ...peer, active: false } : peer,
    )
    gateway.view = { ...gateway.view, progress: withNode2Silent }
  })
  const onHold = deferred<void>()
  const removal = ipam(
    ['cluster', 'remove', '3'],
    { IPAM_SERVER: harness.url },
    undefined,
    text => {
      if (text.includes('on hold')) onHold.resolve()
    },
  )
  await Promise.race([onHold.promise, removal])
  t.match(await runCluster(harness.url, 'status'), { out: /leaving \(held: without it the vot/ })
  t.match(await runCluster(harness.url, 'keep', '3'), { code: 0, out: 'Node 3 stays.\n' })
  t.match(await removal, {
    code: 1,
    err: /removal of node 3 is on hold: without it .* no majority \(to cancel: ipam cluster keep 3\) …\nerror: node 3 stays/,
  })
  t.match(await runCluster(harness.url, 'keep', '3'), { code: 1, err: /Node 3 is not leaving/ })
})

t.test('a removed node that Raft still lists is shown as leaving', async t => {
  const harness = await startThreeMembers(t)
  await runCluster(harness.url, 'remove', '3', '--force', '--no-wait')
  harness.gateway.apply({ type: 'member.forget', nodeId: 3 })
  t.equal(harness.gateway.store.reads.cluster()?.members.length, 2)
  const { json } = await harness.call('GET', '/api/v1/cluster/status')
  t.match(json.members, [{ leaving: false }, { leaving: false }, { node_id: 3, leaving: true }])
})
