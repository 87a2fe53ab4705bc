// npm run bench -- bulk: what bulk work costs one node in processor time a row, beside the machine's limit.
// Environment (defaults): BULK_ROWS (200000), BULK_TURNS (3), BULK_KINDS (plain,rich), BULK_JOBS (all), BULK_PROGRAM
// (this build). IPAM_OLDER_PROGRAM adds another build to the turns.
import { ipamProgram } from '../support/processes.js'
import { measureLimits } from './bulk-limits.js'
import { type Figures, JOBS, type Job, runTurn, type Turn } from './bulk-node.js'
import type { Kind } from './bulk-rows.js'
import { median, print } from './statistics.js'

const { env } = process
const rows = Number(env.BULK_ROWS ?? 200_000)
const TURNS = Number(env.BULK_TURNS ?? 3)
const kinds = chosen<Kind>(env.BULK_KINDS, ['plain', 'rich'])
const jobs = chosen<Job>(env.BULK_JOBS, JOBS)
const UNITS: { readonly [job in Job]?: string } = { disk: 'bytes', idle: '%' }

const programs = [{ name: 'this', program: env.BULK_PROGRAM ?? ipamProgram() }]
if (env.IPAM_OLDER_PROGRAM) programs.push({ name: 'older', program: env.IPAM_OLDER_PROGRAM })
const series = kinds.flatMap(kind => programs.map(each => ({ ...each, kind, turns: [] as Turn[] })))
const limits: Figures[] = []

print(`${rows} rows, medians of ${TURNS} turns`)
for (let turn = 0; turn < TURNS; turn++) {
  limits.push(measureLimits(rows, new Set(jobs)))
  for (const { program, kind, turns } of series) {
    // An idle node has no rows, so once is enough.
    const ofKind = jobs.filter(job => job !== 'idle' || kind === kinds[0])
    turns.push(await runTurn({ program, rows, kind, jobs: new Set(ofKind) }))
  }
}
for (const job of jobs) report(job)

function report(job: Job): void {
  const medianOf = (figures: readonly Figures[]): number =>
    median(figures.flatMap(each => each[job] ?? []))
  const limit = medianOf(limits)
  const unit = UNITS[job] ?? 'µs'
  print(`${job}: the limit is ${limit.toFixed(2)} ${unit}`)
  for (const { name, kind, turns } of series) {
    if (turns[0]?.costs[job] === undefined) continue
    const cost = medianOf(turns.map(turn => turn.costs))
    const peak = medianOf(turns.map(turn => turn.peakMegabytes))
    const figures = `${cost.toFixed(2).padStart(7)} ${unit}, ${(cost / limit).toFixed(1)} times`
    print(`  ${kind.padEnd(6)}${name.padEnd(6)}${figures}${peak > 0 ? `, ${peak} MB` : ''}`)
  }
}

function chosen<T extends string>(list: string | undefined, all: readonly T[]): readonly T[] {
  const names = list?.split(',') ?? all
  const unknown = names.find(name => !all.includes(name as T))
  if (unknown !== undefined) throw new Error(`"${unknown}" is none of ${all.join(', ')}.`)
  return names as readonly T[]
}
