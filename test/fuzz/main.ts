// npm run fuzz -- [GROUP]... [--minutes N] [--jobs N]
// Fuzzes each group of parsers for N minutes of CPU time, and prints the inputs that crash or stall a parser.
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { fuzzGroup, type GroupResult } from './fuzz-group.js'
import { installFuzzer } from './install-fuzzer.js'
import { groupNames } from './target.js'

const STACK_LINES = 8
const names: string[] = groupNames()

const { values, positionals } = parseArgs({
  options: {
    minutes: { type: 'string', default: '5' },
    jobs: { type: 'string', default: String(availableParallelism()) },
  },
  allowPositionals: true,
})

function refuse(reason: string): never {
  console.error(reason)
  process.exit(2)
}

function report(group: string, result: GroupResult): void {
  const { results, refusals, edges, findings } = result
  for (const { file, message } of findings)
    console.log(`FAILED  ${file}\n${message.split('\n', STACK_LINES).join('\n')}`)
  if (result.isFinished) {
    const counts = `${results} results, ${refusals} refusals, ${edges} edges covered`
    console.log(`${group}: ${counts}, ${findings.length} findings`)
  } else console.log(`FAILED  ${group} ended early. The reason and the input are in ${result.log}.`)
  for (const [stage, count] of Object.entries(result.counts ?? {}))
    console.log(`  ${count} ${stage}`)
  if (findings.length > 0 || !result.isFinished) process.exitCode = 1
}

const minutes = Number(values.minutes)
const jobs = Number(values.jobs)
if (!(minutes > 0)) refuse(`--minutes must be a number above 0, not ${values.minutes}.`)
if (!(Number.isInteger(jobs) && jobs > 0))
  refuse(`--jobs must be a whole number above 0, not ${values.jobs}.`)
if (!positionals.every(name => names.includes(name)))
  refuse(`A group must be one of: ${names.join(', ')}.`)

// Exit explicitly on a signal, so that the 'exit' listeners run and end the fuzzers.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1))
// Each fuzzer has such a listener.
process.setMaxListeners(0)

const node = installFuzzer()
// The jobs share this iterator, so each group is taken once.
const waiting = (positionals.length > 0 ? positionals : names).values()
await Promise.all(
  Array.from({ length: jobs }, async () => {
    for (const group of waiting) report(group, await fuzzGroup(node, group, minutes * 60))
  }),
)
