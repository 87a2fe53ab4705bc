import type { ReactNode } from 'react'
import { useNetwork } from '../networks/tree/tree-query'

/** The network's VRF, unless it is the default one: the same address may be listed for several. */
export function VrfMark({ networkId }: { readonly networkId: string | null }): ReactNode {
  const vrf = useNetwork(networkId)?.vrf ?? 'default'
  return vrf !== 'default' && <span className="quiet">{vrf} </span>
}
