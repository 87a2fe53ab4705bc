// Tests installing with `npm install -g` from a git URL.
import t from 'tap'
import { projectRoot } from '../support/processes.js'
import { ALLOW_SCRIPTS, checkInstallAndRun } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'

/** Without `--install-links`, npm leaves a link to a folder that it deletes (github.com/npm/cli/issues/9406). */
t.test('npm install -g from a git URL', async t => {
  const options = `--install-links --allow-git=all ${ALLOW_SCRIPTS}`
  await checkInstallAndRun(t, temporaryDirectory(t), `${options} 'git+file://${projectRoot()}'`)
})
