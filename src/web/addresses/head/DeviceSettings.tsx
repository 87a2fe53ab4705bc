// The line of a network's page that has what one needs to configure a device.
import { Fragment, type ReactNode } from 'react'
import { canHaveScope } from '../../dhcp/scope'
import { depthIn, useScopes } from '../../dhcp/scopes'
import { useVlans } from '../../networks/choices'
import { parseBlock } from '../../networks/cidr'
import { type Network, networksIn } from '../../networks/tree/tree'
import { useTreePart } from '../../networks/tree/tree-query'
import { t } from '../../ui/i18n'
import { Link } from '../../ui/Link'
import { Unbroken } from '../../ui/Unbroken'
import { useNetworkDetails } from '../queries'
import { areOnSameVlan, broadcastOf, netmaskOf } from './device-settings'
import { HeadFact } from './HeadFact'

const OTHER_NETWORKS_MAX = 8

export function DeviceSettings({ network }: { readonly network: Network }): ReactNode {
  const { data: details } = useNetworkDetails(network.id)
  const dnsServers = useDnsServers(network).join(', ')
  const otherFamily = network.version === 4 ? 6 : 4
  const others = useNetworksOnVlan(network, otherFamily)
  return (
    <p className="device-settings">
      <HeadFact name={t('netmask')}>{addressesOf(netmaskOf(network))}</HeadFact>
      <HeadFact name={t('gateway')}>
        {network.gateway && (
          <>
            {addressesOf(network.gateway)} {details?.gateway_name}
          </>
        )}
      </HeadFact>
      <HeadFact name={t('broadcastAddress')}>{addressesOf(broadcastOf(network))}</HeadFact>
      <HeadFact name={t('dhcpDnsServers')}>{addressesOf(dnsServers)}</HeadFact>
      <HeadFact name={t('familyOnVlan', { family: `IPv${otherFamily}` })}>
        {others.length > 0 &&
          others.map(({ id, cidr }, index) => (
            <Fragment key={id}>
              {index > 0 && ', '}
              <Link to={`networks/${id}`} className="text-link">
                {addressesOf(cidr)}
              </Link>
            </Fragment>
          ))}
      </HeadFact>
    </p>
  )
}

function addressesOf(text: string | null | undefined): ReactNode {
  if (!text) return null
  return (
    <span className="mono">
      <Unbroken>{text}</Unbroken>
    </span>
  )
}

/** Those of the network's DHCP scope, or else of the nearest scope around it, even if that is switched off. */
function useDnsServers(network: Network): readonly string[] {
  const scopes = useScopes({ covering: network.id }, canHaveScope(network)) ?? []
  const [nearest] = scopes
    .map(scope => ({ scope, depth: depthIn(scope, network) ?? -1 }))
    .filter(({ depth }) => depth >= 0)
    .sort((a, b) => a.depth - b.depth)
  return nearest?.scope.dns_servers ?? []
}

/** A named VLAN lists its networks. Those that have only its number are searched for, the nearest first. */
function useNetworksOnVlan(network: Network, family: 4 | 6): Pick<Network, 'id' | 'cidr'>[] {
  const { id, vrf, vlan, vlanRef } = network
  const named = useVlans({ id: vlanRef }, vlanRef !== undefined).find(each => each.id === vlanRef)
  const nearest = useTreePart(
    { q: `vlan ${vlan}`, family, vrf, near: id, limit: OTHER_NETWORKS_MAX },
    vlan !== null,
  )
  const found = [
    ...networksIn(nearest).filter(other => areOnSameVlan(network, other)),
    ...(named?.networks ?? []),
  ].filter(({ cidr }) => parseBlock(cidr)?.version === family)
  return [...new Map(found.map(other => [other.id, other])).values()].slice(0, OTHER_NETWORKS_MAX)
}
