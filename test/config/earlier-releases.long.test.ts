// The option tables say what earlier releases refuse, and git's history agrees.
import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { type OptionSpec, optionsRefusedBy, optionTable } from '../../src/config/index.js'
import { RELEASES as KNOWN_RELEASES } from '../../src/lib/index.js'
import { temporaryDirectory } from '../store/support.js'
import { projectRoot } from '../support/processes.js'
import { RELEASES } from '../support/releases.js'
import { t } from '../support/tap.js'

const cwd = projectRoot()
const options: readonly OptionSpec[] = optionTable
const waysBack = RELEASES.filter((_, at) => KNOWN_RELEASES[at]?.isWayBack)

const placeOf = (version?: string): number => RELEASES.findLastIndex(r => r.version === version)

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

for (const { version, commit } of waysBack)
  t.test(`the options say what ${version} refuses`, { skip }, async t => {
    const earlier = await optionsAt(commit, temporaryDirectory(t))
    const covers = (release?: string): boolean => placeOf(release) >= placeOf(version)
    t.strictSame(
      options.filter(({ unknownTo }) => covers(unknownTo)).map(({ key }) => key),
      options.map(({ key }) => key).filter(key => !earlier.some(then => then.key === key)),
      'exactly the options that it lacks have unknownTo',
    )
    const hasNewNestedKeys = nestedKeysAt() !== nestedKeysAt(commit)
    const widened = options.filter(
      now =>
        earlier.some(then => then.key === now.key && takesMore(now, then)) ||
        (now.key === 'auth.workloads' && hasNewNestedKeys),
    )
    t.strictSame(
      widened.filter(({ stricterIn }) => !covers(stricterIn?.release)).map(({ key }) => key),
      [],
      'an option that takes more than it did has stricterIn',
    )
  })

t.test('an unknown option counts in the file, and a new value wherever it is set', async t => {
  const nine = Array.from({ length: 9 }, (_, at) => `eth${at}`)
  const folder = t.testdir({
    'new.yaml': `upgrade: {hold: false}\nalerts: {after: 5m}\ndhcp: {interfaces: [${nine}]}\n`,
  })
  const file = join(folder, 'new.yaml')
  const refused = (version: string, file: string | null, environment = {}): string[] =>
    optionsRefusedBy(version, { file, environment, flags: {} }).map(
      ({ key, source }) => `${key} in ${source === file ? 'the file' : source}`,
    )
  t.strictSame(refused('1.3.0', file), ['upgrade.hold in the file'])
  t.strictSame(refused('1.2.0', file), [
    'dhcp.interfaces in the file',
    'upgrade.hold in the file',
    'alerts.after in the file',
  ])
  t.strictSame(
    refused('1.2.0', file, { IPAM_DHCP_INTERFACES: `${nine.slice(1)}`, IPAM_UPGRADE_HOLD: 'true' }),
    ['upgrade.hold in the file', 'alerts.after in the file'],
    'a variable hides a value of the file, but not a key',
  )
  t.strictSame(
    refused('1.2.0', null, { IPAM_DHCP_INTERFACES: `${nine}`, IPAM_UPGRADE_HOLD: 'true' }),
    ['dhcp.interfaces in IPAM_DHCP_INTERFACES'],
  )
})
