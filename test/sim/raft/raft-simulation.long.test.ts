// Runs the simulation of Raft and its driver on fixed seeds.
import { isDeep, testSeed } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { Totals } from '../report.js'
import { RaftSimulation } from './raft-simulation.js'

const SEEDS = isDeep ? 300 : 30

t.test('nothing acknowledged is lost and no read is stale', async t => {
  const totals = new Totals()
  for (let seed = testSeed; seed < testSeed + SEEDS; seed++) {
    const report = await new RaftSimulation(seed).run()
    t.same(report.findings, [], `npm run simulate -- --scenario raft --seed ${seed}`)
    totals.add(report)
  }
  for (const [name, count] of Object.entries(totals.checks))
    t.ok(count > 20 * SEEDS, `the faults leave room for ${count} ${name}`)
  t.ok((totals.faults['late ReadIndex reply'] ?? 0) > SEEDS, 'some replies are late')
  t.ok((totals.events['Raft promotions and demotions'] ?? 0) > SEEDS / 4, 'the voters change')
})
