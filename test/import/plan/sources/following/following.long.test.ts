// A source follows random edits of its listing, and keeps the rules of rules.ts. main.ts tries new seeds.
import { isDeep, testSeed } from '../../../../support/depth.js'
import { t } from '../../../../support/tap.js'
import { play } from './play.js'
import { scenarioOf } from './scenario.js'
import { failureText } from './shrink.js'

/** Seeds that have found rare faults, which the usual run does not reach. */
const RARE_CASES: Readonly<Record<string, number>> = {
  'a missing network is resized and listed again': 50_018,
  'a new network encloses the gateway of an unlisted one': 50_120,
  'a host whose row has lost its address keeps its network': 50_151,
  'a network is split around a host that cannot move': 60_037,
  "a refused row in a range lies on another source's host": 60_073,
  'a network grows around a missing subnet that has its gateway': 60_248,
  "a member's network returns to the place of its former gateway": 60_374,
}

for (const [name, seed] of Object.entries(RARE_CASES))
  t.test(name, async t => t.same([...(await play(scenarioOf(seed))).faults.values()], []))

t.test('a source keeps its rules while its listing is edited at random', async t => {
  const runs = { succeeded: 0, failed: 0 }
  for (let seed = testSeed; seed < testSeed + (isDeep ? 60 : 4); seed++) {
    const scenario = scenarioOf(seed)
    const report = await play(scenario)
    runs.succeeded += report.runs.succeeded
    runs.failed += report.runs.failed
    const [fault] = report.faults.values()
    if (fault === undefined) continue
    t.fail(`seed ${seed} breaks the rule ${fault.rule}; main.ts --seed ${seed} shrinks it`, {
      failure: failureText(seed, { scenario, fault }),
    })
    return
  }
  t.ok(runs.succeeded > runs.failed, 'most runs exit with 0')
  t.ok(runs.failed > 0, 'some runs have refused rows')
})
