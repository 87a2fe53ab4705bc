// Finds all that would go with the sample data, and tells the user's own things from the sample's.
import { call } from '../../api/call'
import { queryClient } from '../../api/client'
import type { Api } from '../../api/types'
import { readWholeList } from '../../parts/useData'
import { TAG, VRF } from './SampleData'
import {
  applyInBatches,
  LINK_POOL,
  MARK,
  RANGE_NAME,
  RESERVATION_REASON,
  type Step,
  sampleNetworks,
  VLAN_POOL,
} from './sample'

export type Removal = {
  /** What is no sample data, by address and name. */
  readonly others: string[]
  /** What empties the networks. */
  readonly steps: Step[]
  /** What is deleted then, in this order. */
  readonly deletions: (() => Promise<unknown>)[]
}

const readAllocations = (networkId: string): Promise<Api.Allocation[]> =>
  readWholeList({ path: '/api/v1/allocations', query: { network_id: networkId } })

const named = (...words: readonly (string | null | undefined)[]): string =>
  words.filter(Boolean).join(' ')

export async function planRemoval(): Promise<Removal> {
  const removal: Removal = { others: [], steps: [], deletions: [] }
  await addPools(removal)
  const reservations = await readWholeList({ path: '/api/v1/reservations' })
  const networks = await readWholeList({ path: '/api/v1/networks/tree', query: { vrf: VRF } })
  for (const network of networks.toReversed()) await addNetwork(removal, network, reservations)
  // Addresses outside every network stay, and so their VRF.
  const outside = await readWholeList({ path: '/api/v1/networks/outside', query: { vrf: VRF } })
  const vrf = (await readWholeList({ path: '/api/v1/vrfs' })).find(({ name }) => name === VRF)
  if (vrf && outside.length === 0)
    removal.deletions.push(() =>
      call({ method: 'DELETE', path: '/api/v1/vrfs/{id}', params: { id: vrf.id } }),
    )
  return removal
}

async function addPools({ others, deletions }: Removal): Promise<void> {
  const pools = await readWholeList({ path: '/api/v1/number-pools', query: { kind: 'vlan' } })
  if (pools.some(({ name, description }) => name === VLAN_POOL && description === MARK)) {
    const params = { name: VLAN_POOL }
    const vlans = await readWholeList({ path: '/api/v1/number-pools/{name}/allocations', params })
    for (const vlan of vlans) {
      // One that a network outside the sample names has become the user's.
      const isNamed = vlan.networks?.some(({ vrf }) => vrf !== VRF)
      if (vlan.description !== MARK || isNamed) others.push(named('VLAN', vlan.value, vlan.name))
    }
    deletions.push(() => call({ method: 'DELETE', path: '/api/v1/number-pools/{name}', params }))
  }
  const [links] = await readWholeList({
    path: '/api/v1/networks',
    query: { vrf: 'default', cidr: LINK_POOL.cidr },
  })
  if (links?.description !== MARK) return
  for (const block of await readAllocations(links.id))
    if (block.description !== MARK)
      others.push(named(block.allocated_cidr ?? block.ip, block.description))
  deletions.push(() =>
    call({ method: 'DELETE', path: '/api/v1/ip-pools/{name}', params: { name: LINK_POOL.name } }),
  )
}

async function addNetwork(
  { others, steps, deletions }: Removal,
  { id, cidr, description, tags, ranges = [] }: Api.NetworkInTree,
  reservations: readonly Api.Reservation[],
): Promise<void> {
  const sample = sampleNetworks.find(({ fields }) => fields.cidr === cidr && tags.includes(TAG))
  if (!sample) others.push(named(cidr, description))
  for (const host of await readAllocations(id)) {
    if (!sample?.hosts?.some(({ ip, hostname }) => ip === host.ip && hostname === host.hostname))
      others.push(named(host.ip, host.hostname))
    steps.push({ release: { id: host.id } })
  }
  for (const reservation of reservations.filter(({ network_id }) => network_id === id)) {
    const { ip, reason } = reservation
    if (reason !== RESERVATION_REASON || !sample?.reserved?.includes(ip))
      others.push(named(reservation.cidr ?? ip, reason))
    deletions.push(() =>
      call({ method: 'DELETE', path: '/api/v1/reservations/{id}', params: { id: reservation.id } }),
    )
  }
  for (const range of ranges) {
    if (range.name !== RANGE_NAME || range.first !== sample?.range?.first)
      others.push(named(`${range.first} – ${range.last}`, range.name))
    steps.push({ delete_range: { id: range.id } })
  }
  deletions.push(() => call({ method: 'DELETE', path: '/api/v1/networks/{id}', params: { id } }))
}

/** Removes only what the plan lists: a network to which something was added since is refused. */
export async function removeSample({ steps, deletions }: Removal): Promise<void> {
  await applyInBatches(steps)
  for (const deletion of deletions) await deletion()
  await queryClient.invalidateQueries()
}
