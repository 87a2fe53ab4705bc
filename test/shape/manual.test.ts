// The README and the users' pages describe today's product, and do not depend on the contributors' pages.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { softwareVersion } from '../../src/lib/index.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const USER_FOLDERS = ['start', 'use', 'integrate', 'operate', 'reference']

/** The upgrade notes, the table of tested versions, and the generated lists that describe the upgrade commands and errors. */
const MAY_NAME_RELEASES = [
  'docs/operate/upgrade.md',
  'docs/operate/upgrade-notes.md',
  'docs/reference/compatibility.md',
  'docs/reference/cli.md',
  'docs/reference/errors.md',
]

const RELEASE_PHRASE =
  /\b(?:earlier|older|old) (?:ipam )?(?:releases?|versions? of ipam)\b|\bdevelopment build|\bupgrade is final|\bcommand version/i
/** Matches 1.4.0, but neither a part of an address such as 10.1.4.0 nor the prefix 1.4.0.0/16. */
const VERSION = /(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)/g

const read = (path: string): string => readFileSync(join(projectRoot(), path), 'utf8')
const releases: { version: string }[] = JSON.parse(read('releases.json'))
const versions = new Set([softwareVersion, ...releases.map(({ version }) => version)])
const userPages = USER_FOLDERS.flatMap(folder =>
  readdirSync(join(projectRoot(), 'docs', folder))
    .filter(name => name.endsWith('.md'))
    .map(name => `docs/${folder}/${name}`),
)

/** The current version may appear in the name of a package file or an image. */
function speaksOfReleases(line: string): boolean {
  const prose = line.replace(/\bipam[-_:]\S+/g, name => name.replace(softwareVersion, ''))
  const namesVersion = (prose.match(VERSION) ?? []).some(version => versions.has(version))
  return namesVersion || RELEASE_PHRASE.test(prose)
}

function linesThat(isWrong: (line: string) => boolean, pages: readonly string[]): string[] {
  return pages.flatMap(page =>
    read(page)
      .split('\n')
      .filter(isWrong)
      .map(line => `${page}: ${line}`),
  )
}

t.test('only the changelog and the upgrade notes speak of earlier releases', async t => {
  const pages = userPages.filter(page => !MAY_NAME_RELEASES.includes(page))
  t.ok(pages.length > 50, 'the pages were found')
  t.same(linesThat(speaksOfReleases, ['README.md', 'docs/README.md', ...pages]), [])
})

t.test('the check tells releases from addresses and package names', async t => {
  const mentions = ['Since 1.4.0.', 'Older releases differ', 'until the upgrade is final']
  for (const line of [...mentions, 'ipam_1.0.0_amd64.deb']) t.ok(speaksOfReleases(line), line)
  for (const line of ['10.1.4.0/24', '1.4.0.0', `ipam_${softwareVersion}_amd64.deb`, 'Kea 2.2.0'])
    t.notOk(speaksOfReleases(line), line)
})

t.test("users' pages do not link to the design pages", async t => {
  const linksToDesign = (line: string): boolean => /\]\([^)]*\bdesign\//.test(line)
  t.same(linesThat(linksToDesign, ['README.md', ...userPages]), [])
})
