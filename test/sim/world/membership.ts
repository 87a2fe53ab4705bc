// Random Raft membership changes, proposed to the leader one at a time: add, promote, demote, remove and replace.
import type { MembershipChange } from '../../../src/raft/core/index.js'
import { RaftError } from '../../../src/raft/index.js'
import type { ClusterNode } from '../../support/raft-cluster.js'
import type { World } from './world.js'

type ProposedChange = Pick<MembershipChange, 'transition' | 'changes'>

const CHANGE_TIMEOUT_MS = 3_000

/** Proposes one random change; the observer checks the result. @returns whether a change was proposed */
export async function changeMembership(world: World): Promise<boolean> {
  const leader = world.leaderNow()
  const wanted = randomChange(world)
  if (leader === undefined || wanted === null) return false
  for (const { type, nodeId } of wanted.changes) {
    const node = world.node(nodeId)
    // Only new nodes are started here. The fault injector restarts crashed ones.
    if (type !== 'remove' && node.startCount === 0) await node.start()
  }
  const what = wanted.changes.map(({ type, nodeId }) => `${type} ${nodeId}`).join(', ')
  world.trace.add(leader.nodeId, `is asked for: ${what} (${wanted.transition})`)
  const deadlineMs = leader.process.monotonicMs() + CHANGE_TIMEOUT_MS
  leader.driver.changeMembership({ ...wanted, context: new Uint8Array() }, deadlineMs).then(
    () => world.trace.add(leader.nodeId, `has done: ${what}`),
    error => {
      if (!(error instanceof RaftError)) world.findings.report(String(error))
    },
  )
  return true
}

/** Promotes or demotes a member directly in Raft. */
export async function setVoting(
  { driver, process }: Pick<ClusterNode, 'driver' | 'process'>,
  nodeId: number,
  voting: boolean,
): Promise<void> {
  const changes = [{ type: voting ? 'voter' : 'learner', nodeId }] as const
  await driver.changeMembership(
    { transition: 'auto', changes, context: new Uint8Array() },
    process.monotonicMs() + CHANGE_TIMEOUT_MS,
  )
}

function randomChange(world: World): ProposedChange | null {
  const { voters, learners } = world.observer.members.membership
  const newNodes = world.nodes
    .filter(({ startCount }) => startCount === 0)
    .map(({ nodeId }) => nodeId)
  const [voter, learner, newNode] = [voters, learners, newNodes].map(ids => world.pick(ids))
  const dice = world.random()
  if (newNode !== undefined && dice < 0.35)
    return { transition: 'auto', changes: [{ type: 'learner', nodeId: newNode }] }
  if (learner !== undefined && dice < 0.6)
    return { transition: 'auto', changes: [{ type: 'voter', nodeId: learner }] }
  if (voter === undefined) return null
  if (dice < 0.85) return replacement(world, voters, [...learners, ...newNodes])
  if (voters.length <= 3) return null
  return {
    transition: 'auto',
    changes: [{ type: dice < 0.93 ? 'remove' : 'learner', nodeId: voter }],
  }
}

/** Replaces up to three voters in one joint change, which Raft then leaves automatically (`implicit`). */
function replacement(
  world: World,
  voters: readonly number[],
  others: readonly number[],
): ProposedChange | null {
  const count = Math.min(1 + Math.floor(world.random() * 3), others.length, voters.length)
  if (count === 0) return null
  const joining = shuffled(world, others).slice(0, count)
  const leaving = shuffled(world, voters).slice(0, count)
  return {
    transition: 'implicit',
    changes: [
      ...joining.map(nodeId => ({ type: 'voter', nodeId }) as const),
      ...leaving.map(nodeId => ({ type: 'remove', nodeId }) as const),
    ],
  }
}

function shuffled(world: World, ids: readonly number[]): readonly number[] {
  return ids
    .map(id => ({ id, sortKey: world.random() }))
    .sort((a, b) => a.sortKey - b.sortKey)
    .map(({ id }) => id)
}
