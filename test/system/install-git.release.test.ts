// Tests installing with `npm install -g` from a git URL.
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkInstallWithoutCompiler } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

/** Without `--install-links`, npm leaves a link to a folder that it deletes (github.com/npm/cli/issues/9406). */
t.test('npm install -g from a git URL', async t => {
  const options = '--install-links --allow-git=all'
  const directory = temporaryDirectory(t)
  // Without the history, which npm would copy twice.
  const repository = join(directory, 'ipam.git')
  await runBash(`git clone -q --bare --depth 1 'file://${projectRoot()}' '${repository}'`)
  const url = `git+file://${repository}`
  await checkInstallWithoutCompiler(t, directory, `${options} '${url}'`)
})
