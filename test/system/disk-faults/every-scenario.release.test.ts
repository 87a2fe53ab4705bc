// One seeded disk fault in each scenario. `npm run disk-faults` runs more.

import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { canFailCalls } from './faulty-disk.js'
import { describeFault, Judge } from './judge.js'
import { type ScenarioName, scenarios } from './scenarios.js'

t.test(
  'no acknowledged write is lost',
  { skip: !canFailCalls && 'needs Linux and cc' },
  async t => {
    const judge = new Judge(ipamProgram())
    t.teardown(() => judge.close())
    for (const [seed, scenario] of (Object.keys(scenarios) as ScenarioName[]).entries()) {
      const verdict = await judge.runSeed(scenario, seed)
      t.equal(verdict.wrong, null, `${scenario}, seed ${seed}: ${describeFault(verdict)}`)
    }
  },
)
