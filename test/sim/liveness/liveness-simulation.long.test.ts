// Runs the liveness simulation on fixed seeds.
import { isDeep, testSeed } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { Totals } from '../report.js'
import { LivenessSimulation } from './liveness-simulation.js'

/** One seed in six has non-voters. */
const SEEDS = isDeep ? 60 : 6

t.test('a majority serves reads and writes in time, although the faults never heal', async t => {
  const totals = new Totals()
  for (let seed = testSeed; seed < testSeed + SEEDS; seed++) {
    const report = await new LivenessSimulation(seed).run()
    t.same(report.findings, [], `npm run simulate -- --scenario liveness --seed ${seed}`)
    totals.add(report)
  }
  t.ok((totals.checks['requests within their time limit'] ?? 0) > 50 * SEEDS)
})
