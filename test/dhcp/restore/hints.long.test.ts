// What the leases of a backup count for after a restore, case by case.
import type { Test } from 'tap'
import { Harness } from '../../http/harness.js'
import { allocate, renew } from '../../ledger/world.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { ip, LEASE_MS, Site } from './site.js'

const [A, B] = [ip(100), ip(101)]

/** In the backup, `gone` has A and `moved` has B. Since then `gone` has left, and `moved` has taken A. */
async function restored(
  t: Test,
  { isRelayed = false, keepsNeighbours = false, size = 4, ageMs = 60_000 } = {},
) {
  const site = await Site.open({ size, isRelayed, keepsNeighbours })
  t.teardown(() => site.close())
  const [gone, moved, fresh] = [site.addDevice(), site.addDevice(), site.addDevice()]
  await gone.join(A)
  await moved.join(B)
  const backup = site.backUp()
  for (const device of [gone, moved]) await device.release()
  site.gateway.timeMs += ageMs
  await moved.join(A)
  await site.restore(backup)
  return { site, gone, moved, fresh }
}

for (const isRelayed of [false, true])
  t.test(
    `a hint is probed, and yields to a renewal ${isRelayed ? 'behind a relay' : 'on the wire'}`,
    async t => {
      const { gone, moved } = await restored(t, { isRelayed })
      t.equal(await gone.restart(), 'nak')
      t.match(await gone.join(A), /\.10[23]$/)
      t.same([await moved.renew(), moved.address], ['ack', A])
    },
  )

t.test(
  'a lease that was confirmed yields to nobody, and neither does a static address',
  async t => {
    const { site, gone, fresh } = await restored(t)
    t.equal(await gone.renew(), 'ack')
    t.ok(site.apply(renew(3, null)).ok)
    for (const address of [A, B]) {
      fresh.remembered = address
      t.same([await fresh.renew(), site.reason], ['nak', 'taken'], address)
    }
  },
)

t.test("a silent restart takes another's hint only if that has run out", async t => {
  for (const [ageMs, answer] of [
    [60_000, 'nak'],
    [2 * LEASE_MS, 'ack'],
  ] as const) {
    const { moved } = await restored(t, { ageMs })
    moved.switchOff()
    t.equal(await moved.restart(), answer)
  }
})

t.test('without a probe, a client gets its hint, or that of the device which took it', async t => {
  for (const hasRenewed of [false, true]) {
    const { site, gone, moved, fresh } = await restored(t)
    site.canProbe = false
    if (hasRenewed) t.equal(await moved.renew(), 'ack')
    t.same([await fresh.join(B), site.reason], [null, 'unsure'])
    t.equal(await gone.join(), hasRenewed ? B : A)
  }
})

t.test('next free passes over a range that was given up, and a preview refuses it', async t => {
  const { site } = await restored(t)
  site.apply(allocate(1, { count: 98 }))
  site.apply({ type: 'dhcp.off', networkId: 1 })
  site.apply({ type: 'range.delete', id: 1, ifRevision: null })
  const harness = await new Harness(site.gateway).start()
  t.teardown(() => harness.server.close())
  const shown = await harness.call('GET', '/api/v1/networks/net-1/stats')
  const taken = await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1' })
  t.same([shown.json.first_available, taken.json.ip], [ip(104), ip(104)])
  const upload = await fetch(`${harness.url}/api/v1/imports`, {
    method: 'POST',
    body: `IP\n${ip(103)}\n${ip(200)}`,
  })
  const { id } = (await upload.json()) as { id: string }
  t.match((await harness.call('GET', `/api/v1/imports/${id}/rows`)).json, [
    { result: 'refused', reason: /ipam dhcp resume 10.1.0.0\/24/ },
    { result: 'add' },
  ])
})

t.test('while effects are off, why, show and clock name the cure', async t => {
  const { site, fresh } = await restored(t, { size: 2, ageMs: 24 * LEASE_MS })
  t.same([await fresh.join(), site.reason], [null, 'full-without-effects'])
  const harness = await new Harness(site.gateway).start()
  t.teardown(() => harness.server.close())
  for (const line of ['dhcp show net-1', 'clock count'])
    t.match(
      (await ipam(line.split(' '), { IPAM_SERVER: harness.url })).out,
      /no lease expires.*ipam effects on/,
      line,
    )
})

t.test("an old neighbour entry with the client's MAC proves nothing", async t => {
  for (const isUsed of [true, false]) {
    const { gone, moved } = await restored(t, { keepsNeighbours: true, ageMs: LEASE_MS })
    if (!isUsed) moved.switchOff()
    t.match(await gone.join(), isUsed ? /\.10[23]$/ : A)
  }
})
