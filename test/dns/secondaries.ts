// Runs Debian's BIND, Knot and NSD as secondaries on loopback, configured as docs/use/dns-secondaries.md says.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { DnsAddress } from './nodes.js'

export type Key = { readonly name: string; readonly secret: string }
export type Setup = {
  readonly listen: DnsAddress
  readonly primaries: readonly DnsAddress[]
  readonly zones: readonly { readonly name: string; readonly key: Key | null }[]
}

const keysOf = ({ zones }: Setup): Key[] => zones.flatMap(({ key }) => key ?? [])
const at = ({ host, port }: DnsAddress): string => `${host}@${port}`

/** Keeps BIND on one address and in one directory, and stops it from asking other servers. */
export function bindOptions(listen: DnsAddress, directory: string): string[] {
  return [
    `options { directory "${directory}"; pid-file none; session-keyfile none;`,
    `  listen-on port ${listen.port} { ${listen.host}; }; listen-on-v6 { none; };`,
    `  transfer-source ${listen.host}; recursion no; dnssec-validation no; notify no; };`,
    'controls { };',
  ]
}

function bind(setup: Setup, directory: string): string[] {
  const { listen, primaries, zones } = setup
  const primariesWith = (key: Key | null) =>
    primaries.map(each => `${each.host} port ${each.port}${key ? ` key ${key.name}` : ''};`)
  return [
    ...bindOptions(listen, directory),
    ...keysOf(setup).map(
      key => `key ${key.name} { algorithm hmac-sha256; secret "${key.secret}"; };`,
    ),
    ...zones.map(
      ({ name, key }) =>
        `zone "${name}" { type secondary; file "${name}.db"; max-records-per-type 0; min-refresh-time 60; min-retry-time 10; primaries { ${primariesWith(key).join(' ')} }; };`,
    ),
  ]
}

function knot(setup: Setup, directory: string): string[] {
  const { listen, primaries, zones } = setup
  const keyLine = (key: Key | null) => (key ? `\n    key: ${key.name}` : '')
  return [
    `server:\n  rundir: ${directory}\n  listen: ${at(listen)}`,
    '  udp-workers: 1\n  tcp-workers: 1\n  background-workers: 1',
    `log:\n  - target: stderr\n    any: info\ndatabase:\n  storage: ${directory}`,
    ...keysOf(setup).map(
      key => `key:\n  - id: ${key.name}\n    algorithm: hmac-sha256\n    secret: ${key.secret}`,
    ),
    ...zones.flatMap(({ name, key }) => [
      `remote:\n  - id: ${name}\n    address: [${primaries.map(at)}]\n    via: ${listen.host}${keyLine(key)}`,
      `acl:\n  - id: ${name}\n    address: [${primaries.map(each => each.host)}]\n    action: notify${keyLine(key)}`,
      `zone:\n  - domain: ${name}\n    storage: ${directory}\n    master: ${name}\n    acl: ${name}`,
    ]),
  ]
}

function nsd(setup: Setup, directory: string): string[] {
  const { listen, primaries, zones } = setup
  return [
    `server:\n  ip-address: ${at(listen)}\n  username: ""\n  database: ""\n  verbosity: 2`,
    `  zonesdir: "${directory}"\n  xfrdir: "${directory}"\n  xfrd-reload-timeout: 0`,
    ...['pidfile', 'xfrdfile', 'zonelistfile'].map(file => `  ${file}: "${join(directory, file)}"`),
    'remote-control:\n  control-enable: no',
    ...keysOf(setup).map(
      key => `key:\n  name: ${key.name}\n  algorithm: hmac-sha256\n  secret: "${key.secret}"`,
    ),
    ...zones.flatMap(({ name, key }) => [
      `zone:\n  name: ${name}\n  outgoing-interface: ${listen.host}`,
      ...primaries.map(each => `  request-xfr: ${at(each)} ${key?.name ?? 'NOKEY'}`),
      ...primaries.map(each => `  allow-notify: ${each.host} ${key?.name ?? 'NOKEY'}`),
    ]),
  ]
}

const programs = {
  BIND: { path: '/usr/sbin/named', flags: ['-g', '-4', '-n', '1'], configure: bind },
  Knot: { path: '/usr/sbin/knotd', flags: [], configure: knot },
  NSD: { path: '/usr/sbin/nsd', flags: ['-d'], configure: nsd },
}
export type Program = keyof typeof programs

/** The reason to skip, or false. */
export function missing(program: Program): string | false {
  const { path } = programs[program]
  return spawnSync(path, ['-h']).error !== undefined && `${path} is not installed`
}

/** It is stopped when the test ends. @returns a function that gives its log so far */
export function startSecondary(t: Test, program: Program, setup: Setup): () => string {
  return startConfigured(t, program, directory => programs[program].configure(setup, directory))
}

/** Like `startSecondary`, with the lines of configuration that `configure` returns. */
export function startConfigured(
  t: Test,
  program: Program,
  configure: (directory: string) => string[],
): () => string {
  const { path, flags } = programs[program]
  const directory = mkdtempSync(join(tmpdir(), 'secondary-'))
  const file = join(directory, 'configuration')
  writeFileSync(file, `${configure(directory).join('\n')}\n`)
  const child = spawn(path, [...flags, '-c', file], { stdio: ['ignore', 'ignore', 'pipe'] })
  const closed = once(child, 'close')
  let log = ''
  child.stderr.on('data', chunk => {
    log += chunk
  })
  t.teardown(async () => {
    child.kill()
    await closed
    rmSync(directory, { recursive: true, force: true })
  })
  return () => log
}
