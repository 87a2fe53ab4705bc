// Test helper: runs `npm install -g` in an empty folder, as a new user would, and checks that the program starts and
// allocates an address.
import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import type { Test } from 'tap'
import { freePorts, projectRoot } from '../support/processes.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

/** Turns off needless network requests. */
const FEW_REQUESTS = 'export SCARF_ANALYTICS=false npm_config_prefer_offline=true'
/** One file from each part of the npm package. */
export const PACKED_FILES: readonly string[] = [
  'LICENSE',
  'bin/prepare/installed.mjs',
  'dist/client/client.js',
  'dist/program/node.cjs',
  'dist/web/index.html',
]

/** The PATH on which `node` is that program. */
export const pathWith = (node: string): string => `${dirname(node)}${delimiter}${process.env.PATH}`

/** Installs and runs the package, and checks that the installation needs no compiler. */
export async function checkInstallWithoutCompiler(
  t: Test,
  directory: string,
  installArguments: string,
): Promise<void> {
  const PATH = pathWith(process.execPath)
  const empty = join(directory, 'empty')
  const prefix = join(directory, 'prefix')
  mkdirSync(empty)
  const installed = await runBash(
    `${FEW_REQUESTS}; PATH='${PATH}' CC=false CXX=false npm install -g --prefix '${prefix}' ${installArguments}`,
    {
      directory: empty,
    },
  )
  t.equal(installed.exitCode, 0, installed.errors)
  const ipam = join(prefix, 'bin', 'ipam')
  const commit = (await runBash(`git -C '${projectRoot()}' rev-parse HEAD`)).printed.slice(0, 12)
  const { printed } = await runBash(`PATH='${PATH}' '${ipam}' --version`, { directory: empty })
  t.match(printed, new RegExp(`^ipam \\d+\\.\\d+\\.\\d+(-dev)? \\(${commit}(-dirty)?\\)\\n$`))

  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const daemon = spawn(ipam, ['serve', '--port', String(port)], {
    cwd: empty,
    env: { ...process.env, PATH },
    stdio: 'ignore',
  })
  const ended = new Promise(resolve => daemon.once('exit', resolve))
  t.teardown(() => void daemon.kill('SIGKILL'))
  await until('the daemon is ready', async () => (await call(url, '/readyz')).status === 200)
  const network = await createNetwork(url, '10.0.0.0/24')
  t.match(await allocate(url, { network_id: network.id }), { ip: '10.0.0.1' })
  t.match((await call(url, '/version')).body, { commit })
  t.match((await call(url, '/api/v1/vrfs/vrf%2D1')).body, { id: 'vrf-1' }, 'Express loads')
  await checkCitedPages(t, join(prefix, 'lib/node_modules/ipam'), url)
  t.same(readdirSync(empty), ['ipam-data'])
  daemon.kill('SIGTERM')
  t.equal(await ended, 0)
}

/** Every page that the installed program or its alert rules cite must be in the package, and be served by the node. */
async function checkCitedPages(t: Test, installed: string, url: string): Promise<void> {
  // The bundler wraps long lines with a backslash, even in the middle of a citation.
  const unwrap = "grep -rhI '' dist/program deploy | sed -z 's/\\\\\\n//g'"
  const search = `${unwrap} | grep -aoE 'docs/[a-z/-]+\\.md(#[a-z0-9-]+)?'`
  const { printed } = await runBash(search, { directory: installed })
  const citations = new Set(printed.trim().split('\n'))
  t.ok(citations.size > 10, 'messages and alerts cite the manual')
  for (const citation of citations) {
    const [page = '', anchor] = citation.split('#')
    t.ok(existsSync(join(installed, page)), `the package contains ${page}`)
    const html = await (await fetch(`${url}/manual/${page}`)).text()
    t.ok(html.includes(anchor ? ` id="${anchor}"` : '<h1 '), `the node serves ${citation}`)
  }
}
