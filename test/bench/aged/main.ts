// npm run bench -- aged [restore] [compare] [disk] [pages] [memory] [lists]: one live plan with a short and a long history.
//   restore  CPU time and peak memory of `ipam restore`
//   compare  CPU time of a state comparison, and how soon it finds a changed byte in the oldest history
//   disk     the data directory before and after nine tenths of the shorter history are pruned
//   pages    CPU time for a page of actions, as an admin and as team members, also after a large import
//   memory   peak memory while the company of AGED_SITES sites runs and is backed up; it reads COMPANY_DATA
//   lists    peak memory of the command line's whole lists, once that company has 100,000 hosts
// Environment (defaults): AGED_CHANGES (500000,5000000); AGED_SITES (50); AGED_DATA, a directory in which the
// generated data is kept for later runs; AGED_ONLY (small,large,older), which selects the runs of each part.
// IPAM_OLDER_PROGRAM adds release 1.4.0, with the shorter history. Generate AGED_DATA with it, or it cannot open the data.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { olderBuild, printNodes, thisBuild } from '../builds.js'
import { measureCompanyMemory } from '../company/memory-use.js'
import { print } from '../statistics.js'
import { measureComparison } from './comparison.js'
import { printTarget, type Run } from './costs.js'
import { measurePruning } from './disk.js'
import { Histories } from './histories.js'
import { measureListMemory } from './list-memory.js'
import { measurePages } from './pages.js'
import { measureRestore } from './restore.js'

const ALL_PARTS = ['restore', 'compare', 'disk', 'pages', 'memory', 'lists']
const PARTS = process.argv.length > 2 ? process.argv.slice(2) : ALL_PARTS
if (PARTS.some(part => !ALL_PARTS.includes(part))) throw new Error(`The parts are ${ALL_PARTS}`)
const SITES = Number(process.env.AGED_SITES ?? 50)
const [SMALL = 0, LARGE = 0] = (process.env.AGED_CHANGES ?? '500000,5000000').split(',').map(Number)
if (!(SMALL >= 10_000 && LARGE >= SMALL))
  throw new Error('AGED_CHANGES takes two ascending numbers of at least 10000')
const RUNS = {
  small: { build: thisBuild, changes: SMALL },
  large: { build: thisBuild, changes: LARGE },
  older: olderBuild && { build: olderBuild, changes: SMALL },
}
const ONLY = process.env.AGED_ONLY?.split(',') ?? Object.keys(RUNS)
if (ONLY.some(name => !(name in RUNS))) throw new Error(`AGED_ONLY takes ${Object.keys(RUNS)}`)

const scratch = mkdtempSync(join(tmpdir(), 'ipam-aged-'))
process.on('exit', () => rmSync(scratch, { recursive: true, maxRetries: 5 }))
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))
const cache = join(process.env.AGED_DATA ?? scratch, `${SITES}-sites`)
mkdirSync(cache, { recursive: true })
const histories = new Histories(cache, scratch, SITES)

printNodes()
if (PARTS.includes('restore')) {
  print('\nRestore')
  const older = await measure('older', measureRestore)
  const small = await measure('small', measureRestore)
  const large = await measure('large', measureRestore)
  if (small && older)
    printTarget('CPU time against the older program', small.cpuSeconds / older.cpuSeconds, 0.25)
  if (small && large)
    printTarget('memory with the longer history', large.peakMb / small.peakMb, 1.5)
}
if (PARTS.includes('compare')) {
  print('\nState comparison')
  await measure('older', measureComparison)
  const small = await measure('small', measureComparison)
  const large = await measure('large', measureComparison)
  if (small && large) printTarget('CPU time with the longer history', large / small, 1.5)
}
if (PARTS.includes('disk')) {
  print('\nDisk space')
  await measure('older', measurePruning)
  const fraction = await measure('small', measurePruning)
  if (fraction !== null) printTarget('size after pruning', fraction, 0.5)
}
if (PARTS.includes('pages')) {
  print('\nA page of actions')
  const small = await measure('small', measurePages)
  const large = await measure('large', measurePages)
  if (small && large)
    for (const [name, ms] of large) printTarget(name, ms / (small.get(name) as number), 2)
}
if (PARTS.includes('memory')) {
  for (const name of ['older', 'small'] as const)
    await measure(name, (_, { build }) => {
      print(`\nMemory of ${build === thisBuild ? 'this build' : 'the older program'}`)
      return measureCompanyMemory(build, SITES)
    })
}
if (PARTS.includes('lists')) await measureListMemory(SITES)

/** @returns null if that run is not selected */
async function measure<T>(
  name: keyof typeof RUNS,
  part: (histories: Histories, run: Run) => Promise<T>,
): Promise<T | null> {
  const run = RUNS[name]
  return run !== null && ONLY.includes(name) ? part(histories, run) : null
}
