// Tests that a current Node needs no compiler.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { COMPILES_SQLITE, pathWith } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { allocate, createNetwork } from './http.js'
import { NpmProgram } from './npm-program.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

const skip = COMPILES_SQLITE && 'this Node needs a compiler'

t.test('a fresh clone starts on a current Node without a compiler', { skip }, async t => {
  const clone = join(temporaryDirectory(t), 'ipam')
  const environment = {
    PATH: pathWith(process.execPath),
    CC: 'false',
    CXX: 'false',
    npm_config_prefer_offline: 'true',
  }
  const variables = Object.entries(environment).map(([name, value]) => `${name}='${value}'`)
  // `npm start` would build too, but is not waited for as long.
  const prepared = await runBash(
    `git clone -q --depth 1 'file://${projectRoot()}' '${clone}' && cd '${clone}' &&
      ${variables.join(' ')} npm_execpath= node bin/prepare.mjs program && git status --short`,
  )
  t.equal(prepared.exitCode, 0, prepared.errors)
  t.equal(prepared.printed, '', 'no file of the clone is changed')
  t.notMatch(prepared.errors, 'compiling')
  const drivers = readdirSync(join(clone, 'node_modules')).filter(name => name.includes('sqlite'))
  t.same(drivers, ['better-sqlite3-13'])

  const [port] = await freePorts(1)
  const program = new NpmProgram(t, ['start', '--', '--port', String(port)], environment, clone)
  await program.waitForOutput(/^docs: /m)
  t.notMatch(program.printed, /installing|compiling/, 'nothing was left to do')
  const url = `http://127.0.0.1:${port}`
  const network = await createNetwork(url, '10.0.0.0/24')
  t.match(await allocate(url, { network_id: network.id }), { ip: '10.0.0.1' })
  await program.interrupt()
})
