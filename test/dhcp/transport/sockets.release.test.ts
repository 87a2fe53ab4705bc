// What a node says when it cannot serve DHCP, and that it gives its port back. In network namespaces.
import { join } from 'node:path'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { needsLab, openLab } from '../lab.js'

t.test('a node that cannot serve DHCP ends, and says why', needsLab(), async t => {
  const lab = await openLab(t)
  const [{ host, daemon }] = await lab.startNodes({ IPAM_DHCP_INTERFACES: 'e0' }, 1)
  await host.ip('addr add 10.1.0.99/24 dev e1 label e1:twin')
  const refusal = async (interfaces: string, expected: string, wrapper: string[] = []) => {
    const serve = [ipamProgram(), 'serve', '--data-dir', join(lab.directory, 'second')]
    const node = host.start([
      ...wrapper,
      'env',
      `IPAM_DHCP_INTERFACES=${interfaces}`,
      process.execPath,
      ...serve,
    ])
    t.not(await node.exited, 0)
    t.match(node.output(), `(dhcp.interfaces): ${expected}`)
  }
  await refusal('e0,e1:twin', 'it is in the same network as e0')
  await refusal('e1,e0', 'another DHCP server, relay or node uses port 67')
  const unprivileged = ['setpriv', '--bounding-set', '-net_bind_service', '--inh-caps', '-all']
  await refusal('e1', 'port 67 needs the capability CAP_NET_BIND_SERVICE', unprivileged)

  t.match(await host.run('cat /proc/self/net/udp'), ':0043 ')
  t.equal(await daemon.end('SIGTERM'), 0)
  t.notMatch(await host.run('cat /proc/self/net/udp'), ':0043 ')
})
