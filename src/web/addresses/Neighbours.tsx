import { ActionIcon, Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { useKeys } from '../look/keys'
import { navigate } from '../look/route'
import { nameWithSite } from '../networks/network-choices'
import type { TreeNode } from '../networks/tree'
import { useNetworkTree } from '../networks/tree-query'

/** There may be thousands of siblings, so only the nearest are listed. */
const SHOWN_MAX = 50

/** `branch` is the current network, as a node in the tree of networks. */
type Props = { readonly branch: TreeNode }

/** A menu of sibling networks. `[` and `]` go to the previous and next network. */
export function Neighbours({ branch }: Props): ReactNode {
  const forest = useNetworkTree()
  const { parent, network } = branch
  const siblings = parent?.children ?? forest?.roots.get(network.vrf) ?? []
  const first = Math.max(0, siblings.indexOf(branch) - SHOWN_MAX / 2)
  const goToNeighbour = (offset: number): boolean => {
    // Not limited to siblings: go from leaf to leaf, or from parent to parent, across the whole tree.
    const sameKind = [...(forest?.byId.values() ?? [])].filter(isSameKindAs(branch))
    const next = sameKind[sameKind.indexOf(branch) + offset]
    if (next) navigate(`networks/${next.network.id}`)
    return next !== undefined
  }
  useKeys({ '[': () => goToNeighbour(-1), ']': () => goToNeighbour(1) })
  if (siblings.length < 2) return null
  return (
    <Menu position="bottom-start" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
      <Menu.Target>
        <ActionIcon aria-label={t('siblingNetworks')} title={`${t('siblingNetworks')}  [  ]`}>
          <Icon name="down" />
        </ActionIcon>
      </Menu.Target>
      <Menu.Dropdown className="neighbours">
        {siblings.slice(first, first + SHOWN_MAX).map(({ network: sibling }) => (
          <Menu.Item
            key={sibling.id}
            aria-current={sibling.id === network.id || undefined}
            onClick={() => navigate(`networks/${sibling.id}`)}
          >
            <span className="mono">{sibling.cidr}</span> {nameWithSite(sibling)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  )
}

/** Matches leaves if `branch` is a leaf, and parent networks otherwise. */
const isSameKindAs =
  (branch: TreeNode) =>
  ({ children }: TreeNode): boolean =>
    children.length > 0 === branch.children.length > 0
