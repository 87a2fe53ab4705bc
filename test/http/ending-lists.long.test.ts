// The lists behind a dashboard: leases and reservations that expire next, conflicts, and changes since a given time.
import { t } from '../support/tap.js'
import { harnessStarter } from './harness.js'

const start = harnessStarter()
const PATH = '/api/v1/allocations'

/** The URL of the next page, from the Link header. */
function nextPageUrl(headers: Headers): string {
  return /<([^>]+)>/.exec(headers.get('link') ?? '')?.[1] ?? ''
}

t.test('leases are listed by expiry, a page at a time', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  for (const ttl_hours of [5, null, 1, 3, 3, 48])
    await harness.call('POST', PATH, { network_id: 'net-1', ttl_hours })
  const idsOf = (rows: { id: string }[]) => rows.map(({ id }) => id)
  const first = await harness.call('GET', `${PATH}?sort=expires_at&limit=2`)
  t.strictSame(idsOf(first.json), ['alloc-3', 'alloc-4'])
  const second = await harness.call('GET', nextPageUrl(first.headers))
  t.strictSame(idsOf(second.json), ['alloc-5', 'alloc-1'])
  const last = await harness.call('GET', nextPageUrl(second.headers))
  t.strictSame(idsOf(last.json), ['alloc-6'])
  t.equal(last.headers.get('link'), null)
  const before = new Date(harness.gateway.timeMs + 3 * 3_600_000).toISOString()
  const soon = await harness.call('GET', `${PATH}?sort=expires_at&expires_before=${before}&limit=9`)
  t.strictSame(idsOf(soon.json), ['alloc-3'], 'expires_before is exclusive')
  for (const wrong of ['sort=id', 'sort=expires_at&network_id=net-1'])
    t.equal((await harness.call('GET', `${PATH}?${wrong}`)).status, 400, wrong)
})

t.test('reservations are listed, also by expiry', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  const expiries = [null, '2031-01-01T00:00:00Z', '2030-01-01T00:00:00Z']
  const steps = expiries.map((until, at) => ({
    reserve: { network_id: 'net-1', ip: `10.0.0.${at + 1}`, until },
  }))
  t.equal((await harness.call('POST', `${PATH}/bulk`, { steps })).status, 201)
  const ipsOf = async (query: string) =>
    (await harness.call('GET', `/api/v1/reservations?${query}`)).json.map(
      ({ ip }: { ip: string }) => ip,
    )
  t.strictSame(await ipsOf(''), ['10.0.0.1', '10.0.0.2', '10.0.0.3'])
  t.strictSame(await ipsOf('sort=expires_at'), ['10.0.0.3', '10.0.0.2'])
  t.strictSame(await ipsOf('sort=expires_at&expires_before=2030-06-30'), ['10.0.0.3'])
  await harness.call('POST', `${PATH}/bulk`, { steps: [{ unreserve: { ip: '10.0.0.1' } }] })
  t.strictSame(await ipsOf('limit=1'), ['10.0.0.2'], 'active ones only')
})

t.test('conflicts are listed, and so are audit entries since a given time', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  const mac = (digit: number) => ({ mac_address: `02:00:00:00:00:0${digit}` })
  for (const digit of [1, 2])
    await harness.call('POST', PATH, { network_id: 'net-1', ...mac(digit) })
  harness.gateway.timeMs += 60_000
  // Giving an allocation a different MAC address marks it as a conflict.
  await harness.call('PATCH', `${PATH}/alloc-2`, mac(3))
  t.match((await harness.call('GET', `${PATH}?conflict=true`)).json, [{ id: 'alloc-2' }])
  t.equal((await harness.call('GET', `${PATH}?conflict=true&sort=expires_at`)).status, 400)
  const since = new Date(harness.gateway.timeMs).toISOString()
  t.match((await harness.call('GET', `/api/v1/audit?since=${since}`)).json, [
    { action: 'ip_updated' },
  ])
  t.equal((await harness.call('GET', '/api/v1/audit?since=yesterday')).status, 400)
})
