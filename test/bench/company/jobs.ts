// The CLI's whole jobs on one node, as a user runs them: the time until the command ends, and the CPU time of the CLI
// and of the node, each with its threads and child processes. The node's share lasts until it is idle again, so it
// includes the search index.
// Environment (defaults): JOBS_ROWS (100000), the size of the imported file; JOBS_KIND (rich), or plain for rows without
// MAC, owner and tag; JOBS_TURNS (1). COMPANY_ONLY selects jobs, and equal COMPANY_SITES, such as 50,50, one size.
import { appendFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { measureCommand } from '../aged/costs.js'
import { type Build, builds } from '../builds.js'
import { addressOf, csvOf, type Kind } from '../bulk-rows.js'
import { processorSecondsOf } from '../processor-time.js'
import { inOrderOf, median, print } from '../statistics.js'
import { copyCompany, killNodes, startNode } from './company-copies.js'
import type { CompanyNode } from './company-node.js'

const JOBS = [
  'import',
  'repeat',
  'reparse',
  'export',
  'list',
  'backup',
  'restore',
  'restart',
] as const
type Job = (typeof JOBS)[number]
/** In seconds. */
type Times = { readonly wall: number; readonly cli: number; readonly node: number }
type Turn = ReadonlyMap<Job, Times>

const ROWS = Number(process.env.JOBS_ROWS ?? 100_000)
const KIND = (process.env.JOBS_KIND ?? 'rich') as Kind
const TURNS = Number(process.env.JOBS_TURNS ?? 1)
/** Moves the file's addresses to 172.16.0.1 and above, where the company has none. */
const ADDRESS_OFFSET = 0xac100001 - addressOf(0)
/** A node is idle when it uses less than `IDLE_SECONDS_MAX` of CPU time in this time. */
const QUIET_MS = 1000
const IDLE_SECONDS_MAX = 0.05

export async function measureJobs(sizes: readonly number[], only: RegExp): Promise<void> {
  const jobs = JOBS.filter(job => only.test(job))
  for (const sites of new Set(sizes)) {
    print(`\nJobs with ${sites} sites and ${ROWS} imported ${KIND} rows, in seconds`)
    const sides = builds.map(build => ({ build, turns: [] as Turn[] }))
    for (let turn = 0; turn < TURNS; turn++)
      for (const { build, turns } of inOrderOf(turn, sides))
        turns.push(await runTurn(build, sites, jobs))
    for (const job of jobs)
      printJob(
        job,
        sides.map(({ turns }) => turns.map(turn => turn.get(job) as Times)),
      )
  }
}

/** The import always runs, so that a job works on the same data whichever others are selected. */
async function runTurn(build: Build, sites: number, jobs: readonly Job[]): Promise<Turn> {
  const data = await copyCompany(sites)
  const node = await startNode(data, build)
  const [file, exported, backup, restored] = ['csv', 'export.csv', 'backup', 'restored'].map(
    suffix => `${data}.${suffix}`,
  ) as [string, string, string, string]
  writeFileSync(file, csvOf(ROWS, KIND, ADDRESS_OFFSET))
  const secret = join(data, 'secret')
  const online = async (...args: string[]): Promise<Times> => {
    const connection = ['--server', node.daemon.url, '--token', await node.tokenOf('admin')]
    return timeCommand(build, node, [...args, ...connection])
  }
  const work: Record<Job, () => Promise<Times>> = {
    import: () => online('import', file, '--yes'),
    repeat: () => online('import', file, '--yes'),
    // The node does not parse a file that it has just read. This one has the same rows, but other bytes.
    reparse: () => {
      appendFileSync(file, '\n')
      return online('import', file, '--yes')
    },
    export: () => online('export', exported),
    list: () => online('list', '-o', 'json'),
    backup: () => online('backup', backup),
    restore: () =>
      timeCommand(build, null, [
        'restore',
        backup,
        '--data-dir',
        restored,
        '--old-secret-file',
        secret,
      ]),
    restart: () => timeRestart(node),
  }
  const isNeeded = (job: Job): boolean =>
    jobs.includes(job) || job === 'import' || (job === 'backup' && jobs.includes('restore'))
  const turn = new Map<Job, Times>()
  await secondsWhenIdle(node)
  for (const job of JOBS.filter(isNeeded)) turn.set(job, await work[job]())
  await killNodes()
  for (const path of [data, file, exported, backup, restored])
    rmSync(path, { recursive: true, force: true })
  return turn
}

/** @param node null if the command uses none */
async function timeCommand(
  build: Build,
  node: CompanyNode | null,
  args: readonly string[],
): Promise<Times> {
  const before = node ? processorSecondsOf(node.daemon.pid) : 0
  const startMs = performance.now()
  const { cpuSeconds: cli } = await measureCommand(build, args)
  const wall = (performance.now() - startMs) / 1000
  return { wall, cli, node: node ? (await secondsWhenIdle(node)) - before : 0 }
}

/** The wall time lasts from SIGTERM until the node is ready. The CPU time is that of the new process. */
async function timeRestart(node: CompanyNode): Promise<Times> {
  const startMs = performance.now()
  await node.daemon.end('SIGTERM')
  node.daemon.start()
  await node.daemon.ready(() => sleep(20))
  const wall = (performance.now() - startMs) / 1000
  return { wall, cli: 0, node: await secondsWhenIdle(node) }
}

/** @returns the CPU time that the node had used when it became idle */
async function secondsWhenIdle(node: CompanyNode): Promise<number> {
  await node.indexed()
  for (;;) {
    const seconds = processorSecondsOf(node.daemon.pid)
    await sleep(QUIET_MS)
    if (processorSecondsOf(node.daemon.pid) - seconds < IDLE_SECONDS_MAX) return seconds
  }
}

/** Prints the medians of this build's turns, and those of the older build if it took turns too. */
function printJob(job: Job, sides: readonly (readonly Times[])[]): void {
  const [ours, older] = sides.map(turns => {
    const [wall, cpu, cli, node] = [
      turns.map(times => times.wall),
      turns.map(times => times.cli + times.node),
      turns.map(times => times.cli),
      turns.map(times => times.node),
    ].map(median) as [number, number, number, number]
    const text = `wall ${format(wall)}, CPU ${format(cpu)} (CLI ${format(cli)}, node ${format(node)})`
    return { cpu, text }
  })
  const ratio = ours && older && (ours.cpu / older.cpu).toFixed(2)
  print(`  ${job.padEnd(8)}${ours?.text}${older ? ` | older: ${older.text} | CPU ${ratio} x` : ''}`)
}

function format(seconds: number): string {
  return seconds.toFixed(1).padStart(5)
}
