// Follows docs/use/moving.md with real servers and clients.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import t from 'tap'
import { Client } from '../dhcp/clients.js'
import { needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { ipamProgram } from '../support/processes.js'

const FIXED_MAC = '02:00:00:00:00:50'
const DHCPD_CONF = `authoritative; ping-check false; default-lease-time 900;
option domain-name-servers 192.0.2.53;
subnet 10.1.0.0 netmask 255.255.255.0 { option routers 10.1.0.1; range 10.1.0.100 10.1.0.199; }
host printer { hardware ethernet ${FIXED_MAC}; fixed-address 10.1.0.50; }
`
const keaConfig = (leases: string) =>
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
      subnet4: [
        {
          ...{ id: 1, subnet: '10.1.0.0/24', pools: [{ pool: '10.1.0.100 - 10.1.0.199' }] },
          'option-data': [{ name: 'routers', data: '10.1.0.1' }],
          reservations: [{ 'hw-address': FIXED_MAC, 'ip-address': '10.1.0.50' }],
        },
      ],
    },
  })

for (const program of ['dhcpd', 'kea-dhcp4'])
  t.test(
    `the clients of ${program} keep their addresses`,
    needsLab(program, 'dhclient', 'dhcpcd', 'busybox'),
    async t => {
      const lab = await openLab(t)
      const [conf, leases] = [join(lab.directory, 'old.conf'), join(lab.directory, 'old.leases')]
      writeFileSync(conf, program === 'dhcpd' ? DHCPD_CONF : keaConfig(leases))
      if (program === 'dhcpd') writeFileSync(leases, '')
      const folders = `KEA_PIDFILE_DIR=${lab.directory} KEA_LOCKFILE_DIR=${lab.directory} KEA_DHCP_DATA_DIR=${lab.directory}`
      const old = (await lab.addHost('a', '10.1.0.5/24')).start(
        program === 'dhcpd'
          ? `dhcpd -4 -d --no-pid -cf ${conf} -lf ${leases} e0`
          : `env ${folders} kea-dhcp4 -c ${conf}`,
      )
      const [node] = await lab.startNodes(SERVING, 1)
      const ipam = async (...args: string[]) => {
        const env = { IPAM_SERVER: node.url, HOME: lab.directory }
        return (await promisify(execFile)(process.execPath, [ipamProgram(), ...args], { env }))
          .stdout
      }
      await ipam('import', conf, '--yes')

      const plug = (mac?: string) => Client.plug(lab, 'a', mac)
      const [named, forgetful, fixed] = [await plug(), await plug(), await plug(FIXED_MAC)]
      const restarting = () => [
        named.dhclient('send dhcp-client-identifier "till 7";'),
        forgetful.dhcpcd(['clientid ff:00:00:00:01:00:04:22:5c:0a']),
        fixed.udhcpc(),
      ]
      const [first, renewing] = [restarting(), (await plug()).udhcpc()]
      const before = await Promise.all([...first, renewing].map(client => client.bound()))
      t.same([...new Set(before.map(({ server }) => server))], ['10.1.0.5'], 'only the old server')
      await Promise.all([old, ...first].map(running => running.stop()))

      await ipam('import', leases, '--leases', '--yes')
      await ipam('dhcp', 'set', '10.1.0.0/24', '--take-over')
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
      t.match(after[0], {
        ...{ server: node.address, routers: '10.1.0.1' },
        ...{ domain_name_servers: '192.0.2.53', dhcp_lease_time: '900' },
      })
    },
  )
