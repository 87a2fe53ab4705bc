// node dist/test/import/plan/sources/following/main.js [--seed N] [--minutes M | --seeds COUNT] [--keep-going] [--rule NAME]
//   [--no-shrink]
// Plays scenarios from that seed on, until the time is up or a rule is broken. With --keep-going, it counts the seeds
// that break each rule, and shows the first of them. With --rule, it reports only that rule.
import { parseArgs } from 'node:util'
import { play } from './play.js'
import { type Rule, rules } from './rules.js'
import { scenarioOf } from './scenario.js'
import { failureText, shrink } from './shrink.js'

const SEEDS_SHOWN = 8

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: String(Math.floor(Math.random() * 1e9)) },
    minutes: { type: 'string', default: '1' },
    seeds: { type: 'string' },
    'keep-going': { type: 'boolean', default: false },
    rule: { type: 'string' },
    'no-shrink': { type: 'boolean', default: false },
  },
})

function numberOf(name: 'seed' | 'minutes' | 'seeds'): number {
  const value = Number(values[name])
  if (!(value >= 0)) throw new Error(`--${name} must be a number, not ${values[name]}.`)
  return value
}

const only = values.rule as Rule | undefined
if (only !== undefined && !(only in rules))
  throw new Error(`--rule must be one of ${Object.keys(rules).join(', ')}.`)
const reported = only === undefined ? (Object.keys(rules) as Rule[]) : [only]
const failedSeeds = new Map(reported.map(rule => [rule, [] as number[]]))
const firstSeed = numberOf('seed')
const runs = { succeeded: 0, failed: 0 }
let endMs = performance.now() + numberOf('minutes') * 60_000
let count = 0
let failedCount = 0

function isOver(): boolean {
  if (failedCount > 0 && !values['keep-going']) return true
  return values.seeds === undefined ? performance.now() >= endMs : count >= numberOf('seeds')
}

console.log(`seeds from ${firstSeed} on`)
for (; !isOver(); count++) {
  const seed = firstSeed + count
  const scenario = scenarioOf(seed)
  const report = await play(scenario, only)
  runs.succeeded += report.runs.succeeded
  runs.failed += report.runs.failed
  const faults = [...report.faults.values()].filter(({ rule }) => reported.includes(rule))
  if (faults.length > 0) failedCount++
  for (const fault of faults) {
    const isFirst = failedSeeds.get(fault.rule)?.push(seed) === 1
    const startMs = performance.now()
    if (isFirst) {
      const failure = { scenario, fault }
      console.log(`\n${failureText(seed, values['no-shrink'] ? failure : await shrink(failure))}`)
    }
    // The minutes are for new seeds, so shrinking does not use them up.
    endMs += performance.now() - startMs
  }
}
console.log(`\n${runs.succeeded} runs exited with 0, and ${runs.failed} with 1.`)
for (const [rule, seeds] of failedSeeds) {
  const shown = seeds.length > 0 ? ` (${seeds.slice(0, SEEDS_SHOWN).join(', ')})` : ''
  console.log(`${rule.padEnd(20)} ${seeds.length}${shown}`)
}
console.log(`${failedCount} of ${count} seeds break a rule.`)
process.exitCode = failedCount === 0 ? 0 : 1
