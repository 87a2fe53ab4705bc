// Runs Jazzer.js on one group, in a process of its own.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Job, Summary } from './entry.js'
import { type Command, JAZZER } from './install-fuzzer.js'
import { keptInputs } from './kept-inputs.js'
import { HEAP_MB_MAX, INPUT_SECONDS_MAX, loadTarget, RESIDENT_MB_MAX } from './target.js'

const ENTRY = fileURLToPath(new URL('entry.js', import.meta.url))

export type GroupResult = Summary & { readonly log: string; readonly edges: number }

export async function fuzzGroup(
  [program, ...nodeArgs]: Command,
  group: string,
  cpuSeconds: number,
): Promise<GroupResult> {
  const folder = join('dist', 'fuzz', group)
  const summaryFile = join(folder, 'summary.json')
  const log = join(folder, 'fuzzer.log')
  fs.rmSync(summaryFile, { force: true })
  const libFuzzerOptions = await prepareFolder(group, folder)
  const job: Job = { group, folder, cpuSeconds }
  const output = fs.openSync(log, 'w')
  const args = [
    ...nodeArgs,
    `--max-old-space-size=${HEAP_MB_MAX}`,
    JAZZER,
    ENTRY,
    '--includes=/dist/src/',
    `--timeout=${INPUT_SECONDS_MAX * 1000}`,
    // These two detectors report inputs that reach the file system or a shell, which a target may do on purpose.
    '--disable_bug_detectors=path-traversal',
    '--disable_bug_detectors=command-injection',
    '--',
    ...libFuzzerOptions,
  ]
  const child = spawn(program, args, {
    env: { ...process.env, IPAM_FUZZ_JOB: JSON.stringify(job) },
    stdio: ['ignore', output, output],
  })
  process.once('exit', () => child.kill('SIGKILL'))
  await once(child, 'exit')
  fs.closeSync(output)
  const summary: Summary = fs.existsSync(summaryFile)
    ? JSON.parse(fs.readFileSync(summaryFile, 'utf8'))
    : { results: 0, refusals: 0, isFinished: false, findings: [] }
  const lastCoverage = [...fs.readFileSync(log, 'latin1').matchAll(/ cov: (\d+)/g)].at(-1)
  return { ...summary, log, edges: Number(lastCoverage?.[1] ?? 0) }
}

/** Writes the seeds and the keywords, and returns libFuzzer's options. The corpus is kept for the next run. */
async function prepareFolder(group: string, folder: string): Promise<string[]> {
  const corpus = join(folder, 'corpus')
  const seeds = join(folder, 'seeds')
  const findings = join(folder, 'findings')
  const dictionary = join(folder, 'keywords.dict')
  for (const path of [seeds, findings]) fs.rmSync(path, { recursive: true, force: true })
  for (const path of [corpus, seeds, findings]) fs.mkdirSync(path, { recursive: true })

  const target = await loadTarget(group)
  await target.close?.()
  const inputs = [...target.seeds, ...keptInputs(group).map(({ bytes }) => bytes)]
  for (const [index, bytes] of inputs.entries()) fs.writeFileSync(join(seeds, `${index}`), bytes)
  const keywords = target.keywords ?? []
  fs.writeFileSync(dictionary, keywords.map(dictionaryLine).join(''))
  return [
    `-max_len=${target.inputBytesMax}`,
    `-rss_limit_mb=${RESIDENT_MB_MAX}`,
    `-artifact_prefix=${findings}/`,
    ...(keywords.length > 0 ? [`-dict=${dictionary}`] : []),
    corpus,
    seeds,
  ]
}

function dictionaryLine(keyword: string): string {
  return `"${Buffer.from(keyword).toString('hex').replace(/../g, '\\x$&')}"\n`
}
