// Tests installing with `npm install -g` from a git URL.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { COMPILES_SQLITE, checkInstallAndRun } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

/**
 * Offers this checkout's SQLite as the prebuilt one that most users download. install.test.ts already covers
 * compiling.
 * @returns the variable that makes better-sqlite3's install script look in the directory
 */
async function offerPrebuiltSqlite(directory: string): Promise<string> {
  const sqlite = join(projectRoot(), 'node_modules', 'better-sqlite3')
  const { version } = JSON.parse(readFileSync(join(sqlite, 'package.json'), 'utf8'))
  const { versions, platform, arch } = process
  const name = `better-sqlite3-v${version}-node-v${versions.modules}-${platform}-${arch}.tar.gz`
  const addon = 'build/Release/better_sqlite3.node'
  await runBash(`tar czf '${join(directory, name)}' -C '${sqlite}' ${addon}`)
  return `npm_config_better_sqlite3_local_prebuilds='${directory}'`
}

/** Without `--install-links`, npm leaves a link to a folder that it deletes (github.com/npm/cli/issues/9406). */
t.test('npm install -g from a git URL', async t => {
  const options = '--install-links --allow-git=all'
  const directory = temporaryDirectory(t)
  const variables = COMPILES_SQLITE ? await offerPrebuiltSqlite(directory) : 'CC=false CXX=false'
  // Without the history, which npm would copy twice.
  const repository = join(directory, 'ipam.git')
  await runBash(`git clone -q --bare --depth 1 'file://${projectRoot()}' '${repository}'`)
  const url = `git+file://${repository}`
  const prefix = await checkInstallAndRun(t, directory, `${options} '${url}'`, variables)
  if (!COMPILES_SQLITE) return
  const sqliteBuild = join(prefix, 'lib/node_modules/ipam/dist/node_modules/better-sqlite3/build')
  t.same(readdirSync(sqliteBuild), ['Release'], 'the prebuilt SQLite was used')
})
