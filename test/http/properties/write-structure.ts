// Requests that create, delete or reshape a network. None of them names a field of another object.
import type { Reading } from './write-lists.js'
import type { Json } from './write-plan.js'
import type { Write } from './write-rules.js'

/** An existing network that a request is built around. */
type Network = {
  readonly id: string
  readonly cidr: string
  /** The rows of a list, which is given by its path. */
  readonly rowsIn: (path: string) => Json[]
}
/** @returns null if the request does not apply to this network */
type WriteFor = (network: Network) => Omit<Write, 'isStructural'> | null

/** The networks of other kinds, such as regions and pools, have fixed sizes. */
const ORDINARY_CIDR = /^(?:10\.1|192\.168)\./

function resized(cidr: string, extraBits: number): string {
  const [base, prefixLength] = cidr.split('/')
  return `${base}/${Number(prefixLength) + extraBits}`
}

function createInner(path: string, field: string): WriteFor {
  return ({ cidr }) => {
    const inner = resized(cidr, 2)
    return { method: 'POST', path, body: { [field]: inner }, target: `network ${inner}` }
  }
}

function reshape(action: string, bodyOf: (network: Network) => Json): WriteFor {
  return network => {
    const body = bodyOf(network)
    const path = `/api/v1/networks/${network.id}/${action}`
    return body && { method: 'POST', path, body, target: `network ${network.cidr}` }
  }
}

function remove(pathOf: (id: string) => string): WriteFor {
  return ({ id, cidr }) => ({ method: 'DELETE', path: pathOf(id), target: `network ${cidr}` })
}

/** Merges a /24 with the one after it. */
function mergeBody({ cidr, rowsIn }: Network): Json {
  const next = cidr.replace(/\d*[02468](?=\.0\/24$)/, octet => String(Number(octet) + 1))
  const other = rowsIn('/api/v1/networks').find(row => row.cidr === next && next !== cidr)
  return other === undefined ? null : { with: [other.id] }
}

const createAggregate: WriteFor = ({ cidr, rowsIn }) => {
  const [rir] = rowsIn('/api/ipam/rirs/')
  const body = { prefix: cidr, rir: rir.id, description: 'Aggregate', tenant: null, tags: [] }
  return { method: 'POST', path: '/api/ipam/aggregates/', body, target: `aggregate ${cidr}` }
}

function onAggregate(method: string, body?: Json): WriteFor {
  return ({ cidr, rowsIn }) => {
    const aggregate = rowsIn('/api/ipam/aggregates/').find(({ prefix }) => prefix === cidr)
    const path = `/api/ipam/aggregates/${aggregate?.id}/`
    return aggregate === undefined ? null : { method, path, body, target: `aggregate ${cidr}` }
  }
}

export const structuralKinds: ReadonlyMap<string, WriteFor> = new Map([
  ['create an aggregate', createAggregate],
  ['edit an aggregate', onAggregate('PATCH', { description: 'Edited' })],
  ['merge', reshape('merge', mergeBody)],
  ['create a network', createInner('/api/v1/networks', 'cidr')],
  ['create a prefix', createInner('/api/ipam/prefixes/', 'prefix')],
  ['create a subnet', createInner('/api/subnets', 'network')],
  ['delete an aggregate', onAggregate('DELETE')],
  ['delete a network', remove(id => `/api/v1/networks/${id}?to_parent=true`)],
  ['delete a prefix', remove(id => `/api/ipam/prefixes/${id.replace('net-', '')}/`)],
  ['split', reshape('split', ({ cidr }) => ({ prefix_length: Number(cidr.split('/')[1]) + 1 }))],
  ['shrink', reshape('resize', ({ cidr }) => ({ cidr: resized(cidr, 1) }))],
  ['enlarge', reshape('resize', ({ cidr }) => ({ cidr: resized(cidr, -1) }))],
])

/** The request of one kind for each network to which it applies. */
export function structuralWrites(writeFor: WriteFor, reading: Reading): Write[] {
  const rowsIn = (path: string): Json[] =>
    [...reading.values()].filter(({ list }) => list.path === path).map(({ json }) => json)
  return rowsIn('/api/v1/networks')
    .filter(({ cidr }) => ORDINARY_CIDR.test(cidr))
    .flatMap(({ id, cidr }) => writeFor({ id, cidr, rowsIn }) ?? [])
    .map(write => ({ ...write, isStructural: true }))
}
