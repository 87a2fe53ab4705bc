// npm test runs the quick tier. `npm test -- ledger` runs every tier of one folder. docs/design/testing.md has the options.
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { readDurations, writeDurations } from './durations.js'
import { findExcesses } from './limits.js'
import { PassedFiles } from './passed-files.js'
import { chooseFiles, findTestFiles, planRounds, shardOf } from './plan.js'
import { Report } from './report.js'
import { type Listener, work } from './test-process.js'
import { GROUPS, TIERS, tierOf } from './tiers.js'

const { values, positionals: paths } = parseArgs({
  options: {
    // Tiers and groups, separated by commas.
    only: { type: 'string' },
    // A prefix of the files to leave out.
    except: { type: 'string', multiple: true, default: [] },
    shard: { type: 'string', default: '1/1' },
    // Runs only the tests that compare with a recording, which write it first.
    record: { type: 'boolean', default: false },
    // Prints the CPU time and wall time of each file, and records them in durations.json.
    costs: { type: 'boolean', default: false },
    // Leaves out the files that have passed, unless they or the program have changed since.
    resume: { type: 'boolean', default: false },
    // After this long, the run fails and names the unfinished files.
    'seconds-max': { type: 'string' },
  },
  allowPositionals: true,
})

function refuse(message: string): never {
  console.error(message)
  process.exit(2)
}

const only = values.only?.split(',') ?? (paths.length > 0 || values.record ? [] : ['quick'])
const known = new Set([...TIERS, ...GROUPS.map(({ name }) => name)])
if (!only.every(name => known.has(name))) refuse(`--only takes ${[...known].join(', ')}`)
const all = findTestFiles()
for (const path of paths)
  if (chooseFiles(all, { paths: [path] }).length === 0) refuse(`no test file begins with ${path}`)
const recordings = values.record && paths.length === 0
const chosen = chooseFiles(all, { only, paths, except: values.except, recordings })
if (chosen.length === 0) refuse('no test file matches all of these options')

if (values.record) process.env.RECORD ||= '1'
if (only.includes('release')) process.env.IPAM_TEST_DEPTH = 'full'
const depth = process.env.IPAM_TEST_DEPTH === 'full' ? 'full' : 'normal'
const durations = readDurations(depth)
const shard =
  shardOf(chosen, values.shard, durations) ?? refuse('--shard takes a value such as 1/3')

// The quick tier is left out of the list, because repeating it costs little more than hashing it.
const passedFiles = new PassedFiles(
  'dist',
  shard.map(({ path }) => path).filter(path => depth === 'full' || tierOf(path) !== 'quick'),
  [depth, process.env.IPAM_TEST_SEED, process.env.RECORD, process.version].join(),
)
const passedBefore = values.resume ? passedFiles.read() : new Set()
const files = shard.filter(({ path }) => !passedBefore.has(path))
if (values.resume)
  console.log(`resumed: ${passedBefore.size} of ${shard.length} files have already passed`)

// Exit explicitly on a signal, so that the 'exit' listeners run and kill the test processes.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1))

const report = new Report(process.stdout, {
  fileCount: files.length,
  forbidsSkips: process.env.IPAM_TEST_FORBID_SKIPS === '1',
})
const unfinished = new Set(files.map(({ path }) => path))
const listener: Listener = {
  onResult: result => report.result(result),
  onFileEnd: (file, hasPassed) => {
    passedFiles.note(file, hasPassed && !report.isIncomplete(file))
    report.fileEnded()
  },
  onCost: cost => {
    unfinished.delete(cost.file)
    report.cost(cost)
  },
  onFigure: line => console.log(line),
  onFault: (fault, given) => {
    // A leak shows only after its file has ended, and the fault then names that file.
    for (const file of given) if (fault.includes(file)) passedFiles.note(file, false)
    report.broken(given, fault)
  },
}

function end(): void {
  if (depth === 'normal')
    for (const excess of findExcesses(report.costs, durations)) report.tooSlow(excess)
  const allPaths = all.map(({ path }) => path)
  if (values.costs) writeDurations(depth, report.costs, allPaths)
  report.end({ costs: values.costs, depth })
}

function giveUp(): void {
  report.broken([...unfinished], `the time limit left ${unfinished.size} files unfinished`)
  end()
  process.stdout.write('', () => process.exit(1))
}

const secondsMax = values['seconds-max']
if (secondsMax !== undefined) setTimeout(giveUp, Number(secondsMax) * 1000).unref()

for (const round of planRounds(files, availableParallelism(), durations)) {
  const waiting = [...round.files]
  const length = Math.min(round.workerCount, waiting.length)
  await Promise.all(Array.from({ length }, () => work(waiting, listener)))
}
end()
process.exitCode = report.ok ? 0 : 1
