// Commands that store what a take-over, or an import's apply, later carries out.
import type { Command } from '../../src/ledger/index.js'

export function wishing(places: string) {
  const customFields = { dhcp_shares_wire_with: places }
  return { gateway: null, vlanId: null, location: null, customFields }
}

export function editWire(id: number, places: string | null): Command {
  const customFields = { dhcp_shares_wire_with: places }
  return { type: 'subnet.update', id, ifRevision: null, set: { customFields } }
}

export function markRun(id: number, ...moreTags: string[]): Command {
  const tags = ['status=dhcp', ...moreTags]
  return { type: 'allocation.update', id, ifRevision: null, set: { tags } }
}

export function importOf(uid: string, ...ips: string[]): Command {
  const steps = ips.map((ip, row) => ({
    row,
    command: { type: 'allocation.create', vrf: 'default', place: { ip } },
  }))
  return {
    type: 'import.create',
    uid,
    name: null,
    about: '{}',
    partCount: 1,
    stepCount: ips.length,
    rows: '',
    steps: JSON.stringify(steps),
  }
}
