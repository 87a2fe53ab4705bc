// The main `/api/v1` endpoints (the "core" API): networks, allocations, VRFs, the audit log and cluster status.

import { HOLD_HOURS_MAX } from '../../src/ledger/index.js'
import { openGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { Harness, harnessStarter } from './harness.js'

const start = harnessStarter()

t.test('the basic workflow, from creating a network to deleting it', async t => {
  const harness = await start(t)
  const network = await harness.call('POST', '/api/v1/networks', {
    cidr: '10.0.0.0/24',
    description: 'Test network',
  })
  t.equal(network.status, 201)
  t.match(network.json, {
    id: 'net-1',
    cidr: '10.0.0.0/24',
    description: 'Test network',
    tags: [],
    created_at: '2024-01-15T10:30:00Z',
  })
  const allocation = await harness.call('POST', '/api/v1/allocations', {
    network_id: network.json.id,
    hostname: 'test-server',
  })
  t.equal(allocation.status, 201)
  t.match(allocation.json, {
    id: 'alloc-1',
    network_id: 'net-1',
    ip: '10.0.0.1',
    end_ip: null,
    hostname: 'test-server',
    description: null,
    status: 'allocated',
    expires_at: null,
    released_at: null,
  })
  const stats = await harness.call('GET', '/api/v1/networks/net-1/stats')
  t.same(stats.json, {
    fullness: { size: 254, used: 1, free: 253, free_outside_ranges: 253, percent: 0.4 },
    network_id: 'net-1',
    total_ips: 254,
    allocated_ips: 1,
    reserved_ips: 0,
    available_ips: 253,
    utilization_percent: 0.4,
    first_available: '10.0.0.2',
    last_allocated: '10.0.0.1',
  })
  const inUse = await harness.call('DELETE', '/api/v1/networks/net-1')
  t.equal(inUse.status, 409)
  t.match(inUse.json, { code: 409, reason: 'network-in-use' })
  const released = await harness.call('POST', '/api/v1/allocations/alloc-1/release')
  t.equal(released.status, 204)
  t.equal(released.text, '')
  const again = await harness.call('POST', '/api/v1/allocations/alloc-1/release')
  t.match(again, { status: 409, json: { reason: 'allocation-ended' } })
  const past = await harness.call('GET', '/api/v1/allocations/alloc-1')
  t.match(past.json, { status: 'released', released_at: '2024-01-15T10:30:00Z' })
  t.equal((await harness.call('DELETE', '/api/v1/networks/net-1')).status, 204)
  t.equal((await harness.call('GET', '/api/v1/networks/net-1')).status, 404)
})

t.test('a count allocates one contiguous range, and the statistics reflect it', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '192.168.1.0/24' })
  const run = await harness.call('POST', '/api/v1/allocations', {
    network_id: 'net-1',
    count: 45,
    ttl_hours: 24,
  })
  t.match(run.json, {
    ip: '192.168.1.1',
    end_ip: '192.168.1.45',
    expires_at: '2024-01-16T10:30:00Z',
  })
  const stats = await harness.call('GET', '/api/v1/networks/net-1/stats')
  t.match(stats.json, {
    total_ips: 254,
    allocated_ips: 45,
    available_ips: 209,
    utilization_percent: 17.7,
    first_available: '192.168.1.46',
    last_allocated: '192.168.1.45',
  })
})

t.test('large IPv6 figures are exact integers', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '2001:db8::/32' })
  const stats = await harness.call('GET', '/api/v1/networks/net-1/stats')
  t.match(stats.text, `"total_ips":${2n ** 96n - 1n},`)
  t.match(stats.text, '"first_available":"2001:db8::1"')
})

t.test(
  'an allocation can be a specific address or a block, and can be tagged, changed and renewed',
  async t => {
    const harness = await start(t)
    await harness.call('POST', '/api/v1/networks', {
      cidr: '10.0.0.0/16',
      tags: ['prod', 'site=lab'],
    })
    const address = await harness.call('POST', '/api/v1/allocations', {
      network_id: 'net-1',
      ip: '10.0.7.9',
      count: 1,
      tags: ['web'],
    })
    t.match(address.json, { ip: '10.0.7.9', tags: ['web'], allocated_cidr: null })
    const block = await harness.call('POST', '/api/v1/allocations', {
      network_id: 'net-1',
      prefix_length: 24,
    })
    t.match(block.json, { ip: '10.0.1.0', end_ip: '10.0.1.255', allocated_cidr: '10.0.1.0/24' })
    const changed = await harness.call('PATCH', '/api/v1/allocations/alloc-1', {
      hostname: 'db-1.example.com',
      tags: null,
    })
    t.match(changed.json, { hostname: 'db-1.example.com', tags: [] })
    const renewed = await harness.call('POST', '/api/v1/allocations/alloc-1/renew', {
      ttl_hours: 0.5,
    })
    t.match(renewed.json, { expires_at: '2024-01-15T11:00:00Z' })
    t.match(renewed.headers.get('ipam-warnings'), '"code":"expiry-added"')
    t.notOk('warnings' in renewed.json, "the field would shift the columns of the CLI's CSV")
    const permanent = await harness.call('POST', '/api/v1/allocations/alloc-1/renew', {
      ttl_hours: null,
    })
    t.match(permanent.json, { expires_at: null })
  },
)

t.test(
  'a network can be created as the next free child or in a VRF, and can be changed',
  async t => {
    const harness = await start(t)
    await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/16' })
    const child = await harness.call('POST', '/api/v1/networks', {
      parent: 'net-1',
      prefix_length: 24,
    })
    t.match(child, { status: 201, json: { cidr: '10.0.0.0/24', vrf: 'default' } })
    const changed = await harness.call('PATCH', '/api/v1/networks/net-2', {
      hold_hours: 2,
      description: 'x',
    })
    t.match(changed, { status: 200, json: { hold_hours: 2, description: 'x' } })
    const longest = await harness.call('PATCH', '/api/v1/networks/net-2', {
      hold_hours: HOLD_HOURS_MAX,
    })
    t.match(longest, { status: 200, json: { hold_hours: 87_600 } })
    const vrf = await harness.call('POST', '/api/v1/vrfs', { name: 'blue' })
    t.match(vrf, { status: 201, json: { id: 'vrf-2', name: 'blue' } })
    const sameCidr = await harness.call('POST', '/api/v1/networks', {
      cidr: '10.0.0.0/16',
      vrf: 'blue',
    })
    t.match(sameCidr, { status: 201, json: { vrf: 'blue' } })
    const listed = await harness.call('GET', '/api/v1/networks?vrf=blue')
    t.same(
      listed.json.map((network: { id: string }) => network.id),
      [sameCidr.json.id],
    )
    t.equal((await harness.call('GET', '/api/v1/networks?vrf=red')).status, 404)
    t.match(await harness.call('PATCH', '/api/v1/vrfs/vrf-2', { name: 'green' }), {
      json: { name: 'green' },
    })
    t.match(await harness.call('GET', '/api/v1/vrfs/vrf-2'), { json: { name: 'green' } })
    t.equal((await harness.call('GET', '/api/v1/vrfs')).json.length, 2)
    t.equal((await harness.call('DELETE', '/api/v1/vrfs/vrf-2')).status, 409)
    t.equal((await harness.call('DELETE', `/api/v1/networks/${sameCidr.json.id}`)).status, 204)
    t.equal((await harness.call('DELETE', '/api/v1/vrfs/vrf-2')).status, 204)
  },
)

t.test('a bulk request applies all of its steps or none', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/29' })
  const done = await harness.call('POST', '/api/v1/allocations/bulk', {
    steps: [
      { allocate: { network_id: 'net-1', hostname: 'a' } },
      { allocate: { network_id: 'net-1', count: 2 } },
      { release: { id: 'alloc-1' } },
    ],
  })
  t.equal(done.status, 201)
  t.same(
    done.json.allocations.map((row: { ip: string; status: string }) => [row.ip, row.status]),
    [
      ['10.0.0.1', 'allocated'],
      ['10.0.0.2', 'allocated'],
      ['10.0.0.1', 'released'],
    ],
  )
  const refused = await harness.call('POST', '/api/v1/allocations/bulk', {
    steps: [{ allocate: { network_id: 'net-1' } }, { allocate: { network_id: 'net-1', count: 6 } }],
  })
  t.match(refused, {
    status: 409,
    json: { reason: 'step-refused', step: 1, step_reason: 'no-space' },
  })
  t.equal((await harness.call('GET', '/api/v1/allocations')).json.length, 1)
})

t.test('host bits are cleared and the canonical form is returned', async t => {
  const harness = await start(t)
  for (const [input, canonical] of [
    ['10.1.2.3/8', '10.0.0.0/8'],
    ['2001:0DB8:0:0::1/64', '2001:db8::/64'],
    ['192.0.2.1/32', '192.0.2.1/32'],
    ['0.0.0.0/0', '0.0.0.0/0'],
  ] as const) {
    const created = await harness.call('POST', '/api/v1/networks', { cidr: input })
    t.equal(created.json.cidr, canonical, input)
  }
})

t.test('the audit log describes each change, newest first', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '192.168.1.0/24', hold_hours: 1 })
  await harness.call('POST', '/api/v1/allocations', {
    network_id: 'net-1',
    hostname: 'web-server-01',
    ttl_hours: 1,
  })
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', count: 3 })
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', prefix_length: 28 })
  await harness.call('PATCH', '/api/v1/allocations/alloc-2', { description: 'x' })
  await harness.call('POST', '/api/v1/allocations/alloc-2/renew', { ttl_hours: 3 })
  await harness.call('POST', '/api/v1/allocations/alloc-2/release')
  harness.gateway.timeMs += 3_600_000
  harness.gateway.apply({ type: 'expire', rowsMax: 100 })
  harness.gateway.timeMs += 3_600_000
  harness.gateway.apply({ type: 'expire', rowsMax: 100 })
  const audit = await harness.call('GET', '/api/v1/audit')
  const lines = audit.json.map(
    (entry: { action: string; resource: string; details: string }) =>
      `${entry.action} ${entry.resource} ${entry.details}`,
  )
  t.same(lines.reverse(), [
    'cluster_created cluster Created cluster 100',
    'vrf_created vrf-1 Created VRF default',
    'network_created net-1 Created network 192.168.1.0/24',
    'ip_allocated alloc-1 Allocated 192.168.1.1 to web-server-01',
    'ip_allocated alloc-2 Allocated 192.168.1.2-192.168.1.4',
    'ip_allocated alloc-3 Allocated 192.168.1.16/28',
    'ip_updated alloc-2 Updated 192.168.1.2-192.168.1.4',
    'ip_renewed alloc-2 Renewed 192.168.1.2-192.168.1.4 until 2024-01-15T13:30:00Z',
    'ip_released alloc-2 Released 192.168.1.2-192.168.1.4',
    'ip_expired alloc-1 Expired 192.168.1.1 of web-server-01',
    ...lines.slice(-2),
  ])
  t.match(lines.at(-1), /^ip_hold_ended alloc-1 Freed 192.168.1.1,/)
  t.equal(audit.json[0].user, 'system')
  t.equal((await harness.call('GET', '/api/v1/audit?limit=2')).json.length, 2)
  for (const limit of ['0', '-1', 'abc', '10001', '1.5'])
    t.equal(
      (await harness.call('GET', `/api/v1/audit?limit=${limit}`)).status,
      400,
      `limit=${limit}`,
    )
})

t.test('the audit log returns up to `limit` entries, 100 by default', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/16' })
  for (let count = 0; count < 600; count++)
    harness.gateway.apply({
      type: 'allocation.create',
      networkId: 1,
      place: { count: 1 },
      hostname: null,
      description: null,
      tags: [],
      ttlMs: null,
    })
  const audit = await harness.call('GET', '/api/v1/audit?limit=10000')
  // The other three entries are the creation of the cluster, the default VRF and the network.
  t.equal(audit.json.length, 603)
  t.equal((await harness.call('GET', '/api/v1/audit')).json.length, 100)
})

t.test('cluster status shows this node, the members and the leader', async t => {
  const harness = new Harness(await openGateway(t))
  harness.raftStatus = {
    ...harness.raftStatus,
    role: 'leader',
    term: 7,
    leaderId: 1,
    commit: 42,
    lastIndex: 44,
    membership: { voters: [1, 2], votersOutgoing: [], learners: [3], learnersNext: [] },
  }
  harness.gateway.view = {
    ...harness.gateway.view,
    lastIndex: 44,
    progress: [
      { nodeId: 1, state: 'replicate', match: 44, active: true },
      { nodeId: 2, state: 'replicate', match: 40, active: true },
      { nodeId: 3, state: 'snapshot', match: 0, active: false },
    ],
  }
  await harness.start()
  t.teardown(() => harness.server.close())
  for (const path of ['/api/v1/cluster/status', '/cluster/status']) {
    const status = await harness.call('GET', path)
    t.match(status.json, {
      node_id: 1,
      cluster_id: 100,
      cluster_uuid: 'c-1',
      role: 'leader',
      raft_state: 'StateLeader',
      leader_id: 1,
      term: 7,
      commit_index: 42,
      applied_index: 1,
    })
    t.match(status.json.members, [
      { node_id: 1, addr: 'n1.example.com:5001', role: 'leader', lag: 0 },
      { node_id: 2, addr: 'n2.example.com:5002', role: 'follower', match_index: 40, lag: 4 },
      { node_id: 3, addr: '', role: 'learner', lag: 44, active: false, progress: 'snapshot' },
    ])
  }
  const hash = await harness.call('GET', '/api/v1/cluster/state-hash')
  t.match(hash.json, { applied_index: 1, hash: /^[0-9a-f]{64}$/ })
})

t.test('every Raft role has a name in the status', async t => {
  for (const [role, roleName, state] of [
    ['follower', 'follower', 'StateFollower'],
    ['candidate', 'candidate', 'StateCandidate'],
    ['pre-candidate', 'candidate', 'StatePreCandidate'],
  ] as const) {
    const harness = new Harness(await openGateway(t))
    harness.raftStatus = { ...harness.raftStatus, role }
    await harness.start()
    const { json } = await harness.call('GET', '/api/v1/cluster/status')
    t.match(json, { role: roleName, raft_state: state, leader_id: null })
    await harness.server.close()
  }
})

t.test("the status shows each member's machine, and a wrong clock stands out", async t => {
  const harness = new Harness(await openGateway(t))
  harness.raftStatus = {
    ...harness.raftStatus,
    membership: { voters: [1, 2, 3], votersOutgoing: [], learners: [], learnersNext: [] },
  }
  const machine = (name: string, clockAheadMs: number) => {
    return { name, diskUsedBytes: 3e9, diskTotalBytes: 8e9, clockAheadMs }
  }
  harness.gateway.facts = new Map([
    [1, machine('rack-1', 0)],
    [2, machine('rack-2', 840)],
    [3, machine('rack-3', 843)],
  ])
  await harness.start()
  t.teardown(() => harness.server.close())
  const { json } = await harness.call('GET', '/api/v1/cluster/status')
  t.match(json, {
    change: null,
    members: [
      // Clock offsets are relative to the median. The harness says that every peer was last heard from 61 ms ago.
      { name: 'rack-1', heard_ms: 0, clock_offset_ms: -840, disk_total_bytes: 8e9 },
      { name: 'rack-2', heard_ms: 61, clock_offset_ms: 0, disk_used_bytes: 3e9 },
      { name: 'rack-3', clock_offset_ms: 3 },
    ],
  })
})

t.test('a node that runs alone is a cluster of one', async t => {
  const harness = new Harness(await openGateway(t))
  harness.mode = 'standalone'
  harness.raftStatus = {
    ...harness.raftStatus,
    role: 'leader',
    leaderId: 1,
    membership: { voters: [1], votersOutgoing: [], learners: [], learnersNext: [] },
  }
  await harness.start()
  t.teardown(() => harness.server.close())
  const { status, json } = await harness.call('GET', '/api/v1/cluster/status')
  t.equal(status, 200)
  t.match(json, { leader_id: 1, change: null, members: [{ node_id: 1, role: 'leader' }] })
  t.equal(json.members.length, 1)
})

t.test('in standalone mode the other cluster endpoints return 404', async t => {
  const harness = new Harness(await openGateway(t))
  harness.mode = 'standalone'
  await harness.start()
  t.teardown(() => harness.server.close())
  for (const [method, path, body] of [
    ['GET', '/cluster/status', undefined],
    ['GET', '/api/v1/cluster/state-hash', undefined],
    ['POST', '/api/v1/cluster/nodes', { node_id: 4, addr: 'n4:5004' }],
    ['DELETE', '/api/v1/cluster/nodes/4', undefined],
  ] as const) {
    const answer = await harness.call(method, path, body)
    t.match(answer, { status: 404, json: { error: 'not in cluster mode', code: 404 } }, path)
  }
  t.equal((await harness.call('GET', '/api/v1/health')).json.cluster_mode, false)
})
