// Test helper: runs `npm install -g` in an empty folder, as a new user would, and checks that the program starts and
// allocates an address.
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import type { Test } from 'tap'
import { freePorts, projectRoot } from '../support/processes.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

/** Turns off the optimizer and one slow warning, which would take most of the time, and needless network requests. */
const FAST_BUILD =
  "export CFLAGS='-O0 -Wno-misleading-indentation' CXXFLAGS=-O0 SCARF_ANALYTICS=false npm_config_prefer_offline=true"
/** Whether this Node needs version 12 of the SQLite driver, which is compiled. */
export const COMPILES_SQLITE = Number(process.versions.napi) < 10
/** Where version 12 is installed, relative to a clone or an installed package. */
const SQLITE_12 = 'node_modules/.sqlite-12/node_modules/better-sqlite3'
/** One file from each part of the npm package. */
export const PACKED_FILES: readonly string[] = [
  'LICENSE',
  'bin/prepare/sqlite-12/package-lock.json',
  'dist/client/client.js',
  'dist/program/node.cjs',
  'dist/web/index.html',
]

/** The PATH on which `node` is that program. */
export const pathWith = (node: string): string => `${dirname(node)}${delimiter}${process.env.PATH}`

/**
 * Offers the SQLite that a checkout has compiled as the prebuilt one that most users download.
 * @returns the variable that makes better-sqlite3's install script look in the directory
 */
export async function offerPrebuiltSqlite(
  directory: string,
  checkout: string,
  node = process.execPath,
): Promise<string> {
  const sqlite = join(checkout, SQLITE_12)
  const { version } = JSON.parse(readFileSync(join(sqlite, 'package.json'), 'utf8'))
  const abi = execFileSync(node, ['-p', 'process.versions.modules'], { encoding: 'utf8' }).trim()
  const name = `better-sqlite3-v${version}-node-v${abi}-${process.platform}-${process.arch}.tar.gz`
  const addon = 'build/Release/better_sqlite3.node'
  await runBash(`tar czf '${join(directory, name)}' -C '${sqlite}' ${addon}`)
  return `npm_config_better_sqlite3_local_prebuilds='${directory}'`
}

export function checkPrebuiltWasUsed(t: Test, prefix: string): void {
  const sqliteBuild = join(prefix, 'lib/node_modules/ipam', SQLITE_12, 'build')
  t.same(readdirSync(sqliteBuild), ['Release'], 'the prebuilt SQLite was used')
}

/** Installs and runs the package on this Node, and checks that the installation needs no compiler. */
export async function checkInstallWithoutCompiler(
  t: Test,
  directory: string,
  installArguments: string,
): Promise<void> {
  const prebuilt = COMPILES_SQLITE ? await offerPrebuiltSqlite(directory, projectRoot()) : ''
  const variables = `CC=false CXX=false ${prebuilt}`
  const prefix = await checkInstallAndRun(t, directory, installArguments, { variables })
  if (COMPILES_SQLITE) checkPrebuiltWasUsed(t, prefix)
}

/** @returns the prefix under which the package was installed */
export async function checkInstallAndRun(
  t: Test,
  directory: string,
  installArguments: string,
  options: { readonly variables?: string; readonly node?: string } = {},
): Promise<string> {
  const { variables = '', node = process.execPath } = options
  const PATH = pathWith(node)
  const empty = join(directory, 'empty')
  const prefix = join(directory, 'prefix')
  mkdirSync(empty)
  const installed = await runBash(
    `${FAST_BUILD}; PATH='${PATH}' ${variables} npm install -g --prefix '${prefix}' ${installArguments}`,
    {
      directory: empty,
    },
  )
  t.equal(installed.exitCode, 0, installed.errors)
  const ipam = join(prefix, 'bin', 'ipam')
  const commit = (await runBash(`git -C '${projectRoot()}' rev-parse HEAD`)).printed.slice(0, 12)
  const { printed } = await runBash(`PATH='${PATH}' '${ipam}' --version`, { directory: empty })
  t.match(printed, new RegExp(`^ipam \\d+\\.\\d+\\.\\d+ \\(${commit}(-dirty)?\\)\\n$`))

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
  return prefix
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
