// npm run simulate -- --seeds N [--from BASE] [--seconds S] [--jobs J] runs new seeds, one per processor at a time,
// until one violates an invariant. --seed S replays one and prints its whole trace. --scenario NAME runs only one part
// of each seed. --mutation NAME plants a bug first.
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { installMutation } from './mutations/install-mutation.js'
import { ProcessRunner, type SeedRunner } from './runner.js'
import { simulate } from './simulate.js'

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '100' },
    from: { type: 'string' },
    seed: { type: 'string' },
    scenario: { type: 'string' },
    seconds: { type: 'string' },
    jobs: { type: 'string' },
    mutation: { type: 'string' },
  },
})
const mutation = values.mutation ?? null
const numberOf = (text: string | undefined) => (text === undefined ? null : Number(text))
const singleSeed = numberOf(values.seed)
const seeds = singleSeed === null ? Number(values.seeds) : 1
const jobs = Math.min(numberOf(values.jobs) ?? availableParallelism(), seeds)

/** A single seed runs in this process, where a debugger can see it. Several seeds run in child processes. */
async function createRunners(): Promise<readonly SeedRunner[]> {
  installMutation(mutation)
  if (singleSeed === null)
    return Array.from({ length: jobs }, () => new ProcessRunner(mutation, values.scenario))
  // Imported only after `installMutation`, so that its loader hooks can patch the product's modules.
  const { runSeed } = await import('./run-seed.js')
  return [{ run: seed => runSeed(seed, values.scenario), close: () => {} }]
}

const summary = await simulate({
  from: singleSeed ?? numberOf(values.from) ?? Math.floor(Math.random() * 1e9),
  seeds,
  secondsMax: numberOf(values.seconds),
  runners: await createRunners(),
  showsTrace: singleSeed !== null,
  command: `npm run simulate --${mutation === null ? '' : ` --mutation ${mutation}`}`,
  print: line => console.log(line),
})
process.exitCode = summary.failedSeed === null ? 0 : 1
