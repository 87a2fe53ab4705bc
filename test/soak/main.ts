// npm run soak -- [--minutes N] [--jobs N] [--only KIND]...
// Runs the random tests on new seeds, and prints the line that repeats each failure.
// `--only planted` instead searches for the planted bugs, however long that takes.
import { randomInt } from 'node:crypto'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { kinds } from './kinds.js'
import { searches, searchPlanted } from './planted-search.js'
import { runNode } from './run-node.js'
import { type SoakDependencies, soak } from './soak.js'

const SEED_MAX = 1e9
const names: string[] = kinds.map(({ name }) => name)

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    jobs: { type: 'string', default: String(availableParallelism()) },
    only: { type: 'string', multiple: true, default: names },
  },
})

function refuse(reason: string): never {
  console.error(reason)
  process.exit(2)
}

const minutes = Number(values.minutes)
const jobs = Number(values.jobs)
if (!(minutes > 0)) refuse(`--minutes must be a number above 0, not ${values.minutes}.`)
if (!(Number.isInteger(jobs) && jobs > 0))
  refuse(`--jobs must be a whole number above 0, not ${values.jobs}.`)
const isPlanted = values.only.join() === 'planted'
if (!isPlanted && !values.only.every(name => names.includes(name)))
  refuse(`--only must be one of: ${names.join(', ')}; or planted, on its own.`)

// Exit explicitly on a signal, so that the 'exit' listeners run and end the programs.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1))
// Each running program has such a listener.
process.setMaxListeners(0)

const chosen = kinds.filter(({ name }) => values.only.includes(name))
const dependencies: SoakDependencies = {
  run: runNode,
  newSeed: () => randomInt(SEED_MAX),
  nowSeconds: () => performance.now() / 1000,
  print: line => console.log(line),
}
const ok = isPlanted
  ? await searchPlanted(searches, jobs, dependencies)
  : await soak({ kinds: chosen, seconds: minutes * 60, jobs }, dependencies)
process.exitCode = ok ? 0 : 1
