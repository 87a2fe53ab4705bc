// After a real scan, no way of filling a network gives out an address that was seen, except to the device that has it.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { needsLab, openLab } from './lab.js'
import { type Message, packet, readReply } from './messages.js'
import { createScope } from './scopes.js'

const plan = { cidr: '10.3.0.0/27', gateway: '10.3.0.1', first: '10.3.0.20', last: '10.3.0.27' }
const ip = (octet: number) => `10.3.0.${octet}`
const MAC = '02:00:00:00:aa:01'

t.setTimeout(300_000)

t.test('a scanned network is filled', needsLab('fping'), async t => {
  const lab = await openLab(t)
  const [{ url, daemon, address, host }] = await lab.startNodes(undefined, 1)
  const id = await createScope(url, plan, { ping_check: false })
  // Of each pair, one lies in the DHCP range.
  const loud = await lab.addHost('far', `${ip(3)}/24`)
  await loud.ip(`addr add ${ip(21)}/24 dev e0`)
  const quiet = await lab.addHost('far', `${ip(12)}/24`)
  await quiet.ip(`link set e0 address ${MAC}`, `addr add ${ip(24)}/24 dev e0`)
  await quiet.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all'])
  // The node listens on its own loopback only, so it gets a leg on that wire to scan from.
  await lab.plug(host, 'far', 2, `${ip(200)}/24`)
  t.comment(await host.run([process.execPath, ipamProgram(), '--server', url, 'scan', plan.cidr]))
  await host.ip('link del e2')

  const fill = async (path: string, body: object, count = 99) => {
    const given: string[] = []
    while (given.length < count) {
      const answer = await call(url, path, { method: 'POST', body })
      if (answer.status === 409) break
      t.equal(answer.status, 201, JSON.stringify(answer.body))
      const { ip, address } = answer.body as { ip?: string; address: string }
      given.push(ip ?? address.replace('/27', ''))
    }
    return given
  }
  const ours = (count?: number) => fill('/api/v1/allocations', { network_id: id }, count)
  t.same(await ours(4), [2, 4, 5, 6].map(ip))
  const netbox = await fill(`/api/ipam/prefixes/${id.replace(/\D+/, '')}/available-ips/`, {})
  t.same(netbox, [7, 8, 9, 10, 11, 13, 14, 15, 16, 17, 18, 19, 28, 29, 30].map(ip))
  t.same(await ours(), [])

  const relay = await lab.router.udpSocket(plan.gateway, 67)
  t.teardown(() => relay.close())
  const ask = async (message: Message) => {
    relay.send(packet({ ...message, giaddr: plan.gateway }), 67, address)
    return readReply((await once(relay, 'message'))[0]).yiaddr as string
  }
  const lease = async (client: number, wish?: string) => {
    const requested = await ask({ type: 'discover', client, ...(wish && { requested: wish }) })
    return ask({ type: 'request', client, requested, server: address })
  }
  const leased = []
  for (let client = 1; client <= 6; client++)
    leased.push(await lease(client, ip(client % 2 ? 21 : 24)))
  t.same(leased.sort(), [20, 22, 23, 25, 26, 27].map(ip))
  const insisting = { type: 'request', client: 7, requested: ip(24), server: address } as const
  t.not(await ask(insisting), ip(24))
  t.equal(await lease(0xaa01), ip(24), 'the device that was seen there gets it')

  await daemon.end('SIGTERM')
  const check = [ipamProgram(), 'check', '--data-dir', join(lab.directory, 'node-1')]
  t.doesNotThrow(() => execFileSync(process.execPath, check))
})
