// The real BIND on loopback. It neither recurses nor notifies, so it sends nothing but answers.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePorts } from '../../support/processes.js'
import type { DnsAddress } from '../nodes.js'
import type { Zone } from './zone.js'

export type OldServer = DnsAddress & { readonly stop: () => Promise<unknown> }

export async function startBind(directory: string, zones: readonly Zone[]): Promise<OldServer> {
  const [host, [port = 0]] = ['127.0.0.1', await freePorts(1)]
  mkdirSync(directory)
  for (const [at, { text }] of zones.entries()) writeFileSync(join(directory, `${at}.db`), text)
  const lines = [
    `options { directory "${directory}"; pid-file none; session-keyfile none;`,
    `  listen-on port ${port} { ${host}; }; listen-on-v6 { none; }; allow-transfer { ${host}; };`,
    '  recursion no; notify no; dnssec-validation no; minimal-responses no-auth;',
    '  check-names primary ignore; check-integrity no; max-records-per-type 0; };',
    'controls { };',
    ...zones.map(({ name }, at) => `zone "${name}" { type primary; file "${at}.db"; };`),
  ]
  const file = join(directory, 'named.conf')
  writeFileSync(file, `${lines.join('\n')}\n`)
  const child = spawn('/usr/sbin/named', ['-g', '-4', '-n', '1', '-c', file])
  const closed = once(child, 'close')
  const log: string[] = []
  await new Promise<void>((resolve, reject) => {
    createInterface(child.stderr).on('line', line => {
      log.push(line)
      if (line.endsWith(' running')) resolve()
    })
    closed.then(() => reject(new Error(`BIND has ended:\n${log.join('\n')}`)), reject)
  })
  const stop = (): Promise<unknown> => {
    child.kill()
    return closed
  }
  return { host, port, stop }
}
