// A source follows random edits of its listing, and keeps the rules of rules.ts. main.ts tries new seeds.
import { cases, testSeed } from '../../../../support/depth.js'
import { t } from '../../../../support/tap.js'
import { play } from './play.js'
import { scenarioOf } from './scenario.js'
import { failureText } from './shrink.js'

t.test('a source keeps its rules while its listing is edited at random', async t => {
  const runs = { succeeded: 0, failed: 0 }
  for (let seed = testSeed; seed < testSeed + cases(120); seed++) {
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
