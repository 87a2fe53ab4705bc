// Rows with fields that other rows lack. A CSV header depends on which rows a list has and on their order, so a new
// field can move these columns while all the others stay in place.
import { until } from '../system/until.js'
import type { Table } from './output.js'
import type { Site } from './site.js'

const NETWORK = '198.19.1.0/24'
const ALLOCATIONS = '/api/v1/allocations'
const LIST = `list --all -n ${NETWORK}`
const SPARSE_COLUMNS = [
  'mac_address',
  'range_id',
  'unpublished',
  'holders',
  'shared',
  'moved_from',
  'moved_to',
  'other_macs',
  'has_dhcp_settings',
  'role',
  'inherited',
]

export const SPARSE_LINES = [
  LIST,
  ...['ip', '-ip', 'hostname', '-hostname'].map(key => `${LIST} --sort ${key}`),
  'network list --sort -cidr',
  'reservation list --sort -ip',
  'who 198.19.1.10',
  'who 198.19.1.12',
]

/** The first host has only inherited labels, and each later one has other optional fields. */
export async function addSparseRows(site: Site): Promise<void> {
  const allocate = async (host: number, fields: object): Promise<string> => {
    const body = { ip: `198.19.1.${host}`, ...fields }
    return (await site.ask(`POST ${ALLOCATIONS}`, body)).json.id
  }
  await site.ask('POST /api/v1/networks', { cidr: '198.19.0.0/16', site: 'kiel', tenant: 'port' })
  await site.ask('POST /api/v1/networks', { cidr: NETWORK, gateway: '198.19.1.1' })
  await site.ask('POST /api/v1/zones', { name: 'sparse.example', networks: [NETWORK] })
  await allocate(10, { hostname: 'plain' })
  const moved = await allocate(11, { hostname: 'moved' })
  await site.ask(`POST ${ALLOCATIONS}/${moved}/move`, { ip: '198.19.1.12' })
  await allocate(13, { hostname: 'virtual', holder: 'sparse/balancer', shared: true })
  await allocate(14, { hostname: 'database', tags: ['role=db'] })
  const laptop = await allocate(15, { hostname: 'laptop', mac_address: '02:00:00:19:00:01' })
  const settings = { lease_time: 600, other_macs: ['02:00:00:19:00:02'] }
  await site.ask(`PATCH ${ALLOCATIONS}/${laptop}/dhcp`, settings)
  await site.ask('POST /api/v1/ranges', { first: '198.19.1.100', last: '198.19.1.120' })
  await allocate(100, { hostname: 'in-range' })
  await importUnpublishedHost(site)
}

async function importUnpublishedHost(site: Site): Promise<void> {
  const host = { entry: 'address', address: '198.19.1.16', hostname: 'hidden', unpublished: true }
  const file = JSON.stringify({ revision: 1, entries: [host] })
  const path = `/api/v1/imports/${(await site.send('admin', 'POST /api/v1/imports', file)).json.id}`
  await site.send('admin', `POST ${path}/apply`)
  await until('the import is done', async () => {
    return (await site.send('admin', `GET ${path}`)).json.state === 'applied'
  })
}

/** Two builds that both refuse these rows would agree, so the test checks that the columns were really compared. */
export function missingSparseColumns(judged: ReadonlyMap<string, unknown>): string[] {
  const result = judged.get(`ipam ${LIST} -o csv`) as { readonly out: Table } | undefined
  return SPARSE_COLUMNS.filter(column => !result?.out.header.includes(column))
}
