// The program's version, the upgrade window and releases.json move together, as docs/design/releases.md describes.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMMAND_VERSION_MIN } from '../../src/ledger/declarations/command-versions.js'
import { PREVIOUS_RELEASE, softwareVersion } from '../../src/lib/index.js'
import { projectRoot } from '../support/processes.js'
import { LAST_RELEASE } from '../support/releases.js'
import { t } from '../support/tap.js'

const read = (path: string): string => readFileSync(join(projectRoot(), path), 'utf8')

t.test('the version is later than the last listed release', async t => {
  const release = softwareVersion.replace(/-dev$/, '')
  t.match(release, /^\d+\.\d+\.\d+$/)
  t.ok(
    release.localeCompare(LAST_RELEASE.version, 'en', { numeric: true }) > 0,
    `raise the version in the commit that lists ${LAST_RELEASE.version}`,
  )
  const isUnreleased = read('CHANGELOG.md').includes('\n## Unreleased')
  t.equal(release !== softwareVersion, isUnreleased, 'only unreleased work has a -dev version')
  t.equal(JSON.parse(read('package-lock.json')).version, softwareVersion, 'the lock file')
})

t.test('the upgrade window begins at the last listed release', async t => {
  const { version, commit, schema, commandVersion } = LAST_RELEASE
  t.strictSame(PREVIOUS_RELEASE, { version, commit: commit.slice(0, 9), schema, commandVersion })
  t.equal(COMMAND_VERSION_MIN, commandVersion)
  for (const page of ['docs/operate/upgrade.md', 'docs/operate/upgrade-notes.md'])
    t.ok(read(page).includes(PREVIOUS_RELEASE.commit), `${page} names the release commit`)
})

t.test("the packages' file names in the manual have this version", async t => {
  // Debian sorts a tilde before the end of a version, so apt upgrades 2.1.0~dev to 2.1.0.
  const names = [
    `ipam_${softwareVersion.replace('-', '~')}_amd64.deb`,
    `ipam-${softwareVersion}-linux-x64`,
    `ipam-${softwareVersion}.tgz`,
  ]
  const found = globSync(['README.md', 'docs/**/*.md'], { cwd: projectRoot() }).flatMap(
    page => read(page).match(/\bipam[-_]\d+\.\d+\.\d+\S*?(\.deb|-x64|\.tgz)/g) ?? [],
  )
  t.strictSame([...new Set(found)].sort(), names.sort())
})
