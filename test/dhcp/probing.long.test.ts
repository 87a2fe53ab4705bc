// Three nodes probe with the real fping and neighbour table, and real clients get the addresses that nobody uses.
import t from 'tap'
import { Client } from './clients.js'
import { needsLab, openLab } from './lab.js'
import { createScope, smallNetwork } from './scopes.js'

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
