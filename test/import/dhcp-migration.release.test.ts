// Follows docs/use/migrate-dhcp.md with real servers and clients.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { Client } from '../dhcp/clients.js'
import { needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'

const FIXED_MAC = '02:00:00:00:00:50'
/** Each is a /24. The first is the servers' own wire, and the last is behind the relay. */
const PREFIXES = ['10.1.0', ...Array.from({ length: 148 }, (_, n) => `10.9.${n}`), '10.3.0']

type OldServer = {
  readonly configuration: (leases: string) => string
  readonly command: (paths: { conf: string; leases: string; folder: string }) => string
  readonly importFlags?: readonly string[]
}

const OLD_SERVERS: { readonly [program: string]: OldServer } = {
  dhcpd: {
    configuration: () =>
      [
        'authoritative; ping-check false; default-lease-time 900;',
        'option domain-name-servers 192.0.2.53;',
        ...PREFIXES.map(
          net =>
            `subnet ${net}.0 netmask 255.255.255.0 { option routers ${net}.1; range ${net}.100 ${net}.199; }`,
        ),
        `host printer { hardware ethernet ${FIXED_MAC}; fixed-address 10.1.0.50; }`,
      ].join('\n'),
    command: ({ conf, leases }) => `dhcpd -4 -d --no-pid -cf ${conf} -lf ${leases} e0`,
  },
  'kea-dhcp4': {
    configuration: leases =>
      JSON.stringify({
        Dhcp4: {
          'interfaces-config': {
            interfaces: ['e0'],
            'service-sockets-max-retries': 20,
            'service-sockets-retry-wait-time': 500,
          },
          'lease-database': { type: 'memfile', name: leases, 'lfc-interval': 0 },
          'valid-lifetime': 900,
          'option-data': [{ name: 'domain-name-servers', data: '192.0.2.53' }],
          subnet4: PREFIXES.map((net, n) => ({
            id: n + 1,
            subnet: `${net}.0/24`,
            pools: [{ pool: `${net}.100 - ${net}.199` }],
            'option-data': [{ name: 'routers', data: `${net}.1` }],
            reservations: n === 0 ? [{ 'hw-address': FIXED_MAC, 'ip-address': '10.1.0.50' }] : [],
          })),
        },
      }),
    command: ({ conf, folder }) =>
      `env KEA_PIDFILE_DIR=${folder} KEA_LOCKFILE_DIR=${folder} KEA_DHCP_DATA_DIR=${folder} kea-dhcp4 -c ${conf}`,
  },
  dnsmasq: {
    configuration: () =>
      [
        'dhcp-option=option:dns-server,192.0.2.53',
        ...PREFIXES.flatMap((net, n) => [
          `dhcp-range=set:net${n},${net}.100,${net}.199,${n === 0 ? '' : '255.255.255.0,'}15m`,
          `dhcp-option=tag:net${n},option:router,${net}.1`,
        ]),
        `dhcp-host=${FIXED_MAC},10.1.0.50`,
      ].join('\n'),
    command: ({ conf, leases }) => `dnsmasq -d --no-ping --port=0 -C ${conf} -l ${leases}`,
    importFlags: ['--old-server', '10.1.0.5/24'],
  },
}

for (const [program, { configuration, command, importFlags = [] }] of Object.entries(OLD_SERVERS))
  t.test(
    `150 subnets of ${program} move with four commands, and the clients keep their addresses`,
    needsLab(program, 'dhclient', 'dhcpcd', 'busybox', 'dhcrelay'),
    async t => {
      const lab = await openLab(t)
      const [conf, leases] = [join(lab.directory, 'old.conf'), join(lab.directory, 'old.leases')]
      writeFileSync(conf, `${configuration(leases)}\n`)
      if (program === 'dhcpd') writeFileSync(leases, '')
      const machine = await lab.addHost('a', '10.1.0.5/24')
      await machine.ip('route add default via 10.1.0.1')
      const old = machine.start(command({ conf, leases, folder: lab.directory }))
      const [node] = await lab.startNodes(SERVING, 1)
      lab.router.start(`dhcrelay -4 -d --no-pid -id e2 -iu e0 10.1.0.5 ${node.address}`)
      const ipam = async (...args: string[]) => {
        const env = { IPAM_SERVER: node.url, HOME: lab.directory }
        const startedMs = Date.now()
        const { stdout } = await promisify(execFile)(process.execPath, [ipamProgram(), ...args], {
          env,
        })
        t.comment(`ipam ${args.join(' ')}: ${Date.now() - startedMs} ms`)
        return stdout
      }
      await ipam('import', conf, '--yes', ...importFlags)

      const plug = (mac?: string) => Client.plug(lab, 'a', mac)
      const [named, forgetful, fixed] = [await plug(), await plug(), await plug(FIXED_MAC)]
      const far = [await Client.plug(lab, 'far'), await Client.plug(lab, 'far')] as const
      const restarting = () => [
        named.dhclient('send dhcp-client-identifier "till 7";'),
        forgetful.dhcpcd(['clientid ff:00:00:00:01:00:04:22:5c:0a']),
        fixed.udhcpc(),
        far[0].dhclient(),
        far[1].udhcpc(),
      ]
      const [first, renewing] = [restarting(), (await plug()).udhcpc()]
      const before = await Promise.all([...first, renewing].map(client => client.bound()))
      t.same([...new Set(before.map(({ server }) => server))], ['10.1.0.5'], 'only the old server')
      await Promise.all([old, ...first].map(running => running.stop()))

      await ipam('import', leases, '--leases', '--yes')
      await ipam('dhcp', 'set', '--all', '--take-over')
      t.equal(JSON.parse(await ipam('dhcp', 'list', '-o', 'json')).length, PREFIXES.length)
      const listed = await ipam('dhcp', 'leases', '10.1.0.0/24', '-o', 'json')
      t.match(listed, `dhcp/${Buffer.from('till 7').toString('hex')}`)
      t.match(listed, 'dhcp/ff000000010004225c0a')

      const taken = before.map(({ ip }) => ip)
      const greedy = await (await plug()).udhcpc('-r', taken[0] as string).bound()
      t.notOk(taken.includes(greedy.ip), 'a new client gets none of them, even if it asks')
      renewing.child.kill('SIGUSR1')
      const after = await Promise.all([...restarting().map(one => one.bound()), renewing.bound(2)])
      t.same(
        after.map(({ ip }) => ip),
        taken,
      )
      t.equal(taken[2], '10.1.0.50')
      t.match(after[3], { ip: /^10\.3\.0\./, server: node.address, routers: '10.3.0.1' })
      t.match(after[0], {
        ...{ server: node.address, routers: '10.1.0.1' },
        ...{ domain_name_servers: '192.0.2.53', dhcp_lease_time: '900' },
      })
    },
  )
