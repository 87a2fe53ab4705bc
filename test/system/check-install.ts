// Test helper: runs `npm install -g` in an empty folder, as a new user would, and checks that the program starts and
// allocates an address.
import { spawn } from 'node:child_process'
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { freePorts, projectRoot } from '../support/processes.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

/** Turns off the optimizer and one slow warning, which would take most of the time, and needless network requests. */
export const FAST_BUILD =
  "export CFLAGS='-O0 -Wno-misleading-indentation' CXXFLAGS=-O0 SCARF_ANALYTICS=false npm_config_prefer_offline=true"
/** Whether this Node needs version 12 of the SQLite driver, which is compiled. */
export const COMPILES_SQLITE = Number(process.versions.napi) < 10

/** @returns the prefix under which the package was installed */
export async function checkInstallAndRun(
  t: Test,
  directory: string,
  installArguments: string,
  variables = '',
): Promise<string> {
  const empty = join(directory, 'empty')
  const prefix = join(directory, 'prefix')
  mkdirSync(empty)
  const installed = await runBash(
    `${FAST_BUILD}; ${variables} npm install -g --prefix '${prefix}' ${installArguments}`,
    {
      directory: empty,
    },
  )
  t.equal(installed.exitCode, 0, installed.errors)
  const ipam = join(prefix, 'bin', 'ipam')
  const commit = (await runBash(`git -C '${projectRoot()}' rev-parse HEAD`)).printed.slice(0, 12)
  const { printed } = await runBash(`'${ipam}' --version`, { directory: empty })
  t.match(printed, new RegExp(`^ipam \\d+\\.\\d+\\.\\d+ \\(${commit}(-dirty)?\\)\\n$`))

  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const daemon = spawn(ipam, ['serve', '--port', String(port)], { cwd: empty, stdio: 'ignore' })
  const ended = new Promise(resolve => daemon.once('exit', resolve))
  t.teardown(() => void daemon.kill('SIGKILL'))
  await until('the daemon is ready', async () => (await call(url, '/readyz')).status === 200)
  const network = await createNetwork(url, '10.0.0.0/24')
  t.match(await allocate(url, { network_id: network.id }), { ip: '10.0.0.1' })
  t.match((await call(url, '/version')).body, { commit })
  t.match((await call(url, '/api/v1/vrfs/vrf%2D1')).body, { id: 'vrf-1' }, 'Express loads')
  t.same(readdirSync(empty), ['ipam-data'])
  daemon.kill('SIGTERM')
  t.equal(await ended, 0)
  return prefix
}
