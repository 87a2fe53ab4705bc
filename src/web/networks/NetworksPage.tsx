import type { ReactNode } from 'react'
import { Loading } from '../look/Loading'
import { t } from '../look/words'
import { FirstNetwork } from './FirstNetwork'
import { useForest } from './forest'
import { NetworkTree } from './NetworkTree'
import { SampleData } from './SampleData'

export function NetworksPage(): ReactNode {
  // The network trees of all VRFs; undefined while loading.
  const forest = useForest()
  return (
    <>
      <title>{`${t('networks')} · ipam`}</title>
      <h1 className="unseen">{t('networks')}</h1>
      {!forest && <Loading />}
      {forest && (forest.byId.size > 0 ? <NetworkTree forest={forest} /> : <FirstNetwork />)}
      {forest && <SampleData forest={forest} />}
    </>
  )
}
