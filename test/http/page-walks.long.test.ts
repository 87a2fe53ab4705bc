// Paging by page number while rows are added and removed: a row that exists throughout appears exactly once.

import { StablePagination } from '../../src/http/lists/stable-pagination.js'
import { t } from '../support/tap.js'
import { type IpamHarness, startIpam } from './region/ipam.js'

type Row = { readonly [field: string]: string | number }

/**
 * Reads all pages of a list.
 * @param list the response field that holds the rows
 * @param between called before each page after the first
 */
async function walk(
  ipam: IpamHarness,
  path: string,
  list: string,
  between: (page: number) => void,
) {
  const rows: Row[] = []
  for (let page = 1, pages = 1; page <= pages && page < 20; page++) {
    if (page > 1) between(page)
    const { json, text } = await ipam.callAs('manager', 'GET', `${path}&page=${page}`)
    if (json?.[list] === undefined) throw new Error(text)
    rows.push(...json[list])
    pages = json.pagination.pages ?? json.pagination.total_pages
  }
  return rows
}

t.test('rows inserted before the current page cause no repeats on the next', async t => {
  const ipam = await startIpam(t)
  for (let y = 0; y < 12; y++) {
    ipam.gateway.timeMs += 1000
    ipam.addRegion(5, y)
  }
  const addTwoRegions = (page: number) => {
    ipam.gateway.timeMs += 1000
    ipam.addRegion(6, page * 2)
    ipam.addRegion(6, page * 2 + 1)
  }
  const regions = await walk(ipam, '/ipam/regions?page_size=5', 'results', addTwoRegions)
  const old = regions.map(({ cidr }) => cidr).filter(cidr => String(cidr).startsWith('10.5.'))
  t.strictSame(
    old,
    Array.from({ length: 12 }, (_, at) => `10.5.${11 - at}.0/24`),
  )
  const audit = await walk(ipam, '/api/audit-logs?size=7&entity_type=subnet', 'data', page =>
    addTwoRegions(page + 20),
  )
  const ids = audit.map(({ id }) => id)
  t.equal(new Set(ids).size, ids.length, 'no entry twice')
})

t.test('rows deleted before the current page cause none to be skipped', async t => {
  const ipam = await startIpam(t)
  for (let n = 1; n <= 23; n++)
    await ipam.callAs('manager', 'POST', '/api/subnets', { network: `10.7.${n}.0/24` })
  const gone = new Set<string | number>()
  const subnets = await walk(ipam, '/api/subnets?size=5', 'data', page => {
    for (const id of [page * 2 - 3, page * 2 - 2]) {
      ipam.gateway.apply({ type: 'network.delete', id, ifRevision: null })
      gone.add(id)
    }
  })
  const ids = subnets.map(({ id }) => Number(id))
  const stayed = Array.from({ length: 23 }, (_, at) => at + 1).filter(id => !gone.has(id))
  t.strictSame(
    ids.filter(id => !gone.has(id)),
    stayed,
  )
  const ips = await ipam.callAs('manager', 'GET', '/api/subnets/23/ips?size=3&page=2')
  t.equal(ips.json.data.length, 3, 'a page can also be requested on its own')
})

t.test('the largest pages from the search index lose no row to a write between them', async t => {
  const ipam = await startIpam(t)
  const namesIn = (y: number) => Array.from({ length: 100 }, (_, n) => `host-${y}-${n}`)
  for (let y = 0; y < 22; y++) ipam.addHosts(ipam.addRegion(5, y), ...namesIn(y))
  const lists = [
    ['/api/audit-logs?size=1000&entity_type=ip', 'id'],
    ['/api/ips?size=1000&sort=hostname', 'ip_address'],
  ] as const
  for (const [at, [path, key]] of lists.entries()) {
    const rows = await walk(ipam, path, 'data', page => ipam.addRegion(6 + at, page))
    t.same([rows.length, new Set(rows.map(row => row[key])).size], [2200, 2200], path)
  }
})

type List = {
  /** The path as it appears in the OpenAPI document. */
  readonly name: string
  /** The URL to request, if it differs from `name`. */
  readonly path?: string
  /** The response field that holds the rows. */
  readonly list: string
  /** The field that identifies a row. */
  readonly id: string
  /** Adds the nth row. */
  readonly more: (n: number) => unknown
  /** Removes or changes a row. */
  readonly less?: (row: Row) => unknown
}

/** Every list that has numbered pages. */
async function pagedLists(ipam: IpamHarness): Promise<List[]> {
  const as = async (method: string, path: string, body?: object) => {
    const reply = await ipam.callAs('manager', method, path, body)
    if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.text}`)
    return reply.json
  }
  const regionId = ipam.addRegion(5, 23)
  const [host = 0] = ipam.addHosts(regionId, 'commented')
  const region = `/ipam/regions/${ipam.uuid('region', regionId)}`
  const hostPath = `/ipam/hosts/${ipam.uuid('host', host)}`
  const addComment = (path: string) => (n: number) =>
    as('POST', `${path}/comments`, { text: `no ${n}` })
  const rule = {
    rule_name: 'full',
    conditions: { utilization_threshold: 0.1, resource_type: 'region' },
  }
  await as('POST', '/ipam/notifications/rules', rule)
  const hook = { webhook_url: 'https://example.com/hook', events: ['region.created'] }
  const { webhook_id } = await as('POST', '/ipam/webhooks', hook)
  const subnet = await as('POST', '/api/subnets', { network: '192.168.1.0/24' })
  const addDelivery = (n: number) => {
    ipam.addRegion(9, n)
    const position = { revision: ipam.gateway.store.appliedIndex(), n: 0 }
    const attemptFields = {
      event: 'region.created',
      responseMs: 1,
      retryMs: 0,
      attempt: 1,
    } as const
    const attempts = [{ ...attemptFields, position, statusCode: 200, error: null }]
    const reports = [{ webhookId: 1, seen: position, attempts }]
    ipam.gateway.apply({ type: 'deliveries.record', reports })
  }
  const fullNetworkIds: number[] = []
  const addAlert = async (n: number) => {
    const { id } = await as('POST', '/api/subnets', { network: `10.200.${n}.0/29` })
    fullNetworkIds.push(id)
    const subjects = { networkIds: fullNetworkIds, allocationIds: [], forgetBeforeMs: 0 }
    await as('POST', '/api/v1/allocations', { network_id: `net-${id}`, count: 6 })
    ipam.gateway.apply({ type: 'alerts.review', ...subjects })
  }
  const allocate = () => as('POST', '/api/ips/allocate', { subnet_id: subnet.id, hostname: 'web' })
  const release = ({ ip_address }: Row) => as('PUT', `/api/ips/${ip_address}/release`, {})
  const notDeleted = { gone: true }
  const ips = { list: 'data', id: 'ip_address', more: allocate, less: release }
  const latest = 'status=allocated&sort=allocated_at&order=desc'
  return [
    {
      name: '/ipam/hosts',
      ...{ list: 'results', id: 'host_id' },
      more: n => ipam.addHosts(regionId, `h${n}`),
      less: ({ host_id }) => as('DELETE', `/ipam/hosts/${host_id}?reason=x`),
    },
    {
      name: '/ipam/hosts/{id}/comments',
      path: `${hostPath}/comments`,
      ...{ list: 'results', id: 'comment_id', more: addComment(hostPath) },
    },
    {
      name: '/ipam/regions',
      ...{ list: 'results', id: 'region_id', more: n => ipam.addRegion(6, n) },
    },
    {
      name: '/ipam/regions/{id}/comments',
      path: `${region}/comments`,
      ...{ list: 'results', id: 'comment_id', more: addComment(region) },
    },
    {
      name: '/ipam/reservations',
      ...{ list: 'results', id: 'reservation_id' },
      more: n =>
        as('POST', '/ipam/reservations', { resource_type: 'region', x_octet: 7, y_octet: n }),
      less: ({ reservation_id }) =>
        as('POST', `/ipam/reservations/${reservation_id}/convert`, {
          region_name: `Converted ${reservation_id}`,
        }),
    },
    {
      name: '/ipam/search',
      path: '/ipam/search?region_name=found&sort_by=created_at:desc',
      ...{ list: 'results', id: 'region_id', more: n => ipam.addRegion(8, n, `found ${n}`) },
    },
    {
      name: '/ipam/shares',
      path: '/ipam/shares?all=true',
      ...{ list: 'shares', id: 'share_id' },
      more: () => as('POST', '/ipam/shares', { resource_type: 'country', resource_id: 'US' }),
    },
    {
      name: '/ipam/notifications',
      ...{ list: 'notifications', id: 'notification_id' },
      more: n => {
        const resourceId = ipam.addRegion(11, n)
        ipam.addHosts(resourceId, 'a')
        const crossing = { ruleId: 1, resourceType: 'region', resourceId } as const
        ipam.gateway.apply({ type: 'rules.review', crossings: [crossing] })
      },
      less: ({ notification_id }) => as('DELETE', `/ipam/notifications/${notification_id}`),
    },
    {
      name: '/ipam/webhooks',
      path: '/ipam/webhooks?all=true',
      ...{ list: 'webhooks', id: 'webhook_id', more: () => as('POST', '/ipam/webhooks', hook) },
      less: row =>
        // The first webhook must stay: the next list shows its deliveries.
        row.webhook_id === webhook_id
          ? notDeleted
          : as('DELETE', `/ipam/webhooks/${row.webhook_id}`),
    },
    {
      name: '/ipam/webhooks/{id}/deliveries',
      path: `/ipam/webhooks/${webhook_id}/deliveries`,
      ...{ list: 'deliveries', id: 'delivery_id', more: addDelivery },
    },
    { name: '/api/ips', path: `/api/ips?${latest}`, ...ips },
    { name: '/api/ips/search', path: '/api/ips/search?q=web', ...ips },
    { name: '/api/subnets/{id}/ips', path: `/api/subnets/${subnet.id}/ips?${latest}`, ...ips },
    {
      name: '/api/ips/{ip_address}/history',
      path: '/api/ips/192.168.1.200/history',
      ...{ list: 'data', id: 'id' },
      more: n => as('PUT', `/api/ips/192.168.1.200/${n % 2 === 0 ? 'reserve' : 'release'}`, {}),
    },
    {
      name: '/api/subnets',
      path: '/api/subnets?sort=id&order=desc&search=172.16.',
      ...{ list: 'data', id: 'id' },
      more: n => as('POST', '/api/subnets', { network: `172.16.${n}.0/24` }),
      less: ({ id }) => as('DELETE', `/api/subnets/${id}`),
    },
    { name: '/api/reports/alerts', ...{ list: 'data', id: 'id', more: addAlert } },
    { name: '/api/audit-logs', ...{ list: 'data', id: 'id', more: n => ipam.addRegion(10, n) } },
    { name: '/api/v1/changes', ...{ list: 'data', id: 'id', more: n => ipam.addRegion(12, n) } },
  ]
}

t.test('in every list, each row that remains appears exactly once', async t => {
  const ipam = await startIpam(t)
  const lists = await pagedLists(ipam)
  const size = 3
  const { prototype } = StablePagination
  const pagerCalls = t.capture(prototype, 'read', prototype.read)
  for (const { name, path = name, list, id, more, less } of lists) {
    const username = path.endsWith('all=true') || name === '/api/audit-logs' ? 'admin' : 'manager'
    let n = 0
    const add = async () => {
      ipam.gateway.timeMs += 1000
      await more(n++)
    }
    for (let count = 0; count < 10; count++) await add()
    const urlWith = (query: string) => `${path}${path.includes('?') ? '&' : '?'}${query}`
    const pageSize = name.startsWith('/ipam') ? 'page_size' : 'size'
    const read = async (query: string) => {
      pagerCalls()
      const { json, text } = await ipam.callAs(username, 'GET', urlWith(query))
      if (json?.[list] === undefined) throw new Error(`${name}: ${text}`)
      if (pagerCalls().length !== 1) throw new Error(`${name} does not go through the pager`)
      return json
    }
    const all = async (): Promise<Row[]> =>
      (await read(`${pageSize}=${name.startsWith('/ipam') ? 100 : 1000}`))[list]
    const idsBefore = (await all()).map(row => row[id])
    const shown: Row[] = []
    for (let page = 1, isLast = false; !isLast; page++) {
      const json = await read(`${pageSize}=${size}&page=${page}`)
      shown.push(...json[list])
      isLast = page >= (json.pagination.pages ?? json.pagination.total_pages)
      if (isLast) break
      const [row] = json[list]
      // Now and then nothing happens between two pages.
      if (page % 3 === 0) continue
      if (page % 3 === 2 && less !== undefined) await less(row)
      else for (let count = 0; count < size - 1; count++) await add()
    }
    const idsAfter = new Set((await all()).map(row => row[id]))
    const stayed = idsBefore.filter(each => idsAfter.has(each))
    const seen = shown.map(row => row[id]).filter(each => stayed.includes(each))
    t.strictSame([...seen].sort(), [...stayed].sort(), name)
    t.ok(stayed.length >= size, `${name}: ${stayed.length} rows stayed`)
  }
  const paths = Object.entries(ipam.office.harness.openApiValidator?.document.paths ?? {})
  for (const [path, { get }] of paths)
    if (get?.parameters?.some(({ name }) => name === 'page'))
      t.ok(
        lists.some(({ name }) => name === path),
        `${path} is covered by this test`,
      )
})
