// The `genesis` command initializes a cluster. The leader proposes it again to raise the cluster's command version once
// all members are upgraded.
import type { Test } from 'tap'
import type { SubmitContext } from '../../../src/gateway/index.js'
import { COMMAND_VERSION, type Command } from '../../../src/ledger/index.js'
import { proposeGenesis } from '../../../src/node/cluster/genesis.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

const noop = () => {}

/**
 * Runs `proposeGenesis` on a fake leader.
 * @param limit the highest command version that all members support
 * @param clusterVersion the cluster's current command version; null if it is not initialized
 */
async function startLeader(t: Test, limit: number, clusterVersion: number | null) {
  const submitted: { command: Command; context: SubmitContext }[] = []
  const timers: (() => void)[] = []
  const state = { limit, version: clusterVersion, role: 'leader', hasFailed: false }
  const { store } = await openGateway(t)
  const cluster = () => {
    if (state.hasFailed) throw new Error('The state of this node failed')
    if (state.version === null) return null
    return { clusterId: 1, clusterUuid: 'c-1', members: [], commandVersion: state.version }
  }
  store.reads.cluster = cluster
  store.hasFailed = () => state.hasFailed
  const stop = proposeGenesis({
    clusterId: 1,
    members: () => [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2', dataUuid: 'd-1' }],
    versionLimit: () => state.limit,
    raft: { status: () => ({ role: state.role }), onStatus: () => noop } as never,
    store,
    gateway: {
      submit: async (command, context) => {
        submitted.push({ command, context })
        state.version = Math.max(state.version ?? 1, context.version ?? 1)
        return { revision: 1, originalRevision: 1, ok: true, result: { type: 'none' } }
      },
    },
    clock: {
      after: (_delayMs, callback) => {
        timers.push(callback)
        return noop
      },
    },
    log: { debug: noop, info: noop, warn: noop, error: noop },
  })
  /** Fires the timer of the leader's next periodic check. */
  const runCheck = async () => {
    timers.shift()?.()
    await new Promise(setImmediate)
  }
  return { state, submitted, runCheck, stop }
}

t.test('a new cluster starts at the command version that all its members support', async t => {
  const { submitted, stop } = await startLeader(t, COMMAND_VERSION, null)
  t.match(submitted, [{ command: { type: 'genesis', members: [{ nodeId: 1 }] } }])
  t.equal(submitted[0]?.context.version, COMMAND_VERSION)
  stop()
})

t.test('a cluster moves to the new command version once its last member is upgraded', async t => {
  const { state, submitted, runCheck } = await startLeader(t, 6, 6)
  await runCheck()
  t.equal(submitted.length, 0, 'one member still runs the old program')
  state.role = 'follower'
  state.limit = COMMAND_VERSION
  await runCheck()
  t.equal(submitted.length, 0, 'only the leader proposes it')
  state.role = 'leader'
  await runCheck()
  t.match(submitted, [{ command: { type: 'genesis', clusterUuid: 'c-1' } }])
  t.equal(state.version, COMMAND_VERSION)
  await runCheck()
  t.equal(submitted.length, 1, 'it is proposed only once')
})

t.test('the periodic check does not crash a node whose state has failed', async t => {
  const { state, submitted, runCheck } = await startLeader(t, 6, 6)
  state.limit = COMMAND_VERSION
  state.hasFailed = true
  await t.resolves(runCheck())
  t.same(submitted, [])
})
