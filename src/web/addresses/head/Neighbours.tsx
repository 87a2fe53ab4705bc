import { ActionIcon, Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { queryClient } from '../../api/client'
import { nameWithSite } from '../../networks/network-choices'
import { childCountOf, type TreeNode } from '../../networks/tree/tree'
import { type TreePart, treeOptions, useTreePart } from '../../networks/tree/tree-query'
import { Icon } from '../../ui/Icon'
import { t } from '../../ui/i18n'
import { useKeys } from '../../ui/keys'
import { showError } from '../../ui/Notice'
import { navigate } from '../../ui/route'

/** There may be thousands of siblings, so only the nearest are listed. */
const SHOWN_MAX = 50

/** `branch` is the current network, as a node in the tree of networks. */
type Props = { readonly branch: TreeNode }

/** A menu of sibling networks. `[` and `]` go to the previous and next network. */
export function Neighbours({ branch }: Props): ReactNode {
  const { network } = branch
  const forest = useTreePart({ beside: network.id })
  const isCurrent = (node: TreeNode): boolean => node.network.id === network.id
  const siblings =
    forest?.byId.get(network.id)?.parent?.children ?? forest?.roots.get(network.vrf) ?? []
  const first = Math.max(0, siblings.findIndex(isCurrent) - SHOWN_MAX / 2)
  const goToNeighbour = (offset: number): boolean => {
    // Not limited to siblings: go from leaf to leaf, or from parent to parent, across the whole tree.
    const go = ({ byId }: TreePart): void => {
      const sameKind = [...byId.values()].filter(isSameKindAs(branch))
      const next = sameKind[sameKind.findIndex(isCurrent) + offset]
      if (next) navigate(`networks/${next.network.id}`)
    }
    // The key may be pressed before the neighbours are loaded.
    queryClient
      .fetchQuery(treeOptions({ beside: network.id }))
      .then(go, error => showError(error.message))
    return true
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
  (other: TreeNode): boolean =>
    childCountOf(other) > 0 === childCountOf(branch) > 0
