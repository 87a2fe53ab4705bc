// A static address is answered with its own settings, under each of its MACs.
import type { Test } from 'tap'
import { type HostSettings, NO_BOOT } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'
import { openDesk, US } from '../desk.js'

const [WIRED, WIRELESS] = ['02:00:00:00:00:01', '02:00:00:00:00:02']
const MONTH = 30 * 86_400
const OWN: HostSettings = {
  leaseSeconds: MONTH,
  dnsServers: [],
  boot: { ...NO_BOOT, file: 'till.0' },
  router: '10.1.0.2',
}

async function start(t: Test, ip: string, ttlMs: number | null = null) {
  const desk = await openDesk(t, { dnsServers: ['10.1.0.53'], domain: 'a.example' })
  desk.allocate(ip, { mac: WIRED, otherMacs: [WIRELESS], dhcpSettings: JSON.stringify(OWN) }, ttlMs)
  const { reads } = desk.gateway.store
  const id = reads.macPage(WIRED, null, 1)[0]?.id as number
  const promises = () =>
    [reads.allocation(id) ?? []]
      .flat()
      .flatMap(claim => reads.plan.promisesOf(claim, desk.gateway.timeMs))
  const release = (force = false) =>
    desk.apply({ type: 'allocation.release', id, ifRevision: null, ...(force && { force }) })
  return { ...desk, promises, release }
}

t.test('every answer to either MAC has its settings, and the promise covers them', async t => {
  const ip = '10.1.0.20'
  const { ask, take, promises, gateway } = await start(t, ip)
  for (const client of [1, 2]) {
    const replies = {
      offer: await ask({ type: 'discover', client }),
      ack: await take(ip, client),
      renewal: await ask({ type: 'request', ciaddr: ip, client }),
      inform: await ask({ type: 'inform', ciaddr: ip, client }),
    }
    for (const [step, reply] of Object.entries(replies)) {
      const lease = step === 'inform' ? { seconds: null } : { yiaddr: ip, seconds: MONTH }
      t.has(reply, { ...lease, file: 'till.0', hex: { 3: '0a010002' } }, `${step} to ${client}`)
      t.same(
        [6, 15].map(code => reply?.order.includes(code)),
        [false, true],
      )
    }
  }
  t.same(
    promises().map(({ untilMs }) => untilMs > gateway.timeMs + MONTH * 1000),
    [true, true],
  )
  const plain = { file: '', hex: { 3: '0a010001', 6: '0a010035' } }
  t.has(
    await ask({ type: 'discover', client: 3 }),
    { ...plain, seconds: 3600 },
    'no other gets them',
  )
  t.has(await ask({ type: 'inform', ciaddr: ip, client: 3 }), plain, 'not even at that address')
})

t.test('its own lease time ends with the allocation', async t => {
  const { take } = await start(t, '10.1.0.20', 10_210_000)
  t.has(await take('10.1.0.20', 2), { seconds: 10_000 })
})

t.test('one MAC gives up only its own promise', async t => {
  const ip = '10.1.0.20'
  const { ask, take, promises } = await start(t, ip)
  for (const ending of [
    { type: 'release', ciaddr: ip },
    { type: 'decline', requested: ip },
  ] as const) {
    for (const client of [1, 2]) await take(ip, client)
    await ask({ ...ending, server: US, client: 2 })
    t.same(
      promises().map(({ mac }) => mac),
      [WIRED],
      ending.type,
    )
  }
})

t.test(
  'a held address goes back to the device under its other MAC, without the settings',
  async t => {
    const ip = '10.1.0.120'
    const { take, offer, release } = await start(t, ip)
    await take(ip, 1)
    release()
    t.has(await take(ip, 3), { type: 'nak' })
    t.equal(await offer(2, { requested: ip }), ip)
    t.has(await take(ip, 2), { type: 'ack', seconds: 3600, file: '' })
  },
)

t.test('after a release by force, a further MAC is refused for its own lease time', async t => {
  const ip = '10.1.0.20'
  const { ask, take, release, reason, gateway } = await start(t, ip)
  await take(ip, 2)
  release(true)
  gateway.timeMs += (MONTH / 2) * 1000
  t.has(await ask({ type: 'request', ciaddr: ip, client: 2 }), { type: 'nak' })
  t.equal(reason(), 'static-ended')
})

t.test("no new client gets the address of a host's own router or server", async t => {
  const { ask, take, allocate, apply, gateway } = await openDesk(t)
  const [router, server, leased] = ['10.1.0.105', '10.1.0.106', '10.1.0.107']
  await take(leased, 3)
  const dhcpSettings = JSON.stringify({ router, dnsServers: [server, leased] })
  allocate('10.1.0.20', { mac: WIRED, dhcpSettings })
  for (const requested of [router, server]) {
    t.not((await ask({ type: 'discover', requested, client: 4 }))?.yiaddr ?? requested, requested)
    t.has(await ask({ type: 'request', requested, server: US, client: 4 }), { type: 'nak' })
  }
  t.has(await ask({ type: 'request', ciaddr: leased, client: 3 }), { type: 'ack' }, 'its holder')
  const id = gateway.store.reads.macPage(WIRED, null, 1)[0]?.id as number
  apply({ type: 'allocation.release', id, ifRevision: null })
  t.has(await take(router, 5), { type: 'ack', yiaddr: router }, 'once the host is gone')
})
