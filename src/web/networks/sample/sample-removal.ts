// Finds what is left of the sample data, and the user's own data that depends on it.
import { Action } from '../../api/action'
import { call } from '../../api/call'
import { queryClient } from '../../api/client'
import type { Api } from '../../api/types'
import { readWholeList } from '../../parts/useData'
import { applyInBatches, type Step } from './sample'
import {
  BLOCKS,
  isSample,
  LINK_POOL,
  MARK,
  RANGE_NAME,
  RECORDS,
  RESERVATION_REASON,
  sampleNetworks,
  TAG,
  VLAN_POOL,
  VRF,
  ZONE,
} from './sample-plan'

/** Something of the user's that would be lost with the sample. `to` is the page that shows it. */
export type Obstacle = { readonly name: string; readonly to: string }

export type Removal = {
  readonly obstacles: Obstacle[]
  /** The requests that remove the sample, in this order. */
  readonly deletions: ((action: Action) => Promise<unknown>)[]
}

// A host may have been moved, and a network split, so the sample's entries are looked for in all its networks.
const hostKey = (ip: string, hostname: string | null): string => `${ip.includes(':')} ${hostname}`
const sampleHosts = new Set(
  sampleNetworks.flatMap(({ hosts = [] }) => hosts.map(host => hostKey(host.ip, host.hostname))),
)
const sampleReserved = new Set(sampleNetworks.flatMap(({ reserved = [] }) => reserved))
const sampleRangeStarts = new Set(sampleNetworks.flatMap(({ range }) => range?.first ?? []))
const scopeRangeStart = sampleNetworks.find(({ scopeDnsServer }) => scopeDnsServer)?.range?.first

const readAllocations = (networkId: string): Promise<Api.Allocation[]> =>
  readWholeList({ path: '/api/v1/allocations', query: { network_id: networkId } })

const obstacle = (to: string, ...words: readonly (string | null | undefined)[]): Obstacle => ({
  name: words.filter(Boolean).join(' '),
  to,
})

const fullNameOf = (name: string): string => (name === '@' ? ZONE.name : `${name}.${ZONE.name}`)

/** The networks go last, because the console offers the removal for as long as one of them exists. */
export async function planRemoval(): Promise<Removal> {
  const removal: Removal = { obstacles: [], deletions: [] }
  const tagged = await readWholeList({ path: '/api/v1/networks/tree', query: { q: TAG } })
  const networks = tagged.filter(network => isSample({ ...network, name: network.description }))
  const ids = new Set(networks.map(({ id }) => id))
  await addZone(removal)
  await addVlanPool(removal, ids)
  await addLinkPool(removal)
  const reservations = await readWholeList({ path: '/api/v1/reservations' })
  for (const network of networks.toReversed()) await addNetwork(removal, network, reservations)
  return removal
}

async function addZone({ obstacles, deletions }: Removal): Promise<void> {
  const zones = await readWholeList({ path: '/api/v1/zones', query: { q: ZONE.name } })
  const zone = zones.find(({ name, contact }) => name === ZONE.name && contact === ZONE.contact)
  if (!zone) return
  const params = { name: zone.name }
  const to = `dns/zones/${zone.name}`
  for (const { id, name, type, data } of await readWholeList({
    path: '/api/v1/zones/{name}/records',
    params,
  })) {
    const isSample = RECORDS.some(
      each => fullNameOf(each.name) === name && each.type === type && each.data === data,
    )
    if (!isSample) obstacles.push(obstacle(to, name, type, data))
    deletions.push(action =>
      call(
        {
          method: 'DELETE',
          path: '/api/v1/zones/{name}/records/{id}',
          params: { ...params, id },
        },
        { action },
      ),
    )
  }
  for (const key of await readWholeList({ path: '/api/v1/zones/{name}/keys', params }))
    obstacles.push(obstacle(to, `${zone.name}:`, 'TSIG', key.name))
  for (const cidr of zone.networks.filter(each => !BLOCKS.some(block => block === each)))
    obstacles.push(obstacle(to, `${zone.name}:`, cidr))
  deletions.push(action =>
    call({ method: 'DELETE', path: '/api/v1/zones/{name}', params }, { action }),
  )
}

async function addVlanPool(
  { obstacles, deletions }: Removal,
  sampleIds: ReadonlySet<string>,
): Promise<void> {
  const pools = await readWholeList({ path: '/api/v1/number-pools', query: { kind: 'vlan' } })
  if (!pools.some(({ name, description }) => name === VLAN_POOL && description === MARK)) return
  const params = { name: VLAN_POOL }
  for (const vlan of await readWholeList({
    path: '/api/v1/number-pools/{name}/allocations',
    params,
  })) {
    if (vlan.description !== MARK)
      obstacles.push(obstacle(`pools/number/${VLAN_POOL}`, 'VLAN', vlan.value, vlan.name))
    for (const { id, cidr } of vlan.networks ?? [])
      if (!sampleIds.has(id))
        obstacles.push(obstacle(`networks/${id}`, cidr, `(VLAN ${vlan.value})`))
  }
  const query = { with_contents: true }
  deletions.push(action =>
    call({ method: 'DELETE', path: '/api/v1/number-pools/{name}', params, query }, { action }),
  )
}

async function addLinkPool({ obstacles, deletions }: Removal): Promise<void> {
  const query = { vrf: VRF, cidr: LINK_POOL.cidr }
  const [links] = await readWholeList({ path: '/api/v1/networks', query })
  if (links?.description !== MARK) return
  for (const { ip, allocated_cidr: cidr, hostname, description } of await readAllocations(links.id))
    if (description !== MARK)
      obstacles.push(obstacle(`networks/${links.id}?a=${ip}`, cidr ?? ip, hostname ?? description))
  const params = { name: LINK_POOL.name }
  deletions.push(action =>
    call({ method: 'DELETE', path: '/api/v1/ip-pools/{name}', params }, { action }),
  )
}

async function addNetwork(
  { obstacles, deletions }: Removal,
  network: Api.NetworkInTree,
  reservations: readonly Api.Reservation[],
): Promise<void> {
  const { id, cidr, ranges = [] } = network
  const params = { id }
  const to = `networks/${id}`
  if (network.dhcp) {
    const scope = await call({ method: 'GET', path: '/api/v1/networks/{id}/dhcp', params })
    // A scope that somebody has enabled may be serving real clients.
    if (scope.enabled || !ranges.some(({ first }) => first === scopeRangeStart))
      obstacles.push(obstacle(to, 'DHCP', cidr))
    deletions.push(action =>
      call({ method: 'DELETE', path: '/api/v1/networks/{id}/dhcp', params }, { action }),
    )
  }
  const steps: Step[] = []
  for (const host of await readAllocations(id)) {
    if (!sampleHosts.has(hostKey(host.ip, host.hostname)))
      obstacles.push(obstacle(`${to}?a=${host.ip}`, host.ip, host.hostname))
    steps.push({ release: { id: host.id } })
  }
  for (const range of ranges) {
    if (range.name !== RANGE_NAME || !sampleRangeStarts.has(range.first))
      obstacles.push(obstacle(to, `${range.first} – ${range.last}`, range.name))
    steps.push({ delete_range: { id: range.id } })
  }
  deletions.push(action => applyInBatches(action, steps))
  for (const reservation of reservations.filter(({ network_id }) => network_id === id)) {
    const { ip, reason } = reservation
    const isSamples = reason === RESERVATION_REASON && sampleReserved.has(ip)
    if (!isSamples && !reservation.former_gateway)
      obstacles.push(obstacle(`${to}?a=${ip}`, reservation.cidr ?? ip, reason))
    deletions.push(action =>
      call(
        { method: 'DELETE', path: '/api/v1/reservations/{id}', params: { id: reservation.id } },
        { action },
      ),
    )
  }
  // This ends its holds and leaves nested networks. It is refused if an address was added since the plan was made.
  deletions.push(action =>
    call({ method: 'DELETE', path: '/api/v1/networks/{id}', params }, { action }),
  )
}

/** @param removal a plan without obstacles. After a failure, a new plan finds what is left. */
export async function removeSample({ deletions }: Removal): Promise<void> {
  const action = new Action()
  try {
    for (const deletion of deletions) await deletion(action)
  } finally {
    await queryClient.invalidateQueries()
  }
}
