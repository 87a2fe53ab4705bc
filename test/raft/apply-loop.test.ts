// Tests the apply loop: committed entries reach the state machine in order and exactly once, one slice (batch) per
// event loop turn.

import { ApplyLoop } from '../../src/raft/apply-loop.js'
import type { ApplyEntry } from '../../src/raft/index.js'
import { MemoryStateMachine } from '../support/memory-state-machine.js'
import { RaftCluster } from '../support/raft-cluster.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const MEMBERSHIP = {
  voters: [1],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}

function entries(first: number, last: number): ApplyEntry[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => {
    const index = first + offset
    const data = Buffer.from(`${index}`)
    return { index, term: 1, kind: 'command', timeMs: index, data, membership: null }
  })
}

function createApplyLoop(entriesMax: number) {
  const clock = new SimClock()
  const state = new MemoryStateMachine(MEMBERSHIP)
  const reported: (number | undefined)[] = []
  const loop = new ApplyLoop(
    { entriesMax },
    {
      stateMachine: state,
      clock: clock.node(),
      metrics: {},
      guard: work => work(),
      onApplied: slice => void reported.push(slice.at(-1)?.index),
    },
  )
  return { clock, state, reported, loop }
}

t.test('entries of one turn share slices, and each turn applies and reports one slice', async t => {
  const { clock, state, reported, loop } = createApplyLoop(4)
  loop.add(entries(1, 3))
  loop.add(entries(4, 7))
  await clock.step()
  t.same(state.slices, [4])
  loop.add(entries(8, 10))
  await clock.step()
  t.same(state.slices, [4, 4])
  await clock.step()
  t.same(state.slices, [4, 4, 2])
  t.same(reported, [4, 8, 10])
})

t.test('slices that take long become smaller, and grow again when they are quick', async t => {
  const { clock, state, loop } = createApplyLoop(8)
  const apply = state.apply.bind(state)
  // The loop halves a slice that took over 10 ms, and doubles a full one that took under 5 ms.
  let entryMs = 4
  state.apply = slice => {
    clock.nowMs += slice.length * entryMs
    apply(slice)
  }
  loop.add(entries(1, 17))
  while (state.applied.index < 17) await clock.step()
  t.same(state.slices, [8, 4, 2, 2, 1])
  entryMs = 0.1
  loop.add(entries(18, 39))
  while (state.applied.index < 39) await clock.step()
  t.same(state.slices.slice(5), [2, 4, 8, 8])
})

t.test('nodes that apply one entry per turn lose none while more arrive', async t => {
  const cluster = await new RaftCluster({ driver: { applyEntriesMax: 1 } }).start()
  const leader = await cluster.leader()
  const expected = Array.from({ length: 200 }, (_, number) => `command ${number}`)
  for (const [position, text] of expected.entries()) {
    leader.propose(text)
    if (position % 20 === 0) await cluster.clock.run(1)
  }
  await cluster.waitUntilApplied('command 199')
  for (const node of cluster.nodes) t.same(node.state.texts, expected)
})

t.test('proposals made during an apply do not displace the remaining slices', async t => {
  const cluster = await new RaftCluster({ driver: { applyEntriesMax: 2 } }).start()
  const leader = await cluster.leader()
  const apply = leader.state.apply.bind(leader.state)
  let answers = 0
  // Like a client that sends its next command as soon as the previous one is answered.
  leader.state.apply = entries => {
    apply(entries)
    if (entries.length > 0 && answers < 20) leader.propose(`answer ${++answers}`)
  }
  for (let number = 0; number < 40; number++) leader.propose(`command ${number}`)
  await cluster.waitUntilApplied('answer 20')
  for (const node of cluster.nodes) {
    t.same(node.fatal, [])
    t.equal(node.state.texts.length, 60)
  }
})
