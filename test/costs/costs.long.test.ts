// An allocation, a read, a lease and a DNS answer cost no more than test/fixtures/costs.json says. The figures are
// counts, so a busy machine does not change them. `npm run record` renews them; one that rose also needs
// WHY="the reason".
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { atFullDepth, isDeep } from '../support/depth.js'
import { projectRoot } from '../support/processes.js'
import { isRecording, RECORD_COMMAND } from '../support/recording.js'
import { t } from '../support/tap.js'
import { type Figures, findRaises, withoutRises } from './figures.js'

type Reason = { readonly why: string; readonly raised: readonly string[] }
type Recorded = Figures & { readonly reasons: readonly Reason[] }

const FIXTURE = join(projectRoot(), 'test/fixtures/costs.json')
const EXTENSION = extname(import.meta.url)
const PROGRAM = fileURLToPath(new URL(`./measure${EXTENSION}`, import.meta.url))
/** Optimized code does not count its calls. */
const UNOPTIMIZED = ['--no-opt', '--no-maglev']
const LOADER = EXTENSION === '.ts' ? ['--import', 'tsx'] : []

t.setTimeout(600_000)

const readRecorded = (): Recorded => JSON.parse(readFileSync(FIXTURE, 'utf8'))

const measure = (...planted: string[]) => run(...UNOPTIMIZED, PROGRAM, ...planted)
/** Optimized, or filling the tables would take over a minute. */
const measureLarge = (work: string) => run(PROGRAM, 'large', work)

async function run(...command: string[]): Promise<Figures> {
  const env = { ...process.env, NODE_OPTIONS: undefined, NODE_V8_COVERAGE: undefined }
  const args = [...LOADER, ...command]
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, cwd: projectRoot() })
  return JSON.parse(stdout)
}

/** Records nothing if a figure rose and no reason is given. */
function record(measured: Figures, why: string | undefined): void {
  const recorded = readRecorded()
  const raised = findRaises(recorded, measured)
  if (raised.length > 0 && !why) return
  const reasons = [...recorded.reasons, ...(raised.length > 0 ? [{ why, raised }] : [])]
  const figures = raised.length > 0 ? measured : withoutRises(recorded, measured)
  writeFileSync(FIXTURE, `${JSON.stringify({ ...figures, reasons }, null, 2)}\n`)
}

t.test('nothing costs more than was recorded', async t => {
  // Filling the large tables takes longer than everything else together.
  const largeWorks = isDeep || isRecording ? ['keys', 'leases'] : []
  const [small, ...others] = await Promise.all([measure(), ...largeWorks.map(measureLarge)])
  const large = Object.fromEntries(others.flatMap(({ costs }) => Object.entries(costs)))
  const measured = { ...small, costs: { ...small.costs, ...large } }
  if (isRecording) record(measured, process.env.WHY)
  const recorded = readRecorded()
  const expected = Object.keys(recorded.costs).filter(
    work => largeWorks.length > 0 || !work.includes(', beside '),
  )
  t.strictSame(Object.keys(measured.costs), expected, 'all are measured')
  for (const [work, { statements, calls, bytes }] of Object.entries(small.costs))
    t.ok(calls > 0, `${work}: ${statements} statements, ${calls} calls, ${bytes} bytes`)
  for (const [work, { statements, bytes }] of Object.entries(large))
    t.ok(bytes > 0, `${work}: ${statements} statements, ${bytes} bytes`)
  const advice = `no figure rose; if one must: WHY="the reason" ${RECORD_COMMAND}`
  t.strictSame(findRaises(recorded, measured), [], advice)
})

atFullDepth(t)?.test(
  'one more statement and one more index, even an empty one, are found',
  async t => {
    const raises = findRaises(readRecorded(), await measure('planted')).join('\n')
    t.match(raises, /^allocation: new statement: SELECT max\(id\) FROM claims$/m)
    t.match(raises, /^allocation: statements rose from/m)
    t.match(raises, /^new index: CREATE INDEX planted ON claims/m)
  },
)

t.test('calls and bytes may be 3 % higher, and no more', async t => {
  const figuresOf = (count: number): Figures => ({
    indexes: [],
    costs: { lease: { statements: 1, calls: count, bytes: count, texts: {} } },
  })
  t.strictSame(findRaises(figuresOf(100), figuresOf(103)), [])
  t.strictSame(withoutRises(figuresOf(100), figuresOf(103)), figuresOf(100), 'it is not recorded')
  t.strictSame(withoutRises(figuresOf(100), figuresOf(90)), figuresOf(90), 'a gain is')
  t.strictSame(
    findRaises(figuresOf(100), figuresOf(104)),
    ['calls', 'bytes'].map(name => `lease: ${name} rose from 100 to 104`),
  )
})

t.test('statements, bytes in the Raft log and messages may not rise at all', async t => {
  const figuresOf = (count: number): Figures => ({
    indexes: [],
    costs: {
      read: { statements: count, calls: 1, bytes: 0, logBytes: count, messages: count, texts: {} },
    },
  })
  t.strictSame(
    findRaises(figuresOf(100), figuresOf(101)),
    ['statements', 'logBytes', 'messages'].map(name => `read: ${name} rose from 100 to 101`),
  )
})
