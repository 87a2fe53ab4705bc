// The cluster page: fault tolerance, each node's role, and membership changes in progress.
import './cluster.css'
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useHasPermission, useSession } from '../api/session'
import { List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps } from '../ui/route'
import { AddNode } from './AddNode'
import { Attention } from './Attention'
import { Backups } from './Backups'
import { columnsFor } from './columns'
import { MembershipProgress } from './MembershipProgress'
import { NodeLinks } from './NodeLinks'
import { NodePanel } from './NodePanel'
import { OpenInvitations } from './OpenInvitations'
import { PausedExpiry } from './PausedExpiry'
import { RemainingNodes } from './RemovedNode'
import { RuleFailures } from './RuleFailures'
import { SecretChange } from './SecretChange'
import { healthHeadline } from './status'
import { UpgradeHold } from './UpgradeHold'
import { useStatus } from './useStatus'

export function ClusterPage({ subpath }: PageProps): ReactNode {
  const status = useStatus()
  const isAdmin = useHasPermission('admin')
  const isStandalone = useSession()?.mode === 'standalone'
  if (!status) return <Loading />
  if (status.removed)
    return (
      <SummaryPage title={t('cluster')} headline={healthHeadline(status)}>
        <p>
          <RemainingNodes status={status} />
        </p>
      </SummaryPage>
    )
  const close = (): void => navigate('cluster')
  const selected = status.members.find(({ node_id }) => String(node_id) === subpath)
  const panel =
    subpath === 'add' && isAdmin ? (
      <AddNode status={status} onClose={close} />
    ) : (
      selected && <NodePanel key={subpath} member={selected} status={status} onClose={close} />
    )
  return (
    <SummaryPage title={t('cluster')} headline={healthHeadline(status)} panel={panel}>
      {isAdmin && (
        <div className="bar">
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('cluster/add')}>
            {t('addNode')}
          </Button>
        </div>
      )}
      <Attention status={status} />
      <RuleFailures status={status} />
      <PausedExpiry />
      <UpgradeHold status={status} />
      {isStandalone && <p className="quiet">{t('singleNodeAdvice')}</p>}
      <List
        label={t('nodesList')}
        className="nodes"
        rows={status.members}
        columns={columnsFor(status)}
        keyOf={({ node_id }) => node_id}
        isSelected={member => member === selected}
      />
      <MembershipProgress status={status} />
      <SecretChange status={status} />
      <OpenInvitations status={status} />
      <NodeLinks status={status} />
      <Backups status={status} />
    </SummaryPage>
  )
}
