// A real node, in a network namespace, whose addresses of `dns.listen` appear after its start.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { needsLab, openLab } from '../dhcp/lab.js'
import { t } from '../support/tap.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { create, createCorpZone } from './nodes.js'

type Attention = { readonly code: string; readonly message: string }

const FIXED = '10.1.0.11'
const FLOATING = '10.1.0.53'
const ELSEWHERE = '10.1.0.54'
/** Nearer to the floating address than to the fixed one. */
const SECONDARY = '10.1.0.52'

t.test('a node waits for its DNS addresses, and serves all else', needsLab('dig'), async t => {
  const lab = await openLab(t)
  const listen = `${FLOATING}:53,${FIXED}:53,${ELSEWHERE}:5300`
  const [{ host, url, daemon }] = await lab.startNodes({ IPAM_DNS_LISTEN: listen }, 1)
  const waiting = async (): Promise<string[]> => {
    const { body } = await call(url, '/api/v1/cluster/status')
    const { attention } = body as { attention: Attention[] }
    return attention.filter(({ code }) => code === 'dns-address').map(({ message }) => message)
  }
  const soaAt = (address: string, protocol = '+notcp'): Promise<string> =>
    host.run(`dig +short +time=20 ${protocol} @${address} corp.example SOA`)
  const logged = (text: string): number =>
    readFileSync(daemon.options.logFile, 'utf8').split(text).length - 1

  await createCorpZone(url)
  t.match(await soaAt(FIXED), /corp\.example/)
  t.match(await waiting(), [/10\.1\.0\.53:53.*ip_nonlocal_bind/, /10\.1\.0\.54:5300/])

  await host.ip(`addr add ${FLOATING}/32 dev e0`)
  await until('one address is left', async () => (await waiting()).length === 1)
  for (const protocol of ['+notcp', '+tcp'])
    t.match(await soaAt(FLOATING, protocol), /corp\.example/, protocol)

  const rival = await host.udpSocket('0.0.0.0', 5300)
  await host.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_nonlocal_bind'])
  await until('the port is found in use', async () =>
    /EADDRINUSE/.test(`${await waiting()}`),
  ).finally(() => rival.close())
  await until('the setting ends the notice', async () => (await waiting()).length === 0)
  t.equal(logged('this machine has no such address'), 2, 'once for each address')

  await host.ip(`addr del ${FLOATING}/32 dev e0`)
  const secondary = await (await lab.addHost('a', `${SECONDARY}/24`)).udpSocket(SECONDARY, 53)
  t.teardown(() => void secondary.close())
  const notified = once(secondary, 'message', { signal: AbortSignal.timeout(60_000) })
  await create(url, 'zones', { name: 'lab.example', secondaries: [SECONDARY] })
  t.equal((await notified)[1].address, FIXED, 'NOTIFY leaves from an address that the machine has')
})
