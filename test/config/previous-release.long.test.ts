// The option tables say what the previous release refuses, and git's history agrees.
import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import {
  type OptionSpec,
  optionsRefusedByPreviousRelease,
  optionTable,
} from '../../src/config/index.js'
import { temporaryDirectory } from '../store/support.js'
import { projectRoot } from '../support/processes.js'
import { LAST_RELEASE } from '../support/releases.js'
import { t } from '../support/tap.js'

const cwd = projectRoot()
const options: readonly OptionSpec[] = optionTable
const { version, commit } = LAST_RELEASE

async function optionsAt(commit: string, folder: string): Promise<readonly OptionSpec[]> {
  const input = execFileSync('git', ['archive', commit, 'src/config', 'src/lib'], {
    cwd,
    maxBuffer: 64 << 20,
  })
  execFileSync('tar', ['-x', '-C', folder], { input })
  const outfile = join(folder, 'table.mjs')
  const entryPoints = [join(folder, 'src/config/option-table.ts')]
  await build({ entryPoints, outfile, bundle: true, format: 'esm', packages: 'external' })
  return (await import(pathToFileURL(outfile).href)).optionTable
}

/** The declaration of the keys inside a workload. Without a commit, today's. */
function nestedKeysAt(...commit: string[]): string {
  const args = ['grep', '-h', '-A3', '^const KEYS = ', ...commit, '--', 'src/config/workload-*']
  return /\[.*?\]/s.exec(execFileSync('git', args, { cwd, encoding: 'utf8' }))?.[0] ?? ''
}

function takesMore(now: OptionSpec, then: OptionSpec): boolean {
  const hasNewChoice =
    then.oneOf !== undefined && (now.oneOf?.some(value => !then.oneOf?.includes(value)) ?? true)
  const hasLowerMin = (now.min ?? -Infinity) < (then.min ?? -Infinity)
  const hasHigherMax = (now.max ?? Infinity) > (then.max ?? Infinity)
  return now.type !== then.type || hasNewChoice || hasLowerMin || hasHigherMax
}

const depth = spawnSync('git', ['rev-parse', '--is-shallow-repository'], { cwd })
const skip = String(depth.stdout).trim() !== 'false' && "git's whole history is not here"

t.test(`the options say what ${version} refuses`, { skip }, async t => {
  const earlier = await optionsAt(commit, temporaryDirectory(t))
  t.strictSame(
    options.filter(({ isNew }) => isNew).map(({ key }) => key),
    options.map(({ key }) => key).filter(key => !earlier.some(then => then.key === key)),
    'exactly the options that it lacks have isNew',
  )
  const hasNewNestedKeys = nestedKeysAt() !== nestedKeysAt(commit)
  const widened = options.filter(
    now =>
      earlier.some(then => then.key === now.key && takesMore(now, then)) ||
      (now.key === 'auth.workloads' && hasNewNestedKeys),
  )
  t.strictSame(
    widened.filter(({ previousObjection }) => !previousObjection).map(({ key }) => key),
    [],
    'an option that takes more than it did has previousObjection',
  )
})

t.test('a new option counts in the file, but not as a variable', async t => {
  const folder = t.testdir({ 'new.yaml': 'upgrade: {hold: true, all_stopped: false}\n' })
  const table = options.map(
    (option): OptionSpec =>
      option.key === 'upgrade.all_stopped' ? { ...option, isNew: true } : option,
  )
  const refused = (file: string | null, environment = {}): string[] =>
    optionsRefusedByPreviousRelease({ file, environment, flags: {} }, table).map(({ key }) => key)
  t.strictSame(refused(join(folder, 'new.yaml')), ['upgrade.all_stopped'])
  t.strictSame(refused(null, { IPAM_UPGRADE_ALL_STOPPED: 'true' }), [])
})
