// Runs the administrator simulation on fixed seeds.
import { isDeep, testSeed } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { Totals } from '../report.js'
import { AdminSimulation } from './admin-simulation.js'

const SEEDS = isDeep ? 5_000 : 500
/** If one of these no longer occurs, the simulation passes without testing the rule behind it. */
const SITUATIONS = [
  'restore in place',
  'restore elsewhere',
  'recover',
  'recover --force',
  'recover is refused',
  'a non-voter is recovered',
  'resume',
  'clone',
  'wipe',
  'found a cluster',
  'revert',
  'change address',
  'NAT without hairpinning',
  'partition',
  'stalled main thread',
  'yields to a working cluster',
  'yields as a founder',
  'yields to a sibling',
  'is stopped by a recovery',
  'is refused as a copy',
  'its disk was rolled back',
  'join the cluster that serves',
  'stop the other cluster and resume',
  'stop one of two clusters',
  'stop the copy',
  'recover after the loss of the quorum',
  'an unused node does not serve beside a working cluster that lists its address',
  'an unused node does not serve beside a sibling with the same data',
  'two serving clusters in contact both report the split brain',
  'a cluster is not stopped by one beside which it has had a leader',
  'a resumed node is not stopped by the same cluster again',
  'a used cluster is stopped only by one that was recovered from it',
  'an old node that starts after a recovery stops',
  'no member admits a node and its clone at once',
  'a node that cannot look for other clusters warns of that',
  'a drill calls nobody',
  'the instructions end with one serving cluster',
]

// The limit is for a busy machine.
t.setTimeout(600_000)

t.test('no sequence of mistakes defeats the split-brain protection', async t => {
  const totals = new Totals()
  const failures: string[] = []
  for (let seed = testSeed; seed < testSeed + SEEDS; seed++) {
    const report = await new AdminSimulation(seed).run()
    for (const finding of report.findings)
      failures.push(`npm run simulate -- --scenario admin --seed ${seed}: ${finding}`)
    totals.add(report)
  }
  t.same(failures, [])
  const counts = { ...totals.faults, ...totals.events, ...totals.checks }
  const rare = SITUATIONS.filter(name => (counts[`admin: ${name}`] ?? 0) < 5)
  t.same(rare, [], 'every situation occurs several times')
})

for (const [seed, rule] of [
  [30380, 'an ignored recovery does not hide another one'],
  [47840, 'a stopped clone with a copied configuration does not hide its serving twin'],
  [53229, 'a recovered node that yielded and was resumed does not stop the working cluster'],
] as const)
  t.test(rule, async t => t.same((await new AdminSimulation(seed).run()).findings, []))

t.test('the same seed gives the same trace', async t => {
  const first = await new AdminSimulation(1).run()
  const second = await new AdminSimulation(1).run()
  t.ok(first.trace.length > 10)
  t.same(second.trace, first.trace)
})
