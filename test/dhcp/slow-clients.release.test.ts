// What takes real clients minutes: rebinding by their own timers, and booting an emulated machine.
// DHCP_SLOW=1 node --import tsx test/dhcp/slow-clients.release.test.ts
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { Client } from './clients.js'
import { needsLab, openLab } from './lab.js'
import { createScope, smallNetwork } from './scopes.js'

function onRequest(...programs: readonly string[]): { skip: string | false } {
  return process.env.DHCP_SLOW ? needsLab(...programs) : { skip: 'DHCP_SLOW is not set' }
}

t.setTimeout(600_000)

t.test(
  'clients whose node dies rebind',
  onRequest('dhclient', 'busybox', 'dhcpcd', 'nft'),
  async t => {
    const lab = await openLab(t)
    const nodes = await lab.startNodes()
    const [first, ...others] = nodes
    await createScope(first.url, smallNetwork(1), { lease_time: 120 })
    // The others cannot reach clients for now, so that all choose the first node.
    const silence = 'add table t; add chain t c { type filter hook output priority 0; }'
    for (const { host } of others)
      await host.run(['nft', `${silence}; add rule t c udp dport 68 drop`])
    const clients = [
      (await Client.plug(lab, 'a')).dhclient(),
      (await Client.plug(lab, 'a')).udhcpc(),
      (await Client.plug(lab, 'a')).dhcpcd(['duid']),
    ]
    const before = await Promise.all(clients.map(client => client.bound()))
    await first.daemon.end('SIGKILL')
    for (const { host } of others) await host.run('nft delete table t')

    for (const [position, client] of clients.entries()) {
      const { ip, server, reason } = await client.bound(2)
      t.has(before[position], { ip, server: first.address })
      t.not(server, first.address)
      t.not(reason, 'BOUND', 'the lease never ran out')
      t.notMatch(client.output(), /lease lost/)
    }
  },
)

t.test('iPXE is told what to boot', onRequest('qemu-system-x86_64'), async t => {
  const lab = await openLab(t)
  const [{ url }] = await lab.startNodes()
  const boot = { server: '10.1.0.1', ipxe: 'menu.ipxe', bios: 'undionly.kpxe' }
  await createScope(url, smallNetwork(1), { boot })
  await lab.bridges.ip('tuntap add tap0 mode tap', 'link set tap0 up master wire-a')
  const network = '-netdev tap,id=n,ifname=tap0,script=no,downscript=no -device e1000,netdev=n'
  const machine = lab.bridges.start(`qemu-system-x86_64 -nographic -boot n ${network}`)
  await until('it has a file name', () => /Filename: \S+\s/.test(machine.output()))
  t.match(machine.output(), /net0: 10\.1\.0\.1\d\d\/255\.255\.255\.0 gw 10\.1\.0\.1/)
  t.match(machine.output(), /Next server: 10\.1\.0\.1\s+Filename: menu\.ipxe/)
})
