import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Loading } from '../look/Loading'
import { navigate, type PageProps, useLocation } from '../look/route'
import { useNetworkTree } from '../networks/tree-query'
import { AddressesPage } from './AddressesPage'
import { NetworkOfNetworks } from './NetworkOfNetworks'

/** One network: its addresses, or the networks in it. */
export function NetworkPage({ subpath: id }: PageProps): ReactNode {
  // The tree of all networks, undefined while loading. A branch is one network with its children.
  const forest = useNetworkTree()
  const { query } = useLocation()
  const branch = forest?.byId.get(id)
  if (!forest) return <Loading />
  if (!branch)
    return (
      <p className="nothing">
        {t('noSuchNetwork')}{' '}
        <Button variant="subtle" onClick={() => navigate('')}>
          {t('networks')}
        </Button>
      </p>
    )
  const { cidr, name } = branch.network
  // A network with children shows them, unless the URL selects an address (`?a=`) or asks for `?addresses`.
  const showsNetworks = branch.children.length > 0 && !query.has('a') && !query.has('addresses')
  return (
    <>
      <title>{`${cidr} ${name} · ipam`}</title>
      {showsNetworks ? <NetworkOfNetworks branch={branch} /> : <AddressesPage branch={branch} />}
    </>
  )
}
