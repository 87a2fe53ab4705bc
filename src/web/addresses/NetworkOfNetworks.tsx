import { type ReactNode, useMemo } from 'react'
import { t } from '../look/i18n'
import { useKeys } from '../look/keys'
import { Link } from '../look/Link'
import { BlockMap } from '../networks/BlockMap'
import { NetworkTree } from '../networks/NetworkTree'
import { buildNetworkTree, type Network, type TreeNode } from '../networks/tree'
import { goUp, NetworkHead } from './NetworkHead'

/** The page of a network that contains other networks. It shows them as a map drawn to scale, next to a tree. */
export function NetworkOfNetworks({ branch }: { readonly branch: TreeNode }): ReactNode {
  const forest = useMemo(() => buildNetworkTree(flattenBranch(branch)), [branch])
  const back = (): void => goUp(branch)
  useKeys({ Escape: back })
  return (
    <div className="network-page">
      <NetworkHead branch={branch}>
        <Link to={`networks/${branch.network.id}?addresses`} className="other-view">
          {t('addresses')}
        </Link>
      </NetworkHead>
      <div className="halves">
        <BlockMap branch={branch} />
        <NetworkTree forest={forest} isCompact />
      </div>
    </div>
  )
}

function flattenBranch({ network, children }: TreeNode): Network[] {
  return [network, ...children.flatMap(flattenBranch)]
}
