// Tests that a package built in a fresh clone can be installed and run.
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkInstallAndRun, FAST_BUILD } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

t.test('npm pack in a fresh clone makes a package that installs anywhere', async t => {
  const directory = temporaryDirectory(t)
  const clone = join(directory, 'clone')
  const packed = await runBash(
    `${FAST_BUILD}; set -e; git clone -q --depth 1 'file://${projectRoot()}' '${clone}'; cd '${clone}'; npm pack --silent --pack-destination '${directory}'; git status --short`,
  )
  t.equal(packed.exitCode, 0, packed.errors)
  const name = packed.printed.trim().split('\n').at(-1) ?? ''
  // `git status` ran last, so the file name is the last line only if it printed nothing.
  t.match(name, /^ipam-\d+\.\d+\.\d+\.tgz$/, 'packing changes no file in the clone')

  const file = join(directory, name)
  const listed = (await runBash(`tar tzf '${file}'`)).printed.trim().split('\n')
  t.ok(listed.includes('package/LICENSE'))
  t.same(
    listed.filter(path => /\.map$|\.test\.|\/test\/|(?<!\.d)\.ts$/.test(path)),
    [],
    'it contains no tests, source maps or TypeScript sources',
  )
  await checkInstallAndRun(t, directory, `'${file}'`)
})
