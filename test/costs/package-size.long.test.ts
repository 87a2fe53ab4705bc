// The npm package is no larger than test/fixtures/package-size.json says. `npm run record` renews the figure; one that
// rose also needs WHY="the reason".
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { isRecording, RECORD_COMMAND } from '../support/recording.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { runBash } from '../system/workflow.js'
import { GROWTH_MAX } from './figures.js'

type Reason = { readonly why: string; readonly raised: string }
type Recorded = { readonly kilobytes: number; readonly reasons: readonly Reason[] }
type Packed = { readonly size: number; readonly files: readonly { readonly path: string }[] }

const FIXTURE = join(projectRoot(), 'test/fixtures/package-size.json')
/** npm packs these whatever `files` says. */
const ALWAYS_PACKED = ['README.md', 'LICENSE']

const readRecorded = (): Recorded => JSON.parse(readFileSync(FIXTURE, 'utf8'))

const hasRisen = (recorded: Recorded, kilobytes: number): boolean =>
  kilobytes > recorded.kilobytes * GROWTH_MAX

/** A rise within the tolerance is not recorded. Otherwise every recording would allow another 3 %. */
function renewed(recorded: Recorded, kilobytes: number, why?: string): Recorded {
  if (kilobytes < recorded.kilobytes) return { ...recorded, kilobytes }
  if (!hasRisen(recorded, kilobytes) || !why) return recorded
  const raised = `from ${recorded.kilobytes} to ${kilobytes}`
  return { kilobytes, reasons: [...recorded.reasons, { why, raised }] }
}

/** Packs a copy without scripts: npm 10 runs `prepare` even with --ignore-scripts, and other tests are using dist/. */
async function pack(directory: string): Promise<Packed> {
  const manifest = JSON.parse(readFileSync(join(projectRoot(), 'package.json'), 'utf8'))
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ ...manifest, scripts: {} }))
  const patterns: string[] = manifest.files
  const paths = patterns.filter(each => !each.startsWith('!')).map(each => each.replace(/\*.*/, ''))
  for (const path of [...paths, ...ALWAYS_PACKED])
    cpSync(join(projectRoot(), path), join(directory, path), {
      recursive: true,
      // Running programs make and remove these.
      filter: source => !source.endsWith('.cache'),
    })
  const { exitCode, printed, errors } = await runBash('npm pack --dry-run --json', { directory })
  if (exitCode !== 0) throw new Error(errors)
  return Object.values<Packed>(JSON.parse(printed))[0] as Packed
}

t.test('the package is no larger than was recorded', async t => {
  const { size, files } = await pack(temporaryDirectory(t))
  const paths = files.map(({ path }) => path)
  for (const part of ['dist/program/node.cjs', 'dist/web/index.html', 'dist/client/client.js'])
    t.ok(paths.includes(part), `${part} is counted`)
  const kilobytes = Math.round(size / 1000)
  if (isRecording) {
    const next = renewed(readRecorded(), kilobytes, process.env.WHY)
    writeFileSync(FIXTURE, `${JSON.stringify(next, null, 2)}\n`)
  }
  const recorded = readRecorded()
  const advice = `if it must grow: WHY="the reason" ${RECORD_COMMAND}`
  t.notOk(hasRisen(recorded, kilobytes), `${kilobytes} kB, was ${recorded.kilobytes}; ${advice}`)
})

t.test('it may be 3 % larger, and more only with a reason', async t => {
  const recorded = { kilobytes: 100, reasons: [] }
  t.notOk(hasRisen(recorded, 103))
  t.ok(hasRisen(recorded, 104))
  t.strictSame(renewed(recorded, 103, 'A font'), recorded, 'a small rise is not recorded')
  t.strictSame(renewed(recorded, 104), recorded, 'nor a large one without a reason')
  t.strictSame(renewed(recorded, 90), { kilobytes: 90, reasons: [] }, 'a gain is')
  t.strictSame(renewed(recorded, 104, 'A font'), {
    kilobytes: 104,
    reasons: [{ why: 'A font', raised: 'from 100 to 104' }],
  })
})
