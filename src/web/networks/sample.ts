// Sample data for new users. It has its own VRF and is removed all at once.

import { call, callPage } from '../api/call'
import { queryClient } from '../api/client'
import type { Allocation, Api, NetworkAddresses } from '../api/types'
import { TAG, VRF } from './SampleData'
import type { NetworkTreeData } from './tree'

/** Steps per bulk request. */
const STEPS_MAX = 200

/** `x` is the second octet of the site's 10.x.0.0/16. */
type Site = { readonly code: string; readonly name: string; readonly x: number }
const sites: readonly Site[] = [
  { code: 'ham', name: 'Hamburg', x: 1 },
  { code: 'sha', name: 'Shanghai', x: 2 },
]
/** One /24 of each site. `host` is the host name prefix, and `used` the number of addresses to allocate. */
type Subnet = { readonly name: string; readonly host: string; readonly used: number }
const subnets: readonly Subnet[] = [
  { name: 'Servers', host: 'web', used: 70 },
  { name: 'Office', host: 'desk', used: 232 },
  { name: 'Phones', host: 'phone', used: 24 },
]
const DAY_HOURS = 24

export async function createSample(): Promise<void> {
  await call('POST', 'api/v1/vrfs', { name: VRF, description: 'Sample data' })
  await createNetwork('10.0.0.0/8', 'Example Ltd., all sites')
  for (const site of sites) {
    await createNetwork(`10.${site.x}.0.0/16`, site.name)
    for (const [thirdOctet, subnet] of subnets.entries())
      await createSubnet(site, subnet, thirdOctet)
  }
  await queryClient.invalidateQueries()
}

async function createSubnet({ code, x }: Site, subnet: Subnet, thirdOctet: number): Promise<void> {
  const firstOctets = `10.${x}.${thirdOctet}`
  const network_id = await createNetwork(`${firstOctets}.0/24`, subnet.name)
  const attributes = {
    gateway: `${firstOctets}.1`,
    vlan_id: 100 * x + 10 * thirdOctet,
    location: code.toUpperCase(),
  }
  await call('PATCH', `api/v1/networks/${network_id}`, attributes)
  const hosts = Array.from({ length: subnet.used }, (_, n) => ({
    allocate: {
      network_id,
      // Where there is room, leave every ninth address free, to mimic a network where hosts come and go.
      ip: `${firstOctets}.${subnet.used > 200 ? n + 10 : n + 10 + Math.floor(n / 8)}`,
      hostname: `${subnet.host}-${n + 1}.${code}`,
      // Every 25th host is a lease.
      ...(n % 25 === 3 && { ttl_hours: DAY_HOURS }),
    },
  }))
  await applyInBatches(hosts)
  const reserve = [245, 246, 247].map(octet => ({
    reserve: { network_id, ip: `${firstOctets}.${octet}`, reason: 'New load balancer' },
  }))
  await applyInBatches(reserve)
}

async function createNetwork(cidr: string, description: string): Promise<string> {
  const body = { cidr, description, vrf: VRF, tags: [TAG] }
  return (await call<Api.Network>('POST', 'api/v1/networks', body)).id
}

async function applyInBatches(steps: readonly object[]): Promise<void> {
  for (let index = 0; index < steps.length; index += STEPS_MAX)
    await call('POST', 'api/v1/allocations/bulk', { steps: steps.slice(index, index + STEPS_MAX) })
}

/** Also removes anything the user added to the sample VRF. */
export async function removeSample({ byId }: NetworkTreeData): Promise<void> {
  const networks = [...byId.values()].filter(({ network }) => network.vrf === VRF)
  for (const { network } of networks.toReversed()) {
    await releaseEverythingIn(network.id)
    await call('DELETE', `api/v1/networks/${network.id}`)
  }
  const vrfs = await call<Api.Vrf[]>('GET', 'api/v1/vrfs')
  const vrf = vrfs.find(({ name }) => name === VRF)
  if (vrf) await call('DELETE', `api/v1/vrfs/${vrf.id}`)
  await queryClient.invalidateQueries()
}

async function releaseEverythingIn(networkId: string): Promise<void> {
  for (;;) {
    const path = `api/v1/allocations?network_id=${networkId}&limit=${STEPS_MAX}`
    const { rows } = await callPage<Allocation>(path)
    if (rows.length === 0) break
    await applyInBatches(rows.map(({ id }) => ({ release: { id } })))
  }
  const { taken } = await call<NetworkAddresses>('GET', `api/v1/networks/${networkId}/addresses`)
  const reserved = taken.filter(({ state }) => state === 'reserved')
  await applyInBatches(reserved.map(({ ip }) => ({ unreserve: { network_id: networkId, ip } })))
}
