// Finds allocations by their exact host name and MAC address.
import { t } from '../../support/tap.js'
import { type Ask, listed, startScoped } from '../access/scoped.js'

const MAC = 'aa:bb:cc:00:00:01'

/** The addresses of each page. */
async function pagesOf(ask: Ask, query: string): Promise<string[][]> {
  const pages: string[][] = []
  for (let path: string | undefined = `allocations?${query}`; path !== undefined;) {
    const { json, headers } = await ask(`GET ${path}`)
    pages.push(json.map((row: { ip: string }) => row.ip))
    path = /<(.+)>/.exec(String(headers.get('link')))?.[1]
  }
  return pages
}

t.test('a name or MAC matches as a whole, beside the other filters', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('vrfs', { name: 'blue' })
  await make('networks', { cidr: '10.9.0.0/24', vrf: 'blue' })
  const host = { hostname: 'Sw-2', mac_address: MAC }
  const [hidden, seen, blue] = ['10.2.0.9', '10.1.2.9', '10.9.0.9']
  await make('allocations', { ip: hidden, ...host, ttl_hours: 9 })
  await make('allocations', { ip: seen, ...host, ttl_hours: 2 })
  await make('allocations', { ip: blue, vrf: 'blue', ...host })
  await make('allocations', { ip: '10.1.2.20', hostname: 'sw-20', description: `sw-2 ${MAC}` })
  await make('allocations/bulk', {
    steps: [{ reserve: { network_id: 'net-3', ip: '10.1.2.30', ...host } }],
  })
  const gone = await make('allocations', { ip: '10.1.2.40', ...host })
  await make(`allocations/${gone.id}/release`, {})
  const macs = [MAC, 'AA-BB-CC-00-00-01', 'aabb.cc00.0001', 'AABBCC000001']
  for (const by of ['hostname=sW-2', ...macs.map(mac => `mac_address=${mac}`)]) {
    for (const [more, pages] of [
      ['', [[hidden, seen, blue]]],
      ['&limit=2', [[hidden, seen], [blue]]],
      ['&network_id=net-3', [[seen]]],
      ['&network_id=net-999', [[]]],
      ['&vrf=blue', [[blue]]],
      [`&ip=${seen}`, [[seen]]],
      ['&conflict=true', [[]]],
      ['&sort=expires_at&limit=1', [[seen], [hidden]]],
      ['&expires_before=2001-01-01', [[]]],
    ] as const)
      t.same(await pagesOf(admin, by + more), pages, by + more)
    t.same(await pagesOf(anna, `${by}&limit=1`), [[seen]], 'a member sees only her own')
    t.equal((await anna(`GET allocations?${by}&vrf=blue`)).status, 404)
  }
  t.same(await pagesOf(admin, `hostname=sw-20&mac_address=${MAC}`), [[]])
  for (const query of ['mac_address=aa:bb', 'hostname=a&all=true'])
    t.equal((await admin(`GET allocations?${query}`)).status, 400, query)
  for (const sort of ['ip', '-ip', 'hostname', 'expires_at']) {
    const request = `GET addresses?hostname=SW-2&limit=1&sort=${sort}`
    t.same([(await admin(request)).json.total, (await anna(request)).json.total], [4, 2], sort)
  }
  await admin('PATCH allocations/alloc-2', { mac_address: 'aa:bb:cc:00:00:02' })
  t.same(await pagesOf(admin, 'hostname=sw-2&conflict=true'), [[seen]])
})

t.test('a name that is not published in DNS is found too', async t => {
  const { admin, gateway } = await startScoped(t)
  const details = { hostname: 'www', description: null, tags: [], ttlMs: null }
  const place = { networkId: 3, place: { count: 1 } }
  gateway.apply({ type: 'allocation.create', ...place, ...details, facts: { unpublished: true } })
  t.same(await listed(admin, 'allocations?hostname=www', 'ip'), ['10.1.2.1'])
})

t.test('hundreds with one name and MAC are each listed once', async t => {
  const { admin, anna, make } = await startScoped(t)
  const steps = Array.from({ length: 100 }, (_, index) => ({
    allocate: { network_id: index % 10 ? 'net-2' : 'net-4', hostname: 'proxy', mac_address: MAC },
  }))
  for (let round = 0; round < 6; round++) await make('allocations/bulk', { steps })
  for (const ask of [admin, anna])
    for (const by of ['hostname=proxy', `mac_address=${MAC}`])
      t.same(await listed(ask, `allocations?${by}`, 'id'), await listed(ask, 'allocations', 'id'))
})
