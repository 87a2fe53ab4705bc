// Tests that no compiler is needed to pack a fresh clone, as the Dockerfile does, or to start it.
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { PACKED_FILES, pathWith } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { cloneInto } from './fresh-clone.js'
import { allocate, createNetwork } from './http.js'
import { NpmProgram } from './npm-program.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

t.test('a fresh clone packs and starts without a compiler', async t => {
  const clone = await cloneInto(temporaryDirectory(t))
  const environment = {
    PATH: pathWith(process.execPath),
    CC: 'false',
    CXX: 'false',
    npm_config_prefer_offline: 'true',
  }
  const variables = Object.entries(environment).map(([name, value]) => `${name}='${value}'`)
  const packed = await runBash(`${variables.join(' ')} npm pack --silent && git status --short`, {
    directory: clone,
  })
  t.equal(packed.exitCode, 0, packed.errors)
  t.match(
    packed.printed,
    /^ipam-\d+\.\d+\.\d+(-dev)?\.tgz\n$/,
    'packing changes no file of the clone',
  )
  const listed = await runBash('tar tzf ipam-*.tgz', { directory: clone })
  for (const path of PACKED_FILES) t.match(listed.printed, `package/${path}\n`)

  const [port] = await freePorts(1)
  const program = new NpmProgram(t, ['start', '--', '--port', String(port)], environment, clone)
  await program.waitForOutput(/^docs: /m)
  t.notMatch(program.printed, /installing|compiling/, 'nothing was left to do')
  const url = `http://127.0.0.1:${port}`
  const network = await createNetwork(url, '10.0.0.0/24')
  t.match(await allocate(url, { network_id: network.id }), { ip: '10.0.0.1' })
  await program.interrupt()
})
