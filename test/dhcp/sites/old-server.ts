// The real dhcpd, Kea or dnsmasq with a site's configuration, in a namespace whose wires all end at the judge.
import { mkdtempSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { Host, type Running } from '../host.js'
import type { Message } from '../messages.js'
import {
  type Configuration,
  interfacesOf,
  isIn,
  relayOf,
  type Server,
  type Site,
  type Visitor,
} from './site.js'
import { type Fields, type Line, Mailbox } from './visit.js'

const [SERVER, RELAY, WITNESS_ADDRESS] = ['198.18.0.2', '198.18.0.1', '198.18.0.3']
/** Is always answered. The servers take packets in order, so its answer proves the silence before it. */
const WITNESS: Visitor = { name: 'witness', network: '198.18.0.0/24', mac: '0e:00:00:00:00:01' }
const RESEND_MS = 100
const WAIT_MS_MAX = 60_000

const COMMANDS: { readonly [server in Server]: string } = {
  dhcpd: 'dhcpd -4 -d --no-pid -cf conf -lf leases judge',
  kea: 'env KEA_PIDFILE_DIR=. KEA_LOCKFILE_DIR=. kea-dhcp4 -c conf',
  dnsmasq: 'dnsmasq -d -C conf --no-ping --no-resolv --dhcp-leasefile=leases',
}
const DHCPD_MACHINE =
  /(?<![\w"-])(ping-check|(lease|pid)-file-name|local-address|interface)\s[^;{]*;/g
const KEA_MACHINE =
  /^(interface|hooks-libraries|control-socket|loggers|hosts-databases?|config-control)$/
const DNSMASQ_MACHINE =
  /^\s*((except-)?interface\s*=|listen-address|bind-|dhcp-(leasefile|script|luascript|reply-delay)|conf-|log-|pid-file|dumpfile|tftp-root|resolv-file|user|group).*/gm

/** Adds the witness, and drops pings and what concerns the server's own machine. */
const adapt: { readonly [server in Server]: (text: string) => string } = {
  dhcpd: text => {
    if (/\bexecute\s*\(/i.test(text)) throw new Error('remove "execute" from the file first')
    return `ping-check false; ${text.replace(DHCPD_MACHINE, '')}
      subnet 198.18.0.0 netmask 255.255.255.0 {}
      host witness { hardware ethernet ${WITNESS.mac}; fixed-address ${WITNESS_ADDRESS}; allow booting; }`
  },
  kea: text => {
    const { Dhcp4 } = JSON.parse(text, (key, value) => (KEA_MACHINE.test(key) ? undefined : value))
    const subnet = {
      id: 198_180,
      subnet: WITNESS.network,
      pools: [{ pool: `${WITNESS_ADDRESS}/32` }],
      reservations: [{ 'hw-address': WITNESS.mac, hostname: WITNESS.name }],
    }
    const machine = {
      'interfaces-config': {
        interfaces: ['judge'],
        'dhcp-socket-type': 'udp',
        'service-sockets-max-retries': WAIT_MS_MAX / RESEND_MS,
        'service-sockets-retry-wait-time': RESEND_MS,
      },
      'lease-database': { type: 'memfile', persist: false },
      'multi-threading': { 'enable-multi-threading': false },
      loggers: [{ name: 'kea-dhcp4', severity: 'ERROR', output_options: [{ output: 'stderr' }] }],
    }
    // The judge's clients must be able to give their addresses back.
    for (const one of Dhcp4['client-classes'] ?? [])
      if (one.name === 'DROP' && one.test) one.test = `(${one.test}) and not (pkt4.msgtype == 7)`
    const subnet4 = [...(Dhcp4.subnet4 ?? []), subnet]
    return JSON.stringify({ Dhcp4: { ...Dhcp4, ...machine, subnet4 } })
  },
  dnsmasq: text => `${text.replace(DNSMASQ_MACHINE, '')}
dhcp-range=198.18.0.0,static,255.255.255.0
dhcp-host=${WITNESS.mac},${WITNESS_ADDRESS}`,
}

export type OldServerOptions = Configuration & {
  readonly site: Site
  readonly visitors: readonly Visitor[]
  readonly directory: string
}

/** Runs the server for as long as `use` takes. @throws with the server's words if it refuses the file */
export async function withOldServer<T>(
  options: OldServerOptions,
  use: (line: Line) => Promise<T>,
): Promise<T> {
  // Only dnsmasq answers its neighbours otherwise than it answers a relay.
  const own = options.server === 'dnsmasq' ? interfacesOf(options.site) : []
  const wireOf = ({ network, relay }: Visitor) =>
    own.find(({ address }) => (relay ? relay === address : isIn(network, address)))
  const relays = new Set(options.visitors.filter(visitor => !wireOf(visitor)).map(relayOf))
  const [machine, judge] = [await Host.open(), await Host.open()]
  let mailbox: Mailbox | undefined
  try {
    const wires = [{ device: 'judge', cidr: `${SERVER}/24`, address: SERVER }, ...own]
    for (const host of [machine, judge])
      await host.run(['sh', '-c', 'echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter'])
    await machine.ip(
      ...[...new Set(wires.map(({ device }) => device))].map(
        device => `link add name ${device} up type veth peer name ${device} netns ${judge.pid}`,
      ),
      ...wires.map(({ device, cidr }) => `addr add ${cidr} broadcast + dev ${device}`),
      `route add default via ${RELAY}`,
    )
    await judge.ip(
      ...[RELAY, ...relays].map(address => `addr add ${address}/32 dev judge`),
      ...wires.flatMap(({ device, address }) => [
        `link set ${device} up`,
        `route add ${address} dev ${device} src ${RELAY}`,
      ]),
    )
    const running = start(machine, options)
    const neighbours = own.length > 0 ? [await judge.udpSocket('0.0.0.0', 68)] : []
    const opened = new Mailbox([await judge.udpSocket('0.0.0.0', 67), ...neighbours])
    mailbox = opened
    await awaitWitness(opened, running)
    const ask = async (visitor: Visitor, message: Message): Promise<Fields> => {
      const wire = wireOf(visitor)
      const sent = wire ? message : { ...message, giaddr: relayOf(visitor) }
      const reply = opened.send((wire ?? own[0])?.address ?? SERVER, visitor, sent)
      if (message.type === 'release') return awaitWitness(opened, running).then(() => ({}))
      const prompt = await Promise.race([reply, sleep(2, null)])
      if (prompt !== null) return prompt
      // A reply may still lie in the other socket, which is read in the next turn of the event loop.
      for (let round = 0; round < 2; round++) {
        await awaitWitness(opened, running)
        await nextTurn()
      }
      return Promise.race([reply, {}])
    }
    return await use({ ask })
  } finally {
    mailbox?.close()
    await Promise.all([machine.close(), judge.close()])
  }
}

function start(machine: Host, { server, text, site, directory }: OldServerOptions): Running {
  const folder = mkdtempSync(join(directory, `${server}-`))
  const hosts = Object.entries(site.names ?? {}).map(([name, address]) => `${address} ${name}\n`)
  writeFileSync(join(folder, 'hosts'), hosts.join(''))
  writeFileSync(join(folder, 'nsswitch.conf'), 'hosts: files\n')
  writeFileSync(join(folder, 'conf'), `${adapt[server](text)}\n`)
  // In memory, as the servers flush each lease.
  const script = `cd "$0"; for file in hosts nsswitch.conf; do mount --bind $file /etc/$file; done
    mkdir run; mount -t tmpfs none run; cp conf run; cd run; touch leases; exec ${COMMANDS[server]}`
  return machine.start(['unshare', '--mount', 'sh', '-ec', script, folder])
}

async function awaitWitness(mailbox: Mailbox, { child, output }: Running): Promise<void> {
  const replies: Promise<Fields>[] = []
  while (child.exitCode === null && replies.length < WAIT_MS_MAX / RESEND_MS) {
    replies.push(mailbox.send(SERVER, WITNESS, { type: 'discover', giaddr: RELAY }))
    if (await Promise.race([...replies, sleep(RESEND_MS, null)])) return
  }
  throw new Error(`the old server does not answer: ${output().slice(-2000)}`)
}
