// Holds that the tests do the same work in every run: chance comes from a seed, and loops end by count.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

type Rule = {
  readonly name: string
  readonly isBrokenBy: (code: string) => boolean
  /** Files that break it, with the reason. */
  readonly exceptions: Readonly<Record<string, string>>
  readonly wrong: readonly string[]
  readonly right: readonly string[]
}

/** Measurements, and the programs that people start to try new seeds. */
const NOT_TESTS =
  /^(bench|fixtures)\/|^(soak|sim|ledger\/walk|system\/disk-faults)\/main\.ts$|^shape\/same-work/
const DRAWS_CASES = /^fc\.(assert|sample)$/
const HAS_SEED = /\bruns\(|\bseed\b/
const CHANCE = /Math\.random\b|\brandomInt\(|seed\w* *= .*(Date|performance)\.now\(/i
const TIME_LIMIT = /interruptAfterTimeLimit|secondsMax: (?!null|number)/
const CLOCK_LOOP =
  /(\b(while|for) \(|isOver).*(Date|performance)\.now\(\) *[<>]|(Date|performance)\.now\(\) *[<>].*\bbreak\b/

const rules: readonly Rule[] = [
  {
    name: 'fast-check always gets a seed',
    isBrokenBy: code => hasDraw(code, call => !HAS_SEED.test(call.arguments[1]?.getText() ?? '')),
    exceptions: {},
    wrong: [
      'fc.assert(property)',
      'fc.sample(seed, 1)',
      'fc.assert(fc.property(a, seed => f(runs(1))), { numRuns: 5 })',
    ],
    right: ['fc.assert(property, runs(5))', 'fc.sample(a, { numRuns: 5, seed: 1 })'],
  },
  {
    name: 'fast-check is always awaited, or the test would end before its cases',
    isBrokenBy: code => hasDraw(code, call => !isAwaited(call)),
    exceptions: {},
    wrong: ['fc.assert(property, runs(5))', 't.doesNotThrow(() => fc.assert(property, runs(5)))'],
    right: ['await fc.assert(property, runs(5))', 'await t.resolves(fc.assert(property, runs(5)))'],
  },
  {
    name: 'chance comes from a fixed seed',
    isBrokenBy: code => CHANCE.test(code),
    exceptions: {
      'import/plan/preview-true.long.test.ts': 'only with PREVIEW_SECONDS',
      'import/plan/sources/following/main.ts': 'tries new seeds, and is run by hand',
      'shape/rooms.ts': 'names it as forbidden',
      'support/processes.ts': 'chooses ports, which other processes must not choose too',
    },
    wrong: ['{ random: Math.random }', 'randomInt(9)', 'const SEED = Date.now() % 1000'],
    right: ['seededRandom(testSeed)'],
  },
  {
    name: 'cases end by count, not by the clock',
    isBrokenBy: code => TIME_LIMIT.test(code) || CLOCK_LOOP.test(code),
    exceptions: {
      'dhcp/crowd.release.test.ts': 'a flood must outlast the election timeout',
      'dhcp/restore/judge.long.test.ts': 'only with RESTORE_SECONDS',
      'dns/update/updates-fuzz.release.test.ts': 'only with IPAM_FUZZ_MINUTES',
      'export/properties/run.ts': 'only with EXPORT_SECONDS or PREVIEW_SECONDS',
      'http/subnet/conflict-check.long.test.ts': 'stands for work of one millisecond',
      'import/completeness/every-cell.long.test.ts': 'only with CELL_SECONDS',
      'ledger/model.long.test.ts': 'limits only the shrinking of a case that has failed',
      'support/processes.ts': 'waits for a node, and fails when the time is over',
      'system/until.ts': 'waits for a condition, and fails when the time is over',
    },
    wrong: [
      'fc.interruptAfterTimeLimit(1000)',
      '{ secondsMax: 60 }',
      'while (Date.now() < end) step()',
      'if (performance.now() > endMs) break',
      'isOver: () => performance.now() >= endMs',
    ],
    right: ['{ secondsMax: null }', "if (Date.now() > deadline) throw new Error('late')"],
  },
]

/** Whether the code has a call that draws cases from fast-check, and that `matches` accepts. */
function hasDraw(code: string, matches: (call: ts.CallExpression) => boolean): boolean {
  if (!/\bfc\./.test(code)) return false
  const isMatch = (node: ts.Node): boolean =>
    ts.isCallExpression(node) && DRAWS_CASES.test(node.expression.getText()) && matches(node)
  const hasMatch = (node: ts.Node): boolean =>
    isMatch(node) || ts.forEachChild(node, hasMatch) === true
  return hasMatch(ts.createSourceFile('test.ts', code, ts.ScriptTarget.Latest, true))
}

function isAwaited({ parent }: ts.CallExpression): boolean {
  const isAssertion = ts.isCallExpression(parent) && parent.expression.getText() === 't.resolves'
  return ts.isAwaitExpression(isAssertion ? parent.parent : parent)
}

const root = join(projectRoot(), 'test')
const sources = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter(path => path.endsWith('.ts') && !NOT_TESTS.test(path))
  .map(path => ({ path, code: readFileSync(join(root, path), 'utf8') }))

for (const { name, isBrokenBy, exceptions, wrong, right } of rules)
  t.test(name, async t => {
    for (const code of wrong) t.ok(isBrokenBy(code), `refuses ${code}`)
    for (const code of right) t.notOk(isBrokenBy(code), `accepts ${code}`)
    const paths = sources.filter(({ code }) => isBrokenBy(code)).map(({ path }) => path)
    t.same(paths.sort(), Object.keys(exceptions).sort(), 'only the listed files break it')
  })
