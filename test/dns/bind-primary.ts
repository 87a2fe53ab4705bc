// Runs Debian's BIND on loopback as the primary of one zone that takes updates, with its journal.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../system/until.js'
import { ask } from './ask.js'
import type { DnsAddress } from './nodes.js'
import { KEY_BODY } from './update/update-client.js'

/** The zone begins with what one of ours has. @returns a function that stops it */
export async function startBindPrimary(
  directory: string,
  server: DnsAddress,
  zone: string,
): Promise<() => Promise<void>> {
  const { name, secret } = KEY_BODY
  const records = [`@ 60 SOA localhost. hostmaster.${zone}. 1 60 10 604800 5`, '@ 60 NS localhost.']
  writeFileSync(join(directory, 'zone.db'), `${records.join('\n')}\n`)
  const configuration = [
    `options { directory "${directory}"; pid-file none; session-keyfile none; recursion no; notify no;`,
    `  listen-on port ${server.port} { ${server.host}; }; listen-on-v6 { none; }; dnssec-validation no; };`,
    'controls { }; logging { category default { null; }; };',
    `key ${name} { algorithm hmac-sha256; secret "${secret}"; };`,
    `zone "${zone}" { type primary; file "zone.db"; update-policy { grant ${name} zonesub ANY; };`,
    '  check-names ignore; check-mx ignore; check-integrity no; allow-transfer { any; }; };',
  ]
  const file = join(directory, 'named.conf')
  writeFileSync(file, `${configuration.join('\n')}\n`)
  const named = spawn('/usr/sbin/named', ['-f', '-4', '-c', file], { stdio: 'ignore' })
  const ended = once(named, 'exit')
  await until('BIND has its zone', async () => (await ask(server, zone, 1000)).rcode === 'NOERROR')
  return async () => {
    named.kill()
    await ended
  }
}
