// Runs the maintenance simulation on fixed seeds.
import { isDeep, testSeed } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { Totals } from '../report.js'
import { MaintenanceSimulation } from './maintenance-simulation.js'

/** One seed in seven has a follower that applies too slowly. */
const SEEDS = isDeep ? 70 : 7

t.test('an unforced change never stops a cluster that was serving', async t => {
  const totals = new Totals()
  for (let seed = testSeed; seed < testSeed + SEEDS; seed++) {
    const report = await new MaintenanceSimulation(seed).run()
    t.same(report.findings, [], `npm run simulate -- --scenario maintenance --seed ${seed}`)
    totals.add(report)
  }
  t.ok((totals.checks['writes during maintenance'] ?? 0) > 10 * SEEDS)
})

t.test('a leader is removed although its first successor has a slow disk', async t => {
  t.same((await new MaintenanceSimulation(972188347).run()).findings, [])
})
