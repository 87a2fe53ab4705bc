// Runs Debian's BIND in a network namespace as the primary of a company's zones, with the manual's TSIG settings.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Host, type Running } from '../../dhcp/host.js'
import { until } from '../../system/until.js'
import { type CompanyServer, SERVER_ZONES, sendUpdate, ZONE, zonesOf } from './company-server.js'

/** The caller closes `host`, which ends the server. */
export async function startBindServer(parent: string): Promise<CompanyServer> {
  const directory = join(parent, 'bind')
  mkdirSync(directory)
  const host = await Host.open()
  const keyFile = (name: string): string => join(directory, `${name}.key`)
  for (const name of ['ipam', 'other'])
    writeFileSync(keyFile(name), await host.run(['/usr/sbin/tsig-keygen', name]), { mode: 0o600 })
  const records = `@ 60 SOA localhost. hostmaster.${ZONE}. 1 60 10 604800 5\n@ 60 NS localhost.\n`
  for (const zone of SERVER_ZONES) writeFileSync(join(directory, `${zone}.db`), records)
  const policy = 'grant ipam zonesub A AAAA PTR CNAME; grant other zonesub ANY;'
  const configuration = [
    `options { directory "${directory}"; pid-file none; session-keyfile none; recursion no; notify no;`,
    '  listen-on { 127.0.0.1; }; listen-on-v6 { none; }; dnssec-validation no; };',
    `controls { }; include "${keyFile('ipam')}"; include "${keyFile('other')}";`,
    'logging { category default { null; }; };',
    ...SERVER_ZONES.map(
      zone => `zone "${zone}" { type primary; file "${zone}.db"; update-policy { ${policy} }; };`,
    ),
  ]
  const file = join(directory, 'named.conf')
  writeFileSync(file, `${configuration.join('\n')}\n`)
  let running: Running
  const start = async (): Promise<void> => {
    running = host.start(['/usr/sbin/named', '-f', '-4', '-c', file])
    await until('BIND has its zones', () => zonesOf(host))
  }
  await start()
  return {
    host,
    options: ['--to', '127.0.0.1', '--key-file', keyFile('ipam')],
    environment: [],
    writeForeign: (...lines) => sendUpdate(host, ['nsupdate', '-k', keyFile('other')], lines),
    kill: () => running.stop(),
    start,
  }
}
