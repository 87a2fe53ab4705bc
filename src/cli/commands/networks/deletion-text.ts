// The lines of a preview that describe what is deleted together with a site or network.
import type { Api } from '../../../client/index.js'
import { counted } from '../../confirm.js'
import { listed } from './network-impact.js'

export function deletedContentsLines(contents: Api.DeletedContents): string[] {
  const { counts } = contents
  const vlanNames = (vlans: readonly Api.AffectedVlan[]): string[] =>
    vlans.map(({ pool, value, name }) => `${pool}/${value}${name ? ` (${name})` : ''}`)
  const otherNetworks = contents.remaining_networks.map(({ cidr }) => cidr)
  return [
    ...countsLine('release', {
      allocation: counts.allocations,
      reservation: counts.reservations,
      'address hold': counts.holds,
    }),
    ...countsLine('delete ', {
      range: counts.ranges,
      pool: counts.pools,
      'DHCP scope': counts.dhcp_scopes,
    }),
    ...namesLine('delete ', 'VLAN', vlanNames(contents.vlans)),
    ...namesLine('delete ', 'VLAN pool', contents.vlan_pools),
    ...namesLine('keep   ', 'network', otherNetworks).map(line => `${line} (of another site)`),
    ...namesLine('keep   ', 'shared VLAN', vlanNames(contents.remaining_vlans)),
    ...spellingLines(contents),
    'DNS zones stay. The deletion can be undone until any of these addresses is reused.',
  ]
}

export function spellingLines({ spellings }: { readonly spellings: readonly string[] }): string[] {
  const labels = spellings.map(value => JSON.stringify(value)).join(', ')
  return labels === '' ? [] : [`The site's label is spelled ${labels}.`]
}

function countsLine(verb: string, countByNoun: Readonly<Record<string, number>>): string[] {
  const parts = Object.entries(countByNoun).flatMap(([noun, count]) =>
    count > 0 ? counted(count, noun) : [],
  )
  return parts.length === 0 ? [] : [`  ${verb} ${parts.join(', ')}`]
}

function namesLine(verb: string, noun: string, names: readonly string[]): string[] {
  const count = names.length
  return count === 0 ? [] : [`  ${verb} ${listed({ count, first: names }, noun, String)}`]
}
