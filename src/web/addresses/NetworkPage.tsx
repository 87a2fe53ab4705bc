import { Button } from '@mantine/core'
import { type ReactNode, useMemo } from 'react'
import { readNetwork, type TreeNode } from '../networks/tree/tree'
import { useBranch } from '../networks/tree/tree-query'
import { GrantsNote } from '../parts/GrantsNote'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps, useLocation } from '../ui/route'
import { AddressesPage } from './AddressesPage'
import { opensAsNetworks } from './first-view'
import { NetworkOfNetworks } from './NetworkOfNetworks'
import { useNetworkDetails } from './queries'

/** One network: its addresses, or the networks in it. */
export function NetworkPage({ subpath: id }: PageProps): ReactNode {
  const { query } = useLocation()
  const branch = useBranch(id)
  if (branch === undefined) return <Loading />
  if (!branch) return <OutsidePage id={id} />
  const { cidr, name } = branch.network
  const asksForAddresses = ['a', 'addresses', 'range', 'dhcp', 'view', 'state'].some(name =>
    query.has(name),
  )
  const showsNetworks = query.has('networks') || (opensAsNetworks(branch) && !asksForAddresses)
  return (
    <>
      <title>{`${cidr} ${name} · ipam`}</title>
      {showsNetworks ? (
        <NetworkOfNetworks key={id} branch={branch} />
      ) : (
        <AddressesPage key={id} branch={branch} />
      )}
    </>
  )
}

/** The hidden network that holds the addresses outside any other. It is not in the tree. */
function OutsidePage({ id }: { readonly id: string }): ReactNode {
  const { data, isPending } = useNetworkDetails(id)
  const branch = useMemo((): TreeNode | undefined => {
    if (!data?.outside) return undefined
    const network = readNetwork({ ...data, used: 0, reserved: 0, free: 0, strip: '' })
    return { network, depth: 0, parent: null, children: [] }
  }, [data])
  if (isPending) return <Loading />
  if (!branch)
    return (
      <p className="nothing">
        {t('noSuchNetwork')}
        <GrantsNote />{' '}
        <Button variant="subtle" onClick={() => navigate('')}>
          {t('networks')}
        </Button>
      </p>
    )
  return (
    <>
      <title>{`${t('outsideAnyNetwork')} · ipam`}</title>
      <AddressesPage key={id} branch={branch} isOutside />
    </>
  )
}
