import type { ReactNode } from 'react'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import type { VlanNetworks } from './vlans'

export function NetworkLinks({ networks }: { readonly networks: VlanNetworks }): ReactNode {
  if (networks.length === 0) return null
  return (
    <ul className="vlan-networks">
      {networks.map(({ id, cidr, vrf }) => (
        <li key={id}>
          <Link to={`networks/${id}`} className="mono above">
            <Unbroken>{cidr}</Unbroken>
          </Link>{' '}
          <span className="quiet">{vrf}</span>
        </li>
      ))}
    </ul>
  )
}
