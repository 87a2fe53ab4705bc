import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Loading } from '../look/Loading'
import { FirstNetwork } from './FirstNetwork'
import { NetworkTree } from './NetworkTree'
import { SampleData } from './SampleData'
import { useNetworkTree } from './tree-query'

export function NetworksPage(): ReactNode {
  // The network trees of all VRFs; undefined while loading.
  const forest = useNetworkTree()
  return (
    <>
      <title>{`${t('networks')} · ipam`}</title>
      <h1 className="unseen">{t('networks')}</h1>
      {!forest && <Loading />}
      {forest && (forest.roots.size > 0 ? <NetworkTree forest={forest} /> : <FirstNetwork />)}
      {forest && <SampleData forest={forest} />}
    </>
  )
}
