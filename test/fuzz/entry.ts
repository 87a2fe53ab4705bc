// Jazzer.js loads this module in the process of one group, and calls `fuzz` with each input.
import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type FuzzTarget, INPUT_CPU_MS_MAX, loadTarget } from './target.js'

export type Job = { readonly group: string; readonly folder: string; readonly cpuSeconds: number }
export type Finding = { readonly file: string; readonly message: string }
export type Summary = {
  results: number
  refusals: number
  counts?: FuzzTarget['counts']
  isFinished: boolean
  readonly findings: Finding[]
}

const job: Job = JSON.parse(process.env.IPAM_FUZZ_JOB ?? '')
const target = await loadTarget(job.group)
const summary: Summary = { results: 0, refusals: 0, isFinished: false, findings: [] }
const knownCauses = new Set<string>()
// The time is counted as CPU time, so that a busy machine does not make the run shallower.
const endMs = cpuMs() + job.cpuSeconds * 1000

export async function fuzz(input: Buffer): Promise<void> {
  const startMs = cpuMs()
  if (startMs >= endMs) return finish()
  try {
    // The target gets a copy, because a parser may keep or change its input, whereas the fuzzer reuses the memory.
    const outcome = await target.run(Buffer.from(input))
    if (outcome === 'result') summary.results += 1
    else summary.refusals += 1
  } catch (error) {
    const message = error instanceof Error ? String(error.stack) : String(error)
    record(input, causeOf(message), message)
  }
  const spentMs = Math.round(cpuMs() - startMs)
  if (spentMs > INPUT_CPU_MS_MAX) record(input, 'slow', `The input took ${spentMs} ms of CPU time.`)
}

/** The run continues after a finding, so only the first input of each cause is saved. */
function record(input: Buffer, cause: string, message: string): void {
  if (knownCauses.has(cause)) return
  knownCauses.add(cause)
  const name = createHash('sha256').update(input).digest('hex').slice(0, 12)
  const file = join(job.folder, 'findings', name)
  writeFileSync(file, input)
  summary.findings.push({ file, message })
  saveSummary()
}

/** Errors that were thrown from the same three stack frames are taken to have one cause. */
function causeOf(stack: string): string {
  const frames = stack.split('\n').filter(line => line.startsWith('    at '))
  return frames.slice(0, 3).join()
}

async function finish(): Promise<void> {
  await target.close?.()
  summary.isFinished = true
  saveSummary()
  // libFuzzer has no call that ends a run, and it would report `process.exit` as a crash.
  process.kill(process.pid, 'SIGKILL')
}

function saveSummary(): void {
  summary.counts = target.counts
  writeFileSync(join(job.folder, 'summary.json'), JSON.stringify(summary))
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}
