// releases.json agrees with the source, and with git's history.
import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { BACKUP_FORMAT } from '../../src/backup/format.js'
import * as versions from '../../src/ledger/declarations/command-versions.js'
import { SCHEMA_VERSION } from '../../src/store/migrations/index.js'
import { projectRoot } from '../support/processes.js'
import { LAST_RELEASE, RELEASES, type Release } from '../support/releases.js'
import { t } from '../support/tap.js'
import { NEW_WRITES } from '../system/upgrade-gate.js'

/** Where releases have declared their versions. To search all of `src` would take seconds. */
const SOURCES = ['src/backup', 'src/ledger/*command-versions.ts']

const git = (...args: string[]): string =>
  execFileSync('git', args, { cwd: projectRoot(), encoding: 'utf8' }).trim()

function readFromGit(commit: string): Release {
  const constant = (name: string): number =>
    Number(git('grep', '-h', `^export const ${name} = `, commit, '--', ...SOURCES).split(' = ')[1])
  const migrations = git('ls-tree', '--name-only', `${commit}:src/store/migrations`)
  return {
    version: JSON.parse(git('show', `${commit}:package.json`)).version,
    commit: git('rev-parse', commit),
    schema: Number(migrations.match(/^\d+/gm)?.at(-1)),
    commandVersion: constant('COMMAND_VERSION'),
    backupFormat: constant('BACKUP_FORMAT'),
  }
}

t.test('the source has the formats of the last release, or the next ones', async t => {
  const current = {
    schema: SCHEMA_VERSION,
    commandVersion: versions.COMMAND_VERSION,
    backupFormat: BACKUP_FORMAT,
  }
  for (const format of ['schema', 'commandVersion', 'backupFormat'] as const) {
    const released = RELEASES.map(release => release[format])
    t.strictSame(
      released,
      released.toSorted((a, b) => a - b),
      `${format}: the oldest is first`,
    )
    const ahead = current[format] - LAST_RELEASE[format]
    t.ok(ahead === 0 || ahead === 1, `${format}: ${current[format]} after ${LAST_RELEASE[format]}`)
  }
})

t.test(
  'the upgrade test has writes if a rule depends on the unreleased command version',
  async t => {
    const { COMMAND_VERSION: _, ...gates } = versions
    const hasNewRule = Object.values(gates).some(version => version > LAST_RELEASE.commandVersion)
    t.equal(NEW_WRITES.length > 0, hasNewRule, 'list them in test/system/upgrade-gate.ts')
  },
)

t.test(
  'every release of the changelog is listed, but for the one that this program is',
  async t => {
    const changelog = readFileSync(join(projectRoot(), 'CHANGELOG.md'), 'utf8')
    const versions: string[] = changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? []
    // A release's commit cannot name itself. The commit that begins the next release does, and adds "Unreleased".
    const isReleased = !changelog.includes('\n## Unreleased')
    const listed = new Set(RELEASES.map(({ version }) => version))
    t.strictSame([...listed].reverse(), versions.slice(isReleased ? 1 : 0))
  },
)

const depth = spawnSync('git', ['rev-parse', '--is-shallow-repository'], { cwd: projectRoot() })
const skip = String(depth.stdout).trim() !== 'false' && "git's whole history is not here"

t.test('each release has the versions of its commit', { skip }, async t => {
  for (const release of RELEASES) t.strictSame(readFromGit(release.commit), release)
})
