// `/api/v1/search` finds sites, names the site of each result, and says whether a prefix is free.
import { t } from '../../support/tap.js'
import { type Ask, inDefault, startScoped } from '../access/scoped.js'

type Row = {
  vrf: string
  cidr: string | null
  site?: { name: string }
  prefix: { cidr: string; first_used: string | null }
}

const search = async (ask: Ask, q: string, kinds: string): Promise<Row[]> =>
  (await ask(`GET search?${new URLSearchParams({ q, kinds })}`)).json

t.test('a prefix is free only if nothing uses any part of it', async t => {
  const { admin, anna, make, grant } = await startScoped(t)
  const verdicts = async (q: string, ask = admin) =>
    (await search(ask, q, 'prefix')).map(
      ({ vrf, cidr, prefix }) => `${vrf} ${prefix.cidr} in ${cidr}: ${prefix.first_used ?? 'free'}`,
    )
  await make('networks', { cidr: '2001:db8::/32' })
  await make('allocations', { ip: '10.1.3.9' })
  await make('reservations', { cidr: '10.1.4.0/23', reason: 'Later' })
  await make('ranges', { first: '10.1.6.200', last: '10.1.7.9' })
  await make('networks', { cidr: '10.3.0.0/16', hold_hours: 24 })
  const released = await make('allocations', { ip: '10.3.0.9' })
  await admin(`DELETE allocations/${released.id}`)
  await make('ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.4.0.0/16' })
  await make('ip-pools/links/allocate', { prefix_length: 22 })
  for (const [q, expected] of [
    ['10.1.12.0/24', '10.1.12.0/24 in 10.1.0.0/16: free'],
    ['10.1.12.5/24', '10.1.12.0/24 in 10.1.0.0/16: free'],
    ['10.1.12.0 255.255.255.0', '10.1.12.0/24 in 10.1.0.0/16: free'],
    ['2001:DB8:5::/48', '2001:db8:5::/48 in 2001:db8::/32: free'],
    ['192.0.2.0/24', '192.0.2.0/24 in null: free'],
    ['10.1.0.0/22', '10.1.0.0/22 in 10.1.0.0/16: 10.1.2.0/24'],
    ['10.1.3.0/24', '10.1.3.0/24 in 10.1.0.0/16: 10.1.3.9'],
    ['10.1.5.0/24', '10.1.5.0/24 in 10.1.0.0/16: 10.1.5.0'],
    ['10.1.7.0/24', '10.1.7.0/24 in 10.1.0.0/16: 10.1.7.0'],
    ['10.3.0.0/24', '10.3.0.0/24 in 10.3.0.0/16: 10.3.0.9'],
    ['10.4.1.0/24', '10.4.1.0/24 in 10.4.0.0/16: 10.4.1.0'],
  ] as const)
    t.same(await verdicts(q), [`default ${expected}`], q)
  for (const q of ['10.1.2.0/24', '10.0.0.0/8', '10.1.12.5/32', '10.1.12.0/33', '10.1.12.0/24 x'])
    t.same(await verdicts(q), [], q)

  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.1.0.0/20', vrf: 'lab' })
  t.same(await verdicts('10.1.2.0/24'), ['lab 10.1.2.0/24 in 10.1.0.0/20: free'])

  t.same(await verdicts('10.1.12.0/24', anna), ['default 10.1.12.0/24 in 10.1.0.0/16: free'])
  for (const q of ['10.2.0.0/23', '10.0.0.0/15', '10.9.0.0/24'])
    t.same(await verdicts(q, anna), [], `${q} is not wholly visible to the member`)
  grant(inDefault('10.9.0.0/16'))
  t.same(await verdicts('10.9.0.0/24', anna), ['default 10.9.0.0/24 in null: free'])
})

t.test('sites are found, and results name their site', async t => {
  const { admin, anna, make } = await startScoped(t)
  const sites = async (q: string, kinds: string, ask = admin) =>
    (await search(ask, q, kinds)).map(({ site }) => site?.name)
  await make('networks', { cidr: '10.1.16.0/20', site: 'Berlin Mitte' })
  await make('networks', { cidr: '10.1.17.0/24', description: 'Servers' })
  await make('networks', { cidr: '10.5.0.0/16', site: 'Berlin', status: 'container' })
  await make('allocations', { ip: '10.1.17.5', hostname: 'web-1' })
  await make('allocations', { ip: '10.1.17.6', hostname: 'web-2', tags: ['site=Bonn'] })
  t.same(await sites('BERL', 'site'), ['Berlin', 'Berlin Mitte'])
  t.same(await sites('mitte berlin', 'site'), ['Berlin Mitte'])
  t.same(await sites('berl', 'site', anna), ['Berlin Mitte'], 'a member finds no hidden site')
  t.same(await sites('servers', 'network'), ['Berlin Mitte'])
  t.same(await sites('web', 'address'), ['Berlin Mitte', 'Bonn'])
  for (const [q, for_hosts] of [
    ['10.1.17.0/24', true],
    ['10.1.16.0/20', false],
    ['10.5.0.0/16', false],
  ] as const)
    t.match(await search(admin, q, 'network'), [{ for_hosts }], q)
})
