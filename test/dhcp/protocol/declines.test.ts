// What a RELEASE or DECLINE ends, and what the client is offered after a DECLINE.
import { t } from '../../support/tap.js'
import { openDesk, US } from '../desk.js'
import { numberOf } from '../messages.js'

const [A, OTHER_NODE] = ['10.1.0.150', '10.1.0.12']

t.test(
  'no declined address or neighbour is offered, and three leases an hour are held',
  async t => {
    const desk = await openDesk(t)
    const [declined, reasons]: [string[], unknown[]] = [[], []]
    for (let round = 0; round < 6; round++) {
      const ip = (await desk.offer(1, { requested: declined.at(-1) ?? A })) as string
      t.ok(
        declined.every(other => Math.abs(numberOf(other) - numberOf(ip)) > 1),
        `${ip} after ${declined}`,
      )
      t.has(await desk.take(ip), { type: 'ack' })
      for (const _ of ['one relay', 'its twin']) {
        await desk.ask({ type: 'decline', requested: ip, server: US })
        reasons.push(desk.reason())
      }
      declined.push(ip)
    }
    const expected = declined.flatMap((_, n) => [
      n < 3 ? 'declined' : 'declined-often',
      'nothing-to-end',
    ])
    t.same(reasons, expected)
    t.not(await desk.offer(1, { requested: '10.1.0.151' }), '10.1.0.151')
  },
)

t.test('a neighbour is offered if nothing else is free, a declined address never', async t => {
  const desk = await openDesk(t)
  desk.setScope({ rangeIds: [desk.addRange(1, '10.1.0.20', '10.1.0.21')] })
  await desk.ask({ type: 'decline', requested: '10.1.0.20' })
  t.equal(await desk.offer(1), '10.1.0.21')
  await desk.ask({ type: 'decline', requested: '10.1.0.21' })
  t.same([await desk.offer(1), desk.reason()], [undefined, 'all-declined'])
})

t.test('a lease that the named node failed to end is not offered again by another', async t => {
  const desk = await openDesk(t)
  await desk.take(A)
  await desk.ask({ type: 'decline', requested: A, server: OTHER_NODE })
  t.match(await desk.offer(1), /^10\.1\.0\.(?!150)/)
  t.has(await desk.take(A, 2), { type: 'nak' }, 'it is held')
})

t.test('a message without a server is for us, and one that may have waited is dropped', async t => {
  for (const message of [
    { type: 'release', ciaddr: A },
    { type: 'decline', ciaddr: A },
    { type: 'decline', requested: A },
  ] as const) {
    const desk = await openDesk(t)
    await desk.take(A)
    desk.submitted()
    await desk.ask(message, true, true)
    t.same([desk.submitted(), desk.reason()], [[], 'late'])
    await desk.ask(message)
    t.same(desk.submitted(), ['dhcp.end'])
  }
})
