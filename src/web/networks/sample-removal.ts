// Finds all that would go with the sample data, and tells the user's own things from the sample's.
import { call, callPage, type Page } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { TAG, VRF } from './SampleData'
import {
  applyInBatches,
  LINK_POOL,
  MARK,
  RANGE_NAME,
  RESERVATION_REASON,
  sampleNetworks,
  VLAN_POOL,
} from './sample'

export type Removal = {
  /** What is no sample data, by address and name. */
  readonly others: string[]
  /** What empties the networks. */
  readonly steps: object[]
  /** What is deleted then, in this order. */
  readonly paths: string[]
}

async function listAll<Row>(path: string): Promise<Row[]> {
  const all: Row[] = []
  for (let next: string | null = path; next !== null; ) {
    const page: Page<Row> = await callPage<Row>(next)
    all.push(...page.rows)
    next = page.next
  }
  return all
}

const named = (...words: readonly (string | null | undefined)[]): string =>
  words.filter(Boolean).join(' ')

export async function planRemoval(): Promise<Removal> {
  const removal: Removal = { others: [], steps: [], paths: [] }
  await addPools(removal)
  const reservations = await listAll<Api.Reservation>('api/v1/reservations')
  const networks = await listAll<Api.NetworkInTree>(`api/v1/networks/tree?vrf=${VRF}`)
  for (const network of networks.toReversed()) await addNetwork(removal, network, reservations)
  // Addresses outside every network stay, and so their VRF.
  const outside = await listAll(`api/v1/networks/outside?vrf=${VRF}`)
  const vrf = (await listAll<Api.Vrf>('api/v1/vrfs')).find(({ name }) => name === VRF)
  if (vrf && outside.length === 0) removal.paths.push(`api/v1/vrfs/${vrf.id}`)
  return removal
}

async function addPools({ others, paths }: Removal): Promise<void> {
  const pools = await listAll<Api.NumberPool>('api/v1/number-pools?kind=vlan')
  if (pools.some(({ name, description }) => name === VLAN_POOL && description === MARK)) {
    const path = `api/v1/number-pools/${VLAN_POOL}`
    for (const vlan of await listAll<Api.NumberClaim>(`${path}/allocations`)) {
      // One that a network outside the sample names has become the user's.
      const isNamed = vlan.networks?.some(({ vrf }) => vrf !== VRF)
      if (vlan.description !== MARK || isNamed) others.push(named('VLAN', vlan.value, vlan.name))
    }
    paths.push(path)
  }
  const [links] = await listAll<Api.Network>(`api/v1/networks?vrf=default&cidr=${LINK_POOL.cidr}`)
  if (links?.description !== MARK) return
  for (const block of await listAll<Api.Allocation>(`api/v1/allocations?network_id=${links.id}`))
    if (block.description !== MARK)
      others.push(named(block.allocated_cidr ?? block.ip, block.description))
  paths.push(`api/v1/ip-pools/${LINK_POOL.name}`)
}

async function addNetwork(
  { others, steps, paths }: Removal,
  { id, cidr, description, tags, ranges = [] }: Api.NetworkInTree,
  reservations: readonly Api.Reservation[],
): Promise<void> {
  const sample = sampleNetworks.find(({ fields }) => fields.cidr === cidr && tags.includes(TAG))
  if (!sample) others.push(named(cidr, description))
  for (const host of await listAll<Api.Allocation>(`api/v1/allocations?network_id=${id}`)) {
    if (!sample?.hosts?.some(({ ip, hostname }) => ip === host.ip && hostname === host.hostname))
      others.push(named(host.ip, host.hostname))
    steps.push({ release: { id: host.id } })
  }
  for (const reservation of reservations.filter(({ network_id }) => network_id === id)) {
    const { ip, reason } = reservation
    if (reason !== RESERVATION_REASON || !sample?.reserved?.includes(ip))
      others.push(named(reservation.cidr ?? ip, reason))
    paths.push(`api/v1/reservations/${reservation.id}`)
  }
  for (const range of ranges) {
    if (range.name !== RANGE_NAME || range.first !== sample?.range?.first)
      others.push(named(`${range.first} – ${range.last}`, range.name))
    steps.push({ delete_range: { id: range.id } })
  }
  paths.push(`api/v1/networks/${id}`)
}

/** Removes only what the plan lists: a network to which something was added since is refused. */
export async function removeSample({ steps, paths }: Removal): Promise<void> {
  await applyInBatches(steps)
  for (const path of paths) await call('DELETE', path)
  await queryClient.invalidateQueries()
}
