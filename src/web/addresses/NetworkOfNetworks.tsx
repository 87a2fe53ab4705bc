import { Button } from '@mantine/core'
import { type ReactNode, useMemo } from 'react'
import { useMay } from '../api/rights'
import { BlockMap } from '../networks/BlockMap'
import { NetworkTree } from '../networks/tree/NetworkTree'
import type { TreeNode } from '../networks/tree/tree'
import { useOpenTree } from '../networks/tree/useOpenTree'
import { t } from '../ui/i18n'
import { useKeys } from '../ui/keys'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import { AddressList } from './AddressList'
import { goUp, NetworkHead } from './head/NetworkHead'
import { useCounts } from './queries'
import { useRanges } from './ranges/ranges'
import { useAddressList } from './useAddressList'

/** The page of a network that contains other networks, or may: a map drawn to scale, a tree, and its own hosts. */
export function NetworkOfNetworks({ branch }: { readonly branch: TreeNode }): ReactNode {
  const tree = useOpenTree(branch.network.id)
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
        <div className="networks-and-hosts">
          {tree ? <NetworkTree tree={tree} /> : <Loading />}
          <OwnHosts branch={branch} />
        </div>
      </div>
    </div>
  )
}

/** The addresses and ranges that lie in none of the inner networks. */
function OwnHosts({ branch }: { readonly branch: TreeNode }): ReactNode {
  const { network } = branch
  const mayAllocate = useMay('allocate', network)
  const next = useCounts(network)?.next_ip
  const listed = useAddressList(branch, useRanges(network), { state: undefined, filter: '' })
  const items = useMemo(
    () => listed.items?.filter(({ holder, range }) => range || (holder && !holder.network)) ?? [],
    [listed.items],
  )
  if (items.length === 0 && !(mayAllocate && next)) return null
  return (
    <div className={`own-hosts${items.length > 0 ? ' filled' : ''}`}>
      <header>
        <h2>{t('ownHosts')}</h2>
        {mayAllocate && next && (
          <Button variant="default" onClick={() => navigate(`networks/${network.id}?a=${next}`)}>
            {t('allocate')}&ensp;<span className="mono">{next}</span>
          </Button>
        )}
      </header>
      {items.length > 0 && (
        <AddressList network={network} listed={{ ...listed, items }} selected={undefined} />
      )}
    </div>
  )
}
