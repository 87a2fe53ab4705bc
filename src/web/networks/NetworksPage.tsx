import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { FirstNetwork } from './FirstNetwork'
import { SampleData } from './sample/SampleData'
import { NetworkTree } from './tree/NetworkTree'
import { useOpenTree } from './tree/useOpenTree'

export function NetworksPage(): ReactNode {
  const tree = useOpenTree()
  return (
    <>
      <title>{`${t('networks')} · ipam`}</title>
      <h1 className="unseen">{t('networks')}</h1>
      {!tree && <Loading />}
      {tree && (tree.forest.roots.size > 0 ? <NetworkTree tree={tree} /> : <FirstNetwork />)}
      {tree && <SampleData forest={tree.forest} />}
    </>
  )
}
