// Adds the sample data for new users.
import { Action } from '../../api/action'
import { call } from '../../api/call'
import { queryClient } from '../../api/client'
import type { Body } from '../../api/request'
import { withdrawWarnings } from '../../api/warnings'
import { readWholeList } from '../../parts/useData'
import {
  BLOCKS,
  LINK_POOL,
  MARK,
  RANGE_NAME,
  RECORDS,
  RESERVATION_REASON,
  type SampleNetwork,
  sampleNetworks,
  TAG,
  VLAN_POOL,
  VRF,
  ZONE,
} from './sample-plan'

/** Steps per transaction. */
const STEPS_MAX = 200

export type Step = Body<'POST', '/api/v1/transactions'>['steps'][number]
/** The ids of the VLANs that have been allocated, by VLAN number. */
type VlanIds = Map<string, string>

export async function createSample(): Promise<void> {
  const action = new Action()
  const vlanIds: VlanIds = new Map()
  const outermost = sampleNetworks.slice(0, BLOCKS.length)
  try {
    // The console offers the removal as soon as a sample network exists, so these come before everything else.
    for (const network of outermost) await createNetwork(network, vlanIds, action)
    await createPools(action)
    for (const network of sampleNetworks.slice(BLOCKS.length))
      await createNetwork(network, vlanIds, action)
    await createZone(action)
    await makeHistory()
  } finally {
    await queryClient.invalidateQueries()
  }
}

async function createPools(action: Action): Promise<void> {
  const description = MARK
  const vlanRange = { kind: 'vlan', range_start: 100, range_end: 299 } as const
  const link = { allocate_block: { pool: LINK_POOL.name, prefix_length: 31, description } }
  await applyInBatches(action, [
    { create_number_pool: { name: VLAN_POOL, description, ...vlanRange } },
    { create_pool: { ...LINK_POOL, description, pool_type: 'ipv4' } },
    link,
    link,
  ])
}

async function createNetwork(
  sample: SampleNetwork,
  vlanIds: VlanIds,
  action: Action,
): Promise<void> {
  const { fields, vlan, hosts = [], reserved = [], range, scopeDnsServer } = sample
  if (vlan && !vlanIds.has(vlan.value)) {
    const { id } = await call(
      {
        method: 'POST',
        path: '/api/v1/number-pools/{name}/allocate',
        params: { name: VLAN_POOL },
        body: { ...vlan, description: MARK },
      },
      { action },
    )
    vlanIds.set(vlan.value, id)
  }
  const body = { ...fields, vlan: vlan && vlanIds.get(vlan.value), vrf: VRF, tags: [TAG] }
  const { id: network_id } = await call(
    { method: 'POST', path: '/api/v1/networks', body },
    { action },
  )
  await applyInBatches(action, [
    ...hosts.map(host => ({ allocate: { network_id, ...host } })),
    ...reserved.map(ip => ({ reserve: { network_id, ip, reason: RESERVATION_REASON } })),
  ])
  if (!range) return
  const { id: rangeId } = await call(
    {
      method: 'POST',
      path: '/api/v1/ranges',
      body: { network_id, name: RANGE_NAME, ...range },
    },
    { action },
  )
  if (!scopeDnsServer) return
  // The request that creates the scope also disables it, so that no node ever serves it.
  await call(
    {
      method: 'PUT',
      path: '/api/v1/networks/{id}/dhcp',
      params: { id: network_id },
      body: { enabled: false, ranges: [rangeId], dns_servers: [scopeDnsServer], domain: ZONE.name },
    },
    { action, ifMatch: null },
  )
}

async function createZone(action: Action): Promise<void> {
  await call(
    { method: 'POST', path: '/api/v1/zones', body: { ...ZONE, networks: BLOCKS } },
    { action },
  )
  const params = { name: ZONE.name }
  for (const body of RECORDS)
    await call({ method: 'POST', path: '/api/v1/zones/{name}/records', params, body }, { action })
}

/** Makes a few everyday changes, each as an action of its own, so that History has edits to compare and a release to undo. */
async function makeHistory(): Promise<void> {
  const changes: Record<string, (id: string) => Step> = {
    'ham-web-5': id => ({ update: { id, description: 'Mail server' } }),
    'ham-web-7': id => ({ release: { id } }),
    'sha-web-5': id => ({ update: { id, description: 'Intranet' } }),
  }
  const hosts = sampleNetworks.flatMap(network => network.hosts ?? [])
  for (const [hostname, stepFor] of Object.entries(changes)) {
    const ip = hosts.find(host => host.hostname === hostname)?.ip
    const found = await readWholeList({ path: '/api/v1/allocations', query: { ip, vrf: VRF } })
    await applyInBatches(
      new Action(),
      found.filter(host => host.hostname === hostname).map(({ id }) => stepFor(id)),
    )
  }
}

export async function applyInBatches(action: Action, steps: readonly Step[]): Promise<void> {
  for (let index = 0; index < steps.length; index += STEPS_MAX) {
    const { warnings } = await call(
      {
        method: 'POST',
        path: '/api/v1/transactions',
        body: { steps: steps.slice(index, index + STEPS_MAX) },
      },
      { action },
    )
    // They concern only the sample's own hosts, such as the other address of a host that is being released.
    withdrawWarnings(warnings)
  }
}
