// Reads every route on a plan that has everything. The harness checks each answer against the OpenAPI document.

import { singleDocuments } from '../../src/http/operations/documents.js'
import { t } from '../support/tap.js'
import { routes } from './contract/recorded-answers-world.js'
import { startMixedPlan } from './mixed-plan.js'

/** A stream never ends, and the documents have such CIDRs as examples. */
const notRead = [
  '/api/v1/watch',
  '/api/v1/backup',
  '/openapi.json',
  '/redoc',
  '/api/schema/',
  ...singleDocuments.map(({ url }) => url),
]
const HIDDEN_CIDR = /(?:0\.0\.0\.0|::)\\?\/0\b/
/** The sizes of the hidden networks, which are in any total that counts them. */
const HIDDEN_SIZE = /\b42949\d{5}\b|\b3402823669\d+|3\.4028\d+e\+38/

t.setTimeout(0)

t.test('no route fails, or shows or counts a hidden network', { timeout: 0 }, async t => {
  const plan = await startMixedPlan(t)
  const { ipam, hidden, ranges, allocations, reservations } = plan
  await plan.call('PUT', `/api/v1/networks/net-${plan.office}/dhcp`, {})
  const networks = [plan.office, plan.nat, plan.region, ...hidden]
  const addresses = ['192.168.1.1', '192.168.1.21', '192.168.1.60', '198.51.100.3', '10.5.23.255']
  addresses.push('203.0.113.5', '203.0.113.6', '203.0.113.100', '10.5.99.1', '2001:db8::5')
  const regions = networks.map(id => ipam.uuid('region', id))
  /** What stands for the parameter that follows a path. */
  const parameters: Record<string, readonly (string | number)[]> = {
    '/api/v1/networks': networks.map(id => `net-${id}`),
    '/api/v1/allocations': allocations.map(id => `alloc-${id}`),
    '/api/v1/ranges': ranges.map(id => `range-${id}`),
    '/api/v1/reservations': reservations.map(({ id }) => `reservation-${id}`),
    '/api/v1/addresses': addresses,
    '/api/v1/vrfs': ['vrf-1'],
    '/api/v1/ip-pools': ['links'],
    '/api/subnets': networks,
    '/api/ips': addresses,
    '/api/ipam/prefixes': networks,
    '/api/ipam/ip-addresses': allocations,
    '/api/ipam/ip-ranges': ranges,
    '/ipam/regions': regions,
    '/ipam/hosts': allocations.map(id => ipam.uuid('host', id)),
    '/ipam/hosts/by-ip': addresses,
    '/ipam/reservations': reservations.map(({ uid }) => uid),
    '/ipam/countries': ['India'],
    '/ipam/statistics/forecast': regions.map(id => `region/${id}`),
  }
  const each = (name: string, values: readonly unknown[]) => values.map(one => `${name}=${one}`)
  const ofSubnets = each('subnet_id', networks)
  const reports = ['', ...each('format', ['csv', 'pdf']), ...ofSubnets]
  const ofNetworks = each('network_id', parameters['/api/v1/networks'] ?? [])
  const queries: Record<string, readonly string[]> = {
    '/api/v1/host-history': each('q', ['far', 'planned']),
    '/api/v1/search': each('q', ['far', '0.0.0.0', 'planned', ...addresses]),
    '/api/v1/allocations': ['', ...ofNetworks, ...each('ip', addresses)],
    '/api/v1/networks/forecast': each('ids', parameters['/api/v1/networks'] ?? []),
    '/api/v1/ip-pools/:name/next': ['prefix_length=30'],
    '/api/ips': ['', ...ofSubnets, ...each('status', ['available', 'allocated', 'reserved'])],
    '/api/ips/search': each('q', ['far', 'planned', '203.0']),
    '/api/reports/utilization': reports,
    '/api/reports/inventory': reports,
    '/api/audit-logs': ['size=100', 'entity_type=range'],
    '/ipam/search': ['', ...each('q', ['far', 'top'])],
    '/ipam/hosts/preview-next': each('region_id', regions),
    '/ipam/regions/preview-next': ['country=India'],
  }

  const hiddenPaths = ['outside', ...hidden.map(id => `net-${id}`)]
  const faults: string[] = []
  for (const { method, paths } of routes) {
    const [pattern] = paths
    if (method !== 'GET' || notRead.includes(pattern)) continue
    const [list = '', ...rest] = pattern.split(/(?:\/:\w+)+/)
    const known = parameters[list]
    const found = rest.length === 0 ? [list] : (known ?? [1]).map(id => `${list}/${id}${rest[0]}`)
    const statuses: number[] = []
    for (const path of found.flatMap(one => (queries[pattern] ?? ['']).map(q => `${one}?${q}`))) {
      const reply = await plan.call('GET', path).catch((error: Error) => error)
      if (reply instanceof Error) {
        faults.push(reply.message)
        continue
      }
      statuses.push(reply.status)
      const isAskedFor = hiddenPaths.some(start => path.startsWith(`/api/v1/networks/${start}`))
      const shows = HIDDEN_CIDR.test(reply.text) || HIDDEN_SIZE.test(reply.text)
      if (reply.status >= 500 || (shows && !isAskedFor))
        faults.push(`${path}: ${reply.status} ${reply.text.slice(0, 400)}`)
    }
    if ((known ?? queries[pattern]) !== undefined && !statuses.includes(200))
      faults.push(`${pattern} never succeeded: ${statuses}`)
  }
  t.strictSame(faults, [])
})
