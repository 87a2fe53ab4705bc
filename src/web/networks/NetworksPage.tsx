import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Loading } from '../look/Loading'
import { FirstNetwork } from './FirstNetwork'
import { NetworkTree } from './NetworkTree'
import { SampleData } from './SampleData'
import { useOpenTree } from './useOpenTree'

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
