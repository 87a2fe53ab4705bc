// Sightings over HTTP: reports, verdicts and their actions, and what a confined caller learns.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { inDefault, listed, startScoped } from './access/scoped.js'

const SEEN = 'networks/net-3/sightings'
const HOUR_MS = 3_600_000
const mac = (n: number) => `02:00:00:00:00:${n}`
const device = (n: number, macEnd = n) => ({
  ip: `10.1.2.${n}`,
  mac_address: mac(macEnd),
  source: 'neighbor',
})

/** In net-3, .10 is silent, .11 has another MAC, .12 lacks one, and .20 and .21 are unknown. */
async function start(t: Test) {
  const world = await startScoped(t)
  await world.make('allocations', { ip: '10.1.2.10', hostname: 'gone' })
  await world.make('allocations', { ip: '10.1.2.11', mac_address: mac(11) })
  await world.make('allocations', { ip: '10.1.2.12' })
  await world.make('sightings', { sightings: [], scanned: ['10.1.2.0/24'] })
  world.gateway.timeMs += 25 * HOUR_MS
  const admin = world.asking(await world.office.token('admin'))
  const anna = world.asking(await world.office.token('anna'))
  const sightings = [device(11, 99), device(12), device(20), device(21)]
  const report = { sightings, scanned: ['10.1.2.0/24'] }
  const receipt = (await admin('POST sightings', report)).json
  const verdicts = async (query = '') => {
    const rows: { ip: string; verdict: string }[] = (await admin(`GET ${SEEN}${query}`)).json
      .sightings
    return rows.map(({ ip, verdict }) => `${ip.slice(7)} ${verdict}`).join(', ')
  }
  return { ...world, admin, anna, report, receipt, verdicts }
}

t.test('a report says what is new, and its repetition writes no sighting', async t => {
  const { admin, report, receipt } = await start(t)
  const other_mac = [{ ip: '10.1.2.11', mac_address: mac(99), expected: mac(11) }]
  const made = [20, 21].map(n => ({ ip: `10.1.2.${n}`, mac_address: mac(n), network_id: 'net-3' }))
  t.strictSame(receipt, { received: 4, written: 4, ignored: 0, new: made, other_mac })
  const again = await admin('POST sightings', report)
  t.strictSame(again.json, { ...receipt, written: 0, new: [] })
  t.strictSame(await listed(admin, 'reservations', 'discovered'), [true, true])
  t.match(await listed(admin, 'audit?limit=1', 'details'), [
    /^Reserved 10.1.2.2. for an unknown device/,
  ])
  t.equal((await admin('GET changes?size=1')).json.data[0].new_values.discovered, true)
})

t.test('5,000 sightings take 20 commands, and a bad one refuses the whole report', async t => {
  const { admin } = await startScoped(t)
  const ipOf = (n: number) => `10.3.${n >> 8}.${n & 255}`
  const sightings = Array.from({ length: 5000 }, (_, n) => ({ ip: ipOf(n), source: 'ping' }))
  for (const [body, status, error] of [
    [{ sightings: [device(20), { ...device(21), ip: '10.1.2' }] }, 400, /sightings\[1\].ip/],
    [{ sightings: [{ ...device(20), mac_address: 'none' }] }, 400, /"none" for sightings/],
    [{ sightings: [device(20)], scanned: ['10.1.2.0'] }, 400, /scanned\[0\]/],
    [{ sightings: [device(20)], vrf: 'lab' }, 404, /lab/],
    [{ sightings: [...sightings, device(20)] }, 400, /5,?000/],
  ] as const)
    t.match(await admin('POST sightings', body), { status, json: { error } }, String(error))
  const before = await admin('GET reservations')
  t.strictSame(before.json, [])
  const reply = await admin('POST sightings', { sightings })
  const [from, to] = [before, reply].map(({ headers }) => Number(headers.get('ipam-revision')))
  t.strictSame([reply.json.written, reply.json.new.length, to], [5000, 5000, Number(from) + 20])
  t.equal((await admin('DELETE networks/net-1/sightings')).status, 204)
  t.strictSame((await admin('GET reservations')).json, [])
})

t.test('verdicts are listed by address, filtered, paged and counted', async t => {
  const { admin, verdicts } = await start(t)
  t.equal(await verdicts(), '10 silent, 11 other_mac, 12 seen, 20 unknown, 21 unknown')
  t.equal(await verdicts('?verdict=other_mac'), '11 other_mac')
  t.equal(await verdicts('?first=10.1.2.11&last=10.1.2.12'), '11 other_mac, 12 seen')
  const { json } = await admin(`GET ${SEEN}?limit=1`)
  const silent = { hostname: 'gone', seen_at: null, silent_since: /^20/, actions: ['release'] }
  t.match(json, { sightings: [silent], next: '10.1.2.10', last_scan_at: /^20/ })
  t.equal(await verdicts('?after=10.1.2.12&limit=1'), '20 unknown')
  t.equal((await admin(`GET ${SEEN}?after=10.1.2.12&limit=2`)).json.next, null)
  t.match((await admin(`GET ${SEEN}?first=10.2.0.1`)).json.error, 'not in 10.1.2.0/24')
  const counts = { cidr: '10.1.2.0/24', silent: 1, other_mac: 1, seen: 1, unknown: 2 }
  t.has((await admin('GET sightings/summary')).json.networks, [counts])
  const ofOther = async () => (await admin('GET sightings/summary?network_id=net-4')).json.networks
  t.strictSame(await ofOther(), [])
  await admin('POST sightings', { sightings: [{ ip: '10.2.0.5', source: 'ping' }] })
  t.has(await ofOther(), [{ last_scan_at: null, unknown: 1 }])
  t.match(await ofOther(), [{ last_partial_scan_at: /^20/ }])
  await admin('POST sightings', { sightings: [], scanned: ['10.2.0.0/15'] })
  t.has(await ofOther(), [{ last_partial_scan_at: null }])
})

t.test('each action is for its verdict, takes If-Match, and is replayed', async t => {
  const { admin, anna, verdicts } = await start(t)
  const rows: { ip: string; revision: number }[] = (await admin(`GET ${SEEN}`)).json.sightings
  for (const [n, action, body, wanted] of [
    [10, 'release', {}, { status: 'released' }],
    [11, 'accept', {}, { mac_address: mac(99) }],
    [12, 'accept', {}, { mac_address: mac(12) }],
    [20, 'adopt', { hostname: 'printer' }, { mac_address: mac(20), hostname: 'printer' }],
    [21, 'ignore', {}, { discovered: false, reserved_by: 'anna', mac_address: mac(21) }],
  ] as const) {
    const ip = `10.1.2.${n}`
    const send = (headers = {}) => anna(`POST ${SEEN}/${ip}/${action}`, body, headers)
    t.equal((await send({ 'if-match': '"1"' })).status, 412, `${action} ${ip}`)
    const revision = rows.find(row => row.ip === ip)?.revision
    const headers = { 'if-match': `"${revision}"`, 'idempotency-key': `key-${n}` }
    const first = await send(headers)
    t.has(first.json, wanted)
    t.strictSame((await send(headers)).json, first.json)
    t.match((await send()).json, { reason: 'verdict-differs', error: `${ip} in 10.1.2.0/24` })
  }
  t.equal(await verdicts(), '11 seen, 12 seen, 20 seen, 21 seen')
  t.strictSame((await admin('GET allocations?conflict=true')).json, [])
})

t.test('a refusal says when and with which MAC the address was seen', async t => {
  const { admin } = await start(t)
  const seen = /seen in use at 20\S+ with MAC 02:00:00:00:00:20/
  const run = { network_id: 'net-3', ip: '10.1.2.19', end_ip: '10.1.2.20' }
  t.match((await admin('POST allocations', run)).json.error, seen)
  t.match((await admin('POST reservations', { cidr: '10.1.2.20' })).json.error, seen)
})

t.test('reporting needs manage, and hidden networks count like missing ones', async t => {
  const { admin, anna, grant } = await start(t)
  await admin('POST sightings', { sightings: [], scanned: ['10.2.0.0/24'] })
  const ips = ['10.1.2.30', '10.1.3.30', '10.2.0.30', '192.168.0.30']
  const report = { sightings: ips.map(ip => ({ ip, source: 'ping' })), scanned: ['10.0.0.0/8'] }
  t.equal((await anna('POST sightings', report)).status, 403)
  t.equal((await anna(`DELETE ${SEEN}`)).status, 403)
  grant(inDefault('10.1.2.0/24'), 'manage')
  const { json } = await anna('POST sightings', report)
  t.has(json, { received: 4, written: 1, ignored: 3, new: [{ ip: '10.1.2.30' }] })
  const scanned = async (ask: typeof anna) =>
    (await ask('GET sightings/summary')).json.networks.map(({ cidr }: { cidr: string }) => cidr)
  t.strictSame(await scanned(anna), ['10.1.2.0/24'])
  t.strictSame(await scanned(admin), ['10.1.2.0/24', '10.2.0.0/24'])
  t.equal((await anna('GET networks/net-4/sightings')).status, 404)
})
