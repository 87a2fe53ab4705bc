// The real dhcpd or Kea, which keeps the zones of a real BIND up to date.
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Host, Running } from '../dhcp/host.js'
import { Lab } from '../dhcp/lab.js'
import type { Visitor } from '../dhcp/sites/site.js'
import { reverseNameOf } from '../dns/sites/records.js'
import { until } from '../system/until.js'
import { DOMAIN, FILES, OLD_ADDRESS, REVERSE_ZONES, type SiteFiles } from './site.js'
import { afterTheMove, beforeTheMove, type Servers, type Transcript } from './story.js'
import { Wire } from './wire.js'

export const OLD_SERVERS = {
  dhcpd: {
    configuration: 'dhcpd.conf',
    leases: 'dhcpd.leases',
    programs: [
      {
        command: 'dhcpd -4 -d --no-pid -cf dhcpd.conf -lf dhcpd.leases e0',
        ready: /Server starting/,
      },
    ],
  },
  kea: {
    configuration: 'kea-dhcp4.conf',
    leases: 'kea-leases4.csv',
    programs: [
      { command: 'kea-dhcp-ddns -c kea-dhcp-ddns.conf', ready: /DHCP_DDNS_STARTED/ },
      { command: 'kea-dhcp4 -c kea-dhcp4.conf', ready: /DHCP4_STARTED/ },
    ],
  },
}
export type OldServer = keyof typeof OLD_SERVERS

/** The files as they were at the move, and what the old servers answered when they went on instead. */
export type Testimony = { readonly files: SiteFiles; readonly transcript: Transcript }

const BIND = { command: 'named -g -4 -n 1 -c named.conf', ready: / running$/m }
const IN_FOLDER = ['KEA_PIDFILE_DIR=.', 'KEA_LOCKFILE_DIR=.', 'KEA_DHCP_DATA_DIR=.']

export async function hearOldServers(server: OldServer, directory: string): Promise<Testimony> {
  const lab = await Lab.open(directory)
  const folder = join(directory, 'running')
  const wire = await Wire.open(lab.router, OLD_ADDRESS)
  try {
    const machine = await startOldServers(lab, server, folder)
    const servers = serversAt(wire)
    await beforeTheMove(servers)
    await writeZones(machine, folder, wire)
    const copy = join(directory, 'moved')
    cpSync(folder, copy, { recursive: true })
    return { files: filesIn(copy, server), transcript: await afterTheMove(servers) }
  } finally {
    wire.close()
    await lab.close()
  }
}

async function startOldServers(lab: Lab, server: OldServer, folder: string): Promise<Host> {
  cpSync(FILES, folder, { recursive: true })
  writeFileSync(join(folder, 'dhcpd.leases'), '')
  const machine = await lab.addHost('a', `${OLD_ADDRESS}/24`)
  await machine.ip('route add default via 10.1.0.1')
  await machine.run(['rndc-confgen', '-a', '-c', join(folder, 'rndc.key')])
  for (const { command, ready } of [BIND, ...OLD_SERVERS[server].programs]) {
    const running = machine.start(['env', '-C', folder, ...IN_FOLDER, ...command.split(' ')])
    await awaitOutput(running, ready)
  }
  return machine
}

function awaitOutput({ output }: Running, ready: RegExp): Promise<boolean> {
  return until(`an old server says ${ready}`, () => {
    if (ready.test(output())) return true
    throw new Error(output())
  })
}

/** Both servers write and remove the PTR last. */
function serversAt(wire: Wire): Servers {
  const awaitPtr = async ({ relay }: Visitor, address: string, wanted: string): Promise<void> => {
    if (relay) return
    await until(`the PTR of ${address} is ${wanted}`, async () => {
      const [answer] = await wire.resolve([{ name: reverseNameOf(address), type: 'PTR' }])
      return answer === wanted
    })
  }
  return {
    ask: (...request) => wire.ask(...request),
    resolve: questions => wire.resolve(questions),
    published: (client, address) => awaitPtr(client, address, `NOERROR ${client.name}.${DOMAIN}.`),
    release: async (client, address) => {
      await wire.sendRelease(client, address)
      await awaitPtr(client, address, 'NXDOMAIN')
    },
  }
}

/** BIND writes its files some time after it has answered the command. */
async function writeZones(machine: Host, folder: string, wire: Wire): Promise<void> {
  await machine.run(['rndc', '-k', join(folder, 'rndc.key'), 'sync'])
  for (const zone of [DOMAIN, ...REVERSE_ZONES]) {
    const [soa = ''] = await wire.resolve([{ name: zone, type: 'SOA' }])
    const [, , , serial = ''] = soa.split(' ')
    const file = join(folder, `${zone}.zone`)
    await until(`${file} has ${serial}`, () => readFileSync(file, 'utf8').includes(serial))
  }
}

function filesIn(folder: string, server: OldServer): SiteFiles {
  const { configuration, leases } = OLD_SERVERS[server]
  const zone = (origin: string) => ({ path: join(folder, `${origin}.zone`), origin })
  return {
    configuration: [{ path: join(folder, configuration) }],
    forward: [zone(DOMAIN)],
    reverse: REVERSE_ZONES.map(zone),
    hosts: [{ path: join(folder, 'hosts') }],
    leases: [{ path: join(folder, leases), leases: true }],
  }
}
