// Whatever reaches a real node and gets no answer, the node can say why.

import type { Api } from '../../../src/client/index.js'
import { ipam } from '../../support/command-line.js'
import { cases } from '../../support/depth.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'
import { call } from '../../system/http.js'
import { until } from '../../system/until.js'
import { needsLab, openLab } from '../lab.js'
import { option, packet } from '../messages.js'
import { createScope, smallNetwork } from '../scopes.js'

t.setTimeout(300_000)

const NO_MAC = '00:00:00:00:00:00'
const macIn = (bytes: Buffer) =>
  bytes.length >= 34 && (bytes[1] === 1 || bytes[1] === 6 || bytes[2] === 6)
    ? bytes.toString('hex', 28, 34).replace(/..\B/g, '$&:')
    : NO_MAC

t.test('every silence has a reason', needsLab(), async t => {
  const lab = await openLab(t)
  const environment = { IPAM_DHCP_INTERFACES: 'e0', IPAM_DHCP_RELAYS: '10.1.0.1/32,10.3.0.1/32' }
  const [node] = await lab.startNodes(environment, 1)
  await createScope(node.url, smallNetwork(1), { ping_check: false })
  const [socket, ear] = [
    await lab.router.udpSocket('10.1.0.1', 68),
    await lab.router.udpSocket('255.255.255.255', 68),
  ]
  t.teardown(() => void [socket.close(), ear.close()])
  socket.setBroadcast(true)
  const answered = new Set<string>()
  // An INFORM without `ciaddr` is answered at its source.
  for (const one of [ear, socket]) one.on('message', bytes => answered.add(macIn(bytes)))
  const send = (bytes: Buffer, to = '255.255.255.255') =>
    new Promise(resolve => socket.send(bytes, 67, to, resolve))
  const decisionsOf = (
    mac: string,
    isReady = (rows: readonly Api.DhcpDecision[]) => rows.length > 0,
  ) =>
    until(`${mac} has a decision`, async () => {
      const { body } = await call(node.url, `/api/v1/dhcp/decisions?mac=${mac}`)
      const { decisions } = body as Api.DhcpDecisions
      return isReady(decisions) && decisions
    })

  await t.test('the terminal names the cause', async t => {
    await send(packet({ type: 'discover', client: 1 }).fill(0, 240))
    await send(packet({ type: 'discover', client: 2, raw: [...option(12, 'Cam'), 54, 0] }))
    await decisionsOf('02:00:00:00:00:02')
    const why = async (who: string) =>
      (await ipam(['dhcp', 'why', who, '--failures'], { IPAM_SERVER: node.url })).out
    t.match(await why('02:00:00:00:00:01'), /10.1.0.0\/24 {2}BOOTP -> no answer\n.*it is BOOTP/)
    t.match(await why('cam'), /:02 cam .*DISCOVER -> no answer\n.*option 54 .* length of 0/)
  })

  await t.test('an answer that the system does not send is no answer', async t => {
    await createScope(node.url, smallNetwork(3), { ping_check: false })
    await node.host.ip('route add unreachable 10.3.0.1/32')
    await send(packet({ type: 'discover', client: 3, giaddr: '10.3.0.1' }), node.address)
    const rows = await decisionsOf('02:00:00:00:00:03', ([row]) => row?.reason === 'send-failed')
    t.match(rows, [{ answer: null, sentence: /EHOSTUNREACH for 10.3.0.1/ }])
    t.equal(rows.length, 1)
  })

  await t.test('a mutated packet is answered, or has a decision that says why not', async t => {
    const random = seededRandom(7)
    const below = (count: number) => Math.floor(random() * count)
    const pick = <T>(choices: readonly T[]) => choices[below(choices.length)] as T
    const seen = new Set<string>()
    for (let client = 100; client < 100 + cases(3000); client++) {
      const ip = `10.1.0.${95 + below(20)}`
      const whole = packet({
        type: pick(['discover', 'request', 'decline', 'release', 'inform']),
        client,
        ...pick([
          {},
          { ciaddr: ip },
          { requested: ip },
          { giaddr: pick(['10.1.0.1', '10.2.0.1']) },
        ]),
        raw: pick(
          [12, 50, 52, 54, 57, 61, 81, 82].map(code =>
            option(
              code,
              Array.from({ length: below(6) }, () => below(256)),
            ),
          ),
        ),
      })
      for (let count = below(3); count > 0; count--)
        whole[pick([below(3), 236 + below(whole.length - 236)])] = below(256)
      const long = Buffer.concat([whole, Buffer.alloc(1300)])
      const bytes = random() < 0.9 ? whole : pick([whole.subarray(0, below(whole.length)), long])
      await send(bytes, random() < 0.9 ? undefined : node.address)
      const mac = macIn(bytes)
      const [{ answer, reason, sentence, hostname, relay }] = (await decisionsOf(mac)) as [
        Api.DhcpDecision,
      ]
      seen.add(reason)
      if (reason === 'failed' || !/^[ -~]+\.$/.test(sentence) || /[^\w?-]/.test(hostname ?? ''))
        t.fail(`${reason}, ${hostname}, ${sentence} for ${bytes.toString('hex')}`)
      if (answer !== null && relay === null && bytes.readUInt32BE(12) === 0)
        await until(`the ${answer} for ${mac} is heard`, async () => answered.has(mac))
    }
    const kinds = [
      'too-short',
      'too-long',
      'not-a-request',
      'other-hardware',
      'bootp',
      'bad-option',
    ]
    for (const reason of [...kinds, 'unknown-message', 'unknown-relay', 'wrong-source', 'free'])
      t.ok(seen.has(reason), reason)
  })
})
