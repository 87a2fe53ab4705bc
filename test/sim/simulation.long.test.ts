// Tests the simulator itself and runs it on fixed seeds. A failing seed prints its replay command.

import type { Test } from 'tap'
import { cases, isDeep, testSeed } from '../support/depth.js'
import { foundSeedsOf } from '../support/found-seeds.js'
import { createNetwork } from '../support/gateway-cluster.js'
import { seededRandom } from '../support/sim-clock.js'
import { t } from '../support/tap.js'
import { type Plan, randomPlan } from './plan.js'
import { emptyReport, type SeedReport } from './report.js'
import { ProcessRunner } from './runner.js'
import { type Summary, simulate } from './simulate.js'
import { Simulation } from './simulation.js'
import { World } from './world/world.js'

/** Further seeds run in mutations/seeds.long.test.ts. */
const SEEDS = cases(3)

// The limit is for a busy machine.
t.setTimeout(1_200_000)

async function checkSeeds(t: Test, from: number, seeds: number): Promise<Summary> {
  const lines: string[] = []
  const summary = await simulate({
    from,
    seeds,
    secondsMax: null,
    runners: [new ProcessRunner(null)],
    showsTrace: false,
    command: 'npm run simulate --',
    print: line => lines.push(line),
  })
  for (const line of lines) t.comment(line)
  t.ok(summary.failedSeed === null, 'no seed fails', { found: lines.join('\n') })
  return summary
}

for (const seed of foundSeedsOf('simulator'))
  t.test(`seed ${seed} finds its fault no more`, async t => {
    await checkSeeds(t, seed, 1)
  })

t.test('no fault violates an invariant', async t => {
  const { seeds, totals } = await checkSeeds(t, testSeed, SEEDS)
  t.ok((totals.checks.acknowledged ?? 0) > seeds, 'the faults leave room for writes to succeed')
  t.ok((totals.events.elections ?? 0) > seeds, 'the faults cause elections')
  t.ok(
    (totals.events['snapshots installed'] ?? 0) > 0,
    'some nodes fall far enough behind to need a snapshot',
  )
})

t.test('no fault violates an invariant in a cluster with non-voters', async t => {
  const { findings, checks } = await new Simulation(15).run()
  t.same(findings, [], 'npm run simulate -- --scenario main --seed 15')
  t.equal(checks['writes without the non-voters'], 1)
})

t.test('the same seed gives the same trace', async t => {
  const shorten = (plan: Plan): Plan => (isDeep ? plan : { ...plan, faultyMs: plan.faultyMs / 4 })
  const first = await new Simulation(4, shorten).run()
  const second = await new Simulation(4, shorten).run()
  t.ok(first.trace.length > (isDeep ? 100 : 25), 'something happened')
  t.same(second.trace, first.trace)
})

t.test('clients do not get stuck on nodes that are not members', async t => {
  const plan = randomPlan(1, seededRandom(1))
  // 'book': members are changed through the replicated member list, as in production.
  const world = new World({ ...plan, members: 'book', nodeIds: [1, 2, 3], spareIds: [4, 5, 6] })
  await world.begin()
  const nonMember = world.node(4)
  await nonMember.start()
  // `pickNode` picks a random node for a client's next request.
  const pickedIds = () => new Set(Array.from({ length: 100 }, () => world.pickNode()?.nodeId))
  await t.rejects(
    nonMember.submit(createNetwork('10.2.0.0/24')),
    { code: 'waiting', outcome: 'known' },
    'a node that was never added refuses at once, as the daemon does',
  )
  t.same([...pickedIds()].sort(), [1, 2, 3, 4], 'clients pick any running node')
  world.asksMembersOnly = true
  t.same([...pickedIds()].sort(), [1, 2, 3], 'with asksMembersOnly they pick only members')
  // Clean up. 'log' means that only the log survives, so the state need not be saved.
  for (const node of world.runningNodes) await node.crash('log')
})

t.test('findings from parallel runners are reported in seed order', async t => {
  const lines: string[] = []
  const report = (seed: number): SeedReport => ({
    ...emptyReport(seed),
    events: { worlds: 1 },
    findings: seed === 5 || seed === 6 ? [`a bug in ${seed}`] : [],
  })
  /** Seed 6 finishes before seed 5. */
  const run = async (seed: number) => {
    await new Promise(resolve => setTimeout(resolve, seed === 5 ? 50 : 1))
    return report(seed)
  }
  const { seeds, failedSeed, totals } = await simulate({
    from: 1,
    seeds: 100,
    secondsMax: null,
    runners: [1, 2, 3].map(() => ({ run, close: () => {} })),
    showsTrace: false,
    // A stand-in for the replay command, which is printed as `again: COMMAND --seed N`.
    command: 'again',
    print: line => lines.push(line),
  })
  t.match({ seeds, failedSeed, events: totals.events }, { seeds: 5, failedSeed: 5 })
  t.equal(totals.events.worlds, 5)
  t.same(
    lines.filter(line => /^(FOUND|again)/.test(line)),
    ['FOUND: a bug in 5', 'again: again --seed 5'],
  )
})
