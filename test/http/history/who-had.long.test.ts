// "Who had this address then?": `at` on an address's history.
import type { Test } from 'tap'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const MINUTE_MS = 60_000

async function start(t: Test) {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const office = await startOffice(t, {}, new Harness(gateway))
  const { token } = await office.createPermanentToken(await office.token('admin'))
  const now = () => new Date(gateway.timeMs).toISOString().replace(/\.\d+/, '')
  /** Sends a request a minute after the last one. @returns its time */
  const send = async (path: string, body: object | undefined = {}, method = 'POST') => {
    gateway.timeMs += MINUTE_MS
    const { status, text } = await office.callWithToken(token, method, `/api/v1${path}`, body)
    if (status >= 300) throw new Error(`${path}: ${text}`)
    return now()
  }
  const ask = (ip: string, at: string, vrf = 'default') =>
    office.callWithToken(token, 'GET', `/api/v1/addresses/${ip}/history?vrf=${vrf}&at=${at}`)
  const who = async (ip: string, at: string, vrf?: string) => (await ask(ip, at, vrf)).json
  await send('/vrfs', { name: 'lab' })
  const created = await send('/networks', { cidr: '10.8.0.0/24', hold_hours: 1 })
  return { gateway, send, ask, who, now, created }
}

t.test('each holder is shown with the details it had then, since and until', async t => {
  const { gateway, send, who, now, created } = await start(t)
  const ip = '10.8.0.9'
  const given = await send('/allocations', { network_id: 'net-1', ip, hostname: 'db' })
  const renamed = await send('/allocations/alloc-1', { hostname: 'web' }, 'PATCH')
  const released = await send('/allocations/alloc-1/release')
  gateway.timeMs += 60 * MINUTE_MS
  gateway.apply({ type: 'expire', rowsMax: 100 })
  const freed = now()
  const reserved = await send('/reservations', { cidr: ip, reason: 'printer' })
  t.match(await who(ip, created), { state: 'nobody', holder: null, since: null, until: given })
  t.match(await who(ip, given), {
    state: 'allocation',
    holder: { resource: 'alloc-1', hostname: 'db' },
    since: given,
    until: released,
    changes: { length: 1 },
  })
  t.match(await who(ip, renamed), { holder: { hostname: 'web' }, since: given })
  t.match(await who(ip, released), { state: 'hold', holder: { hostname: 'web' }, until: freed })
  t.match(await who(ip, freed), { state: 'nobody', since: freed, until: reserved })
  t.match(await who(ip, 'now'), {
    state: 'reservation',
    holder: { owner: 'admin', description: 'printer' },
    since: reserved,
    until: null,
  })
})

t.test('an address inside a run or block has its holder; the most specific one wins', async t => {
  const { send, who } = await start(t)
  await send('/allocations', { network_id: 'net-1', ip: '10.8.0.10', end_ip: '10.8.0.19' })
  t.match(await who('10.8.0.15', 'now'), { holder: { addresses: '10.8.0.10-10.8.0.19' } })
  await send('/networks', { cidr: '2001:db8::/48' })
  const block = await send('/allocations', { network_id: 'net-2', prefix_length: 64 })
  const cidr = '2001:db8:0:1::/64'
  await send('/networks', { cidr })
  const host = await send('/allocations', { network_id: 'net-3', ip: '2001:db8:0:1::5' })
  t.match(await who('2001:DB8:0:1::5', block), { holder: { addresses: cidr }, until: host })
  t.match(await who('2001:db8:0:1::5', host), { holder: { resource: 'alloc-3' } })
})

t.test('a split changes no holder, and a move changes only the VRF', async t => {
  const { send, who } = await start(t)
  const [gateway, host, kept] = ['10.8.0.254', '10.8.0.200', '10.8.0.201']
  const since = {
    [gateway]: await send('/networks/net-1', { gateway }, 'PATCH'),
    [host]: await send('/allocations', { network_id: 'net-1', ip: host }),
    [kept]: await send('/reservations', { cidr: kept }),
  }
  const split = await send('/networks/net-1/split', { prefix_length: 25 })
  const merged = await send('/networks/net-1/merge', { with: ['net-2'] })
  const moved = await send('/networks/net-1/move', { vrf: 'lab' })
  for (const ip of [gateway, host, kept]) {
    const then = { holder: { vrf: 'default' }, since: since[ip] }
    t.match(await who(ip, split), { ...then, until: moved }, ip)
    t.match(await who(ip, moved), { state: 'nobody', since: moved }, ip)
    t.match(await who(ip, merged, 'lab'), { holder: then.holder, until: null }, ip)
    t.match(await who(ip, moved, 'lab'), { holder: { vrf: 'lab' } }, ip)
  }
})

t.test('before the history starts nobody can know; what is older is still found', async t => {
  const { gateway, send, who, now } = await start(t)
  t.match(await who('10.8.0.9', '2001-01-01'), { state: 'unknown', holder: null })
  await send('/networks/net-1', { gateway: '10.8.0.1' }, 'PATCH')
  const given = await send('/allocations', { network_id: 'net-1', ip: '10.8.0.9', hostname: 'db' })
  await send('/allocations', { network_id: 'net-1', ip: '10.8.0.10' })
  gateway.timeMs += MINUTE_MS
  const limits = { changesMax: null, idempotencyMax: null, rowsMax: 1000 }
  gateway.apply({
    type: 'prune',
    changesBeforeMs: gateway.timeMs,
    idempotencyBeforeMs: 0,
    ...limits,
  })
  const pruned = now()
  const released = await send('/allocations/alloc-1/release')
  t.match(await who('10.8.0.9', given), { state: 'unknown', history_starts_at: pruned })
  t.match(await who('10.8.0.9', pruned), {
    holder: { hostname: 'db' },
    since: given,
    until: released,
  })
  t.match(await who('10.8.0.10', pruned), { state: 'allocation', until: null })
  t.match(await who('10.8.0.1', pruned), { state: 'gateway', since: null })
  t.match(await who('10.8.0.11', pruned), { state: 'nobody' })
})

t.test('a time that is none, or has not come, is refused', async t => {
  const { ask } = await start(t)
  for (const at of ['yesterday', '2024-02-30', '2024-01-01T10:00:00', '9000-01-01'])
    t.equal((await ask('10.8.0.9', at)).status, 400, at)
})
