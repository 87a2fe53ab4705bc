// Three nodes probe with the real fping and neighbour table, and real clients get the addresses that nobody uses.
import { t } from '../../support/tap.js'
import { call } from '../../system/http.js'
import { Client } from '../clients.js'
import { needsLab, openLab, SERVING } from '../lab.js'
import { createScope, smallNetwork } from '../scopes.js'

const ip = (octet: number) => `10.1.0.${octet}`

t.setTimeout(300_000)

t.test('addresses that were set by hand are passed over', needsLab('fping', 'busybox'), async t => {
  const lab = await openLab(t)
  const [{ url }] = await lab.startNodes()
  await createScope(url, { ...smallNetwork(1), first: ip(10), last: ip(17) })
  await lab.addHost('a', `${ip(14)}/24`)
  const quiet = await lab.addHost('a', `${ip(15)}/24`)
  await quiet.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all'])

  const given: string[] = []
  // The first is a node's.
  for (const asked of [12, 14, 15]) {
    const client = await Client.plug(lab, 'a')
    given.push((await client.udhcpc('-r', ip(asked)).bound()).ip)
  }
  t.same(given.sort(), [10, 16, 17].map(ip))
})

t.test(
  'a node whose firewall drops its pings says that it cannot probe',
  needsLab('fping', 'busybox', 'nft'),
  async t => {
    const lab = await openLab(t)
    const [{ url, host }] = await lab.startNodes(SERVING, 1)
    const id = await createScope(url, smallNetwork(1))
    const probingAfterClients = async (): Promise<string> => {
      for (let count = 0; count < 2; count++) await (await Client.plug(lab, 'a')).udhcpc().bound()
      return ((await call(url, `/api/v1/networks/${id}/dhcp`)).body as { probing: string }).probing
    }
    const chain = 'add table ip wall; add chain ip wall out { type filter hook output priority 0; }'
    await host.run(['nft', `${chain}; add rule ip wall out icmp type echo-request drop`])
    t.equal(await probingAfterClients(), 'impossible')
    await host.run(['nft', `insert rule ip wall out ip daddr ${ip(0)}/24 accept`])
    t.equal(await probingAfterClients(), 'on', "the router's answer proves that it hears")
  },
)
