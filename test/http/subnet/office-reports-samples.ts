// Sample data for the tests of reports and the audit log.
import type { Command } from '../../../src/ledger/index.js'
import type { OfficeHarness } from './office.js'

export const DAY_MS = 86_400_000

/**
 * Creates 192.168.1.0/24 with a gateway, single addresses and a range, and an IPv6 network. A day later, on 2024-01-16,
 * it allocates one more address, releases the manager's allocation and reserves an address.
 */
export async function addSampleData(office: OfficeHarness): Promise<void> {
  const { gateway } = office.harness
  const subnet = { gateway: '192.168.1.1', vlanId: 100, location: null, customFields: {} }
  const network = { vrf: 'default', cidr: '192.168.1.0/24', description: 'office', tags: [] }
  apply(office, { type: 'subnet.create', ...network, subnet })
  await office.harness.call('POST', '/api/v1/networks', { cidr: '2001:db8::/64' })
  await allocate(office, {
    hostname: 'server01',
    description: '=1+1',
    mac_address: 'AA-BB-CC-DD-EE-FF',
    device_type: 'server',
    location: '机房A',
    assigned_to: '张三',
    tags: ['production'],
    custom_fields: { department: 'IT部门' },
  })
  await allocate(office, { count: 4 })
  const manager = await office.token('manager')
  const managersAllocation = { network_id: 'net-1', hostname: 'mine' }
  await office.callWithToken(manager, 'POST', '/api/v1/allocations', managersAllocation)
  gateway.timeMs += DAY_MS
  await allocate(office, {})
  apply(office, { type: 'allocation.release', id: 3, ifRevision: null })
  const ip = '192.168.1.50'
  const fields = { reason: 'for later', expiresMs: null }
  apply(office, { type: 'reservation.create', uid: 'uid-1', vrf: 'default', ip, ...fields })
}

export function apply({ harness }: OfficeHarness, command: Command): void {
  const outcome = harness.gateway.apply(command)
  if (!outcome.ok) throw new Error(JSON.stringify(outcome))
}

async function allocate({ harness }: OfficeHarness, body: object): Promise<void> {
  const { status, text } = await harness.call('POST', '/api/v1/allocations', {
    network_id: 'net-1',
    ...body,
  })
  if (status !== 201) throw new Error(text)
}
