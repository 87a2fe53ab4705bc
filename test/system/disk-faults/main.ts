// npm run disk-faults -- [--minutes N | --trials N] [--seed S] [--scenario NAME]... [--jobs N] [--program ipam.js]
// Runs one trial for each seed, and counts them by kind of call.
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { ipamProgram } from '../../support/processes.js'
import { describeFault, Judge } from './judge.js'
import { type ScenarioName, scenarios } from './scenarios.js'

const SLOW_SECONDS = 45

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    trials: { type: 'string' },
    seed: { type: 'string', default: String(Math.floor(Math.random() * 1e9)) },
    scenario: { type: 'string', multiple: true, default: Object.keys(scenarios) },
    jobs: { type: 'string', default: '2' },
    program: { type: 'string', default: ipamProgram() },
  },
})

function numberOf(name: 'minutes' | 'trials' | 'seed' | 'jobs'): number {
  const value = Number(values[name])
  if (!(value >= 0)) throw new Error(`--${name} must be a number, not ${values[name]}.`)
  return value
}

const names = values.scenario as ScenarioName[]
if (!names.every(name => name in scenarios))
  throw new Error(`--scenario must be one of: ${Object.keys(scenarios).join('; ')}.`)
const firstSeed = numberOf('seed')
const endMs = performance.now() + numberOf('minutes') * 60_000
const judge = new Judge(resolve(values.program))
const [byCall, byScenario] = [new Map<string, number>(), new Map<string, number>()]
let [trialCount, wrongCount] = [0, 0]

async function runTrials(): Promise<void> {
  while (
    values.trials === undefined ? performance.now() < endMs : trialCount < numberOf('trials')
  ) {
    const seed = firstSeed + trialCount++
    const name = names[seed % names.length] as ScenarioName
    const startedMs = performance.now()
    const verdict = await judge.runSeed(name, seed)
    const seconds = Math.round((performance.now() - startedMs) / 1000)
    if (seconds > SLOW_SECONDS)
      console.log(`${seconds} s for '${name}', seed ${seed}: ${describeFault(verdict)}`)
    const call = verdict.failedCall === null ? 'not reached' : (verdict.fault?.call ?? '')
    byCall.set(call, (byCall.get(call) ?? 0) + 1)
    byScenario.set(name, (byScenario.get(name) ?? 0) + 1)
    if (verdict.wrong === null) continue
    wrongCount++
    console.log(`WRONG in '${name}': ${describeFault(verdict)}: ${verdict.wrong}`)
    console.log(`again: npm run disk-faults -- --scenario '${name}' --seed ${seed} --trials 1`)
  }
}

console.log(`seeds from ${firstSeed} on`)
await Promise.all(Array.from({ length: numberOf('jobs') }, runTrials))
judge.close()
for (const counts of [byScenario, byCall])
  console.log(
    [...counts]
      .map(([name, count]) => `${name}: ${count}`)
      .sort()
      .join('; '),
  )
console.log(`${trialCount - wrongCount} passed, ${wrongCount} failed`)
process.exitCode = wrongCount === 0 ? 0 : 1
