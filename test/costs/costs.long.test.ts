// An allocation, a read, a lease and a DNS answer cost no more than test/fixtures/costs.json says. The figures are
// counts, so a busy machine does not change them. `npm run record` renews them; one that rose also needs
// WHY="the reason".
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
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
  const [small, keys, leases] = await Promise.all([
    measure(),
    measureLarge('keys'),
    measureLarge('leases'),
  ])
  const large = { ...keys.costs, ...leases.costs }
  const measured = { ...small, costs: { ...small.costs, ...large } }
  if (isRecording) record(measured, process.env.WHY)
  const recorded = readRecorded()
  t.strictSame(Object.keys(measured.costs), Object.keys(recorded.costs), 'all are measured')
  for (const [work, { statements, calls, bytes }] of Object.entries(small.costs))
    t.ok(calls > 0, `${work}: ${statements} statements, ${calls} calls, ${bytes} bytes`)
  for (const [work, { statements, bytes }] of Object.entries(large))
    t.ok(bytes > 0, `${work}: ${statements} statements, ${bytes} bytes`)
  const advice = `no figure rose; if one must: WHY="the reason" ${RECORD_COMMAND}`
  t.strictSame(findRaises(recorded, measured), [], advice)
})

t.test('one more statement in an allocation is found', async t => {
  const raises = findRaises(readRecorded(), await measure('statement')).join('\n')
  t.match(raises, /^allocation: new statement: SELECT max\(id\) FROM claims$/m)
  t.match(raises, /^allocation: statements rose from/m)
})

t.test('one more index is found, even an empty one', async t => {
  const raises = findRaises(readRecorded(), await measure('index')).join('\n')
  t.match(raises, /^new index: CREATE INDEX planted ON claims/m)
})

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
