// Paging through NetBox addresses: links, offsets and id cursors all return the same rows.
import { t } from '../../support/tap.js'
import { type NetBoxHarness, startNetBox } from './netbox.js'

const IPS = 'ipam/ip-addresses/'

/** Creates the same 22 addresses in nested networks of two VRFs. `all` has the 44 addresses in list order. */
async function startWithAddresses(t: Parameters<typeof startNetBox>[0]) {
  const netbox = await startNetBox(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'Mgmt' })
  const cidrs = ['10.0.0.0/16', '10.0.1.0/24', '10.0.1.64/26', '10.0.3.0/24', '2001:db8::/64']
  for (const prefix of cidrs) {
    await netbox.create('ipam/prefixes/', { prefix })
    await netbox.create('ipam/prefixes/', { prefix, vrf })
  }
  const ipv4 = [0, 1, 2, 3, 9].flatMap(thirdOctet =>
    [5, 70, 71, 200].map(n => `10.0.${thirdOctet}.${n}/32`),
  )
  const all = [...ipv4, '2001:db8::1/128', '2001:db8::2/128']
  const bodies = all.map((address, n) => ({ address, dns_name: `host-${n}`, status: statusOf(n) }))
  await netbox.create(IPS, [...bodies].reverse())
  await netbox.create(
    IPS,
    bodies.map(body => ({ ...body, vrf })),
  )
  return { netbox, vrf, all: [...all, ...all] }
}

const statusOf = (n: number) => (n % 3 === 0 ? 'reserved' : 'active')

type Page = {
  readonly count: number | null
  readonly next: string | null
  readonly results: readonly { readonly id: number; readonly address: string }[]
}
const addressesOf = ({ results }: Page) => results.map(({ address }) => address)

/** Fetches all pages by following the `next` links, as clients do. @param afterPage runs after each page */
async function fetchPages(
  netbox: NetBoxHarness,
  query: string,
  afterPage = async () => {},
): Promise<Page[]> {
  const pages: Page[] = []
  let path: string | null = `${IPS}?${query}`
  while (path !== null) {
    const page: Page = (await netbox.callNetBoxApi('GET', path)).json
    pages.push(page)
    path = page.next?.replace(`${netbox.url}/api/`, '') ?? null
    await afterPage()
  }
  return pages
}

t.test('by links, by offset or by id, each address is returned once', async t => {
  const { netbox, all, vrf } = await startWithAddresses(t)
  const pages = await fetchPages(netbox, 'limit=7')
  t.same(pages.flatMap(addressesOf), all)
  t.ok(pages.every(({ count }) => count === all.length))
  for (let offset = 0; offset <= all.length; offset += 5) {
    // A new user agent each time, so that the server has no remembered position for this client.
    const headers = { 'user-agent': `client ${offset}` }
    const path = `${IPS}?limit=5&offset=${offset}`
    const { json } = await netbox.callNetBoxApi('GET', path, undefined, headers)
    t.same(addressesOf(json), all.slice(offset, offset + 5), `from ${offset} on`)
  }
  const byId = (await fetchPages(netbox, 'start=1&limit=9')).flatMap(({ results }) => results)
  t.same(
    byId.map(({ id }) => id),
    all.map((_, n) => n + 1),
  )
  t.same((await fetchPages(netbox, `vrf_id=${vrf}&limit=20`)).flatMap(addressesOf), all.slice(22))
  for (const [parent, expected] of [
    ['10.0.0.0/8', all.slice(0, 20)],
    ['10.0.1.0/24', all.slice(4, 8)],
    ['10.0.0.0/23', all.slice(0, 8)],
  ] as const) {
    const found = await fetchPages(netbox, `parent=${parent}&vrf_id=null&limit=3`)
    t.same(found.flatMap(addressesOf), expected, parent)
    t.equal(found[0]?.count, expected.length, parent)
  }
})

t.test('paging misses no existing address while others are added', async t => {
  const { netbox, all } = await startWithAddresses(t)
  let n = 9
  const pages = await fetchPages(netbox, 'limit=7', async () => {
    n += 1
    await netbox.create(IPS, { address: `10.0.0.${n}/32` })
  })
  const seen = pages.flatMap(addressesOf)
  t.same(
    all.filter(address => !seen.includes(address)),
    [],
  )
  t.equal(new Set(pages.flatMap(({ results }) => results.map(({ id }) => id))).size, seen.length)
})

t.test('filters served by the search index agree with the stored rows', async t => {
  const { netbox, all } = await startWithAddresses(t)
  const found = async (query: string) => (await fetchPages(netbox, query)).flatMap(addressesOf)
  const reserved = all.filter((_, n) => statusOf(n % 22) === 'reserved')
  t.same(await found('status=reserved&limit=5'), reserved)
  // NetBox's filter suffixes: `__n` means "not equal", and `__ic` means "contains, ignoring case".
  t.same(await found('status__n=active&limit=5'), reserved)
  t.same(await found('dns_name=host-3'), [all[3], all[3]])
  t.same(await found('dns_name__ic=OST-21'), [all[21], all[21]])
  t.same(await found('dns_name=host-3&vrf_id=null'), [all[3]])
  t.same(await found('dns_name=host-3&dns_name=host-4&vrf_id=null'), [all[3], all[4]])
})

t.test('a client that deletes what it has read misses nothing', async t => {
  const lists = [
    `${IPS}?`,
    `${IPS}?family=4`,
    `${IPS}?status=reserved`,
    `${IPS}?ordering=-dns_name`,
    'ipam/vlans/?',
    'ipam/roles/?',
  ]
  for (const list of lists) {
    const { netbox } = await startWithAddresses(t)
    const named = Array.from({ length: 17 }, (_, n) => ({ vid: n + 1, name: `name-${n}` }))
    if (!list.startsWith(IPS)) await netbox.create(list, named)
    const all: Page = (await netbox.callNetBoxApi('GET', `${list}&limit=0`)).json
    const seen: Page['results'][number][] = []
    for (let path: string | undefined = `${list}&limit=5`; path !== undefined;) {
      // Like pynetbox, fetch the second page by offset. Then follow links, with a new user agent to show that links
      // need no position remembered by the server.
      const headers = seen.length > 5 ? { 'user-agent': `client ${seen.length}` } : {}
      const page: Page = (await netbox.callNetBoxApi('GET', path, undefined, headers)).json
      seen.push(...page.results)
      t.equal((await netbox.callNetBoxApi('DELETE', list, page.results)).status, 204)
      path = seen.length === 5 ? `${list}&limit=5&offset=5` : page.next?.split('/api/')[1]
    }
    t.same(seen, all.results, list)
  }
})

t.test('in every sort order, an offset returns that slice of the full list', async t => {
  const { netbox, all } = await startWithAddresses(t)
  const rows = async (query: string) =>
    addressesOf((await netbox.callNetBoxApi('GET', `${IPS}?${query}`)).json)
  const parents = 'parent=10.0.3.0/24&parent=10.0.0.0/22&vrf_id=2&vrf_id=null'
  t.same(await rows('ordering=-address'), all.toReversed())
  t.same(await rows(parents), [...all.slice(0, 16), ...all.slice(0, 16)])
  for (const query of ['ordering=address', 'ordering=-address', 'ordering=status,-id', parents]) {
    const whole = await rows(query)
    for (const offset of [0, 7, 30])
      t.same(
        await rows(`${query}&limit=4&offset=${offset}`),
        whole.slice(offset, offset + 4),
        query,
      )
  }
  t.equal((await netbox.callNetBoxApi('GET', `${IPS}?offset=1&after=x`)).status, 400)
})

t.test('a question mark in a value does not cut the link to the next page', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  const bodies = [1, 2, 3, 4].map(n => ({
    address: `10.0.0.${n}/24`,
    description: 'whose?',
    status: n === 2 ? 'reserved' : 'active',
  }))
  await netbox.create(IPS, bodies)
  const pages = await fetchPages(netbox, 'description=whose?&status=active&limit=1')
  t.same(pages.flatMap(addressesOf), ['10.0.0.1/24', '10.0.0.3/24', '10.0.0.4/24'])
})
