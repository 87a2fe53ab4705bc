// What `ipam dhcp set` and `show` say of a scope's state: who serves it, and what keeps clients from addresses.
import type { Api, Client } from '../../../client/index.js'
import { rangeText } from '../../names.js'
import { formatCell, formatFields } from '../../output/output.js'
import { localTime } from '../../output/times.js'
import { servedRanges } from './dhcp-ranges.js'
import { settingLines } from './dhcp-settings.js'

export const EFFECTS_OFF =
  'Background jobs are off, as after a restore, so no lease expires. To start them: ipam effects on'

export function servedByText({ served_by: servers }: Api.DhcpScope): string {
  return servers
    .map(({ node_id: id, address, via }) =>
      via === 'wire' ? `node ${id} at ${address}` : `node ${id} through a relay`,
    )
    .join(', ')
}

/** An enabled scope that no node serves is not called "on", because its clients get no address. */
export function stateOf(scope: Api.DhcpScope): string {
  if (!scope.enabled) return 'off'
  return scope.not_served_reason ? 'configured' : 'on'
}

function probingText({ probing, served_by, unprobed_offers: count }: Api.DhcpScope): string {
  const unable = served_by.filter(node => !node.can_probe).map(node => node.node_id)
  const words = {
    on: unable.length === 0 ? 'on' : `on, but not possible on node ${unable.join(', ')}`,
    off: 'off',
    impossible:
      'not possible: install fping, and under systemd the drop-in low-ports.conf, and let its pings through the firewall',
    'all-answer':
      'of no use: every address answers, as with proxy ARP; --no-ping-check switches it off',
  }[probing]
  return count > 0 ? `${words}; unprobed offers of this node: ${count}` : words
}

/** A sentence for each thing that the operator should know. */
export function notesOf(scope: Api.DhcpScope): string[] {
  const { cidr, not_served_reason: reason, unsure_until: until, fill, probing } = scope
  const meanwhile =
    probing === 'on' ? 'new clients get only probed addresses' : 'new clients may have to wait'
  const ranges = scope.fill_rule
    ? `The ranges of the rule ${formatCell(scope.fill_rule)}`
    : 'Its ranges'
  const service = !scope.enabled
    ? [`Its settings are kept. To switch it on: ipam dhcp enable ${cidr}`]
    : [
        reason && `However, clients get no answer. ${reason}`,
        fill === 'full' && `${ranges} are full: a new client gets no address.`,
        fill === 'nearly-full' && `${ranges} are nearly full: ${scope.fill_free} left.`,
      ]
  return [
    ...service,
    scope.leases_outside_ranges > 0 &&
      `Leases outside its ranges, which are not renewed: ${scope.leases_outside_ranges}.`,
    scope.effects_off && EFFECTS_OFF,
    until &&
      `It is in a safety period until ${localTime(until)}, as a restore or recovery may have lost leases: ${meanwhile}. To end that now: ipam dhcp resume ${cidr}`,
  ].filter(note => typeof note === 'string')
}

export async function describe(client: Client, scope: Api.DhcpScope): Promise<string> {
  const { cidr, size, free } = scope
  const ranges = await servedRanges(client, scope)
  const fields = Object.entries({
    ranges: ranges.map(rangeText).join(', ') || 'none: only static addresses are served',
    leases: `${scope.lease_count - scope.leases_outside_ranges}; ${free} of ${size} addresses are free`,
    ...settingLines(scope),
    rules: scope.rules.map(({ name }) => name).join(', '),
    'same segment': scope.wire.join(', '),
    probing: probingText(scope),
    'served by': servedByText(scope),
  }).filter(([, value]) => value)
  const lines = [`DHCP is ${stateOf(scope)} for ${cidr}.`, formatFields(Object.fromEntries(fields))]
  return [...lines, ...notesOf(scope)].join('\n')
}
