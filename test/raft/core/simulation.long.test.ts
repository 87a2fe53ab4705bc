// Runs the Raft core's randomized simulation on up to 150 seeds. SEED=n runs one seed; SEEDS=n sets their number.
import { cases } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { Simulation } from './simulation.js'

const only = process.env.SEED === undefined ? null : Number(process.env.SEED)
const seedCount = Number(process.env.SEEDS ?? cases(150))

function runSeeds(t: { fail: (message: string) => void }, changeMembership: boolean): number {
  const seeds = only === null ? Array.from({ length: seedCount }, (_, at) => at + 1) : [only]
  let committed = 0
  for (const seed of seeds) {
    const simulation = new Simulation({ seed, steps: 3000, changeMembership })
    try {
      simulation.run()
    } catch (error) {
      t.fail(`seed ${seed}: ${error instanceof Error ? error.stack : String(error)}`)
      break
    }
    committed += simulation.invariants.committedIndex
  }
  return committed / seeds.length
}

t.test('no network, disk or node fault violates an invariant with fixed members', async t => {
  t.ok(runSeeds(t, false) > 40, 'enough entries are committed despite the faults')
})

t.test('no fault violates an invariant while the membership changes', async t => {
  t.ok(runSeeds(t, true) > 40, 'enough entries are committed despite the faults')
})
