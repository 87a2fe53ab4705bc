// Lets an admin resume lease expiry. It is paused for all leases after a restore, and after an outage for those that
// ran out while the cluster was down. Automatic allocation also waits for an admin after a restore or a recovery.

import type { ReactNode } from 'react'
import { AskFirst } from '../addresses/AskFirst'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { useHasPermission } from '../api/session'
import { ActionButton } from '../parts/ActionButton'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

/** "Effects" are the leader's background tasks, such as lease expiry and webhooks. They are off after a restore. */
const effectsKey = ['effects']
const clockKey = ['clock']

export function PausedExpiry(): ReactNode {
  const isAdmin = useHasPermission('admin')
  const effects = useData(effectsKey, { path: '/api/v1/effects' }, isAdmin)
  const clock = useData(clockKey, { path: '/api/v1/cluster/clock' }, isAdmin)
  const overdueCount = clock?.waiting ?? 0
  const resumeExpiry = async (): Promise<void> => {
    await call({ method: 'POST', path: '/api/v1/effects', body: { enabled: true } })
    await queryClient.invalidateQueries({ queryKey: effectsKey })
    showNotice(t('expiryResumed'))
  }
  const confirmData = async (): Promise<void> => {
    await call({ method: 'POST', path: '/api/v1/cluster/confirm-data' })
    await queryClient.invalidateQueries({ queryKey: effectsKey })
    showNotice(t('dataConfirmed'))
  }
  /** `keep` extends leases by the length of the outage; `count` counts the outage against them. */
  const resolveOutage = async (standstill: 'count' | 'keep'): Promise<void> => {
    await call({ method: 'POST', path: '/api/v1/cluster/clock', body: { standstill } })
    await queryClient.invalidateQueries({ queryKey: clockKey })
    showNotice(t(standstill === 'keep' ? 'leasesExtended' : 'expiringNow'))
  }
  return (
    <>
      {effects?.data_confirmed === false && (
        <section className="waits">
          <p>{t('allocationWaits')}</p>
          <ActionButton work={confirmData}>{t('confirmData')}</ActionButton>
        </section>
      )}
      {effects?.enabled === false && (
        <section className="waits">
          <p>{t('restoredExpiryPaused')}</p>
          <AskFirst
            preview={null}
            label={t('resumeLeaseExpiry')}
            question={t('askResumeExpiry')}
            work={resumeExpiry}
          />
        </section>
      )}
      {isAdmin && overdueCount > 0 && (
        <section className="waits">
          <p>{t('expiredDuringOutage', { n: overdueCount })}</p>
          {clock?.standstill_seconds !== 0 && (
            <ActionButton work={() => resolveOutage('keep')}>{t('extendByDowntime')}</ActionButton>
          )}
          <ActionButton work={() => resolveOutage('count')}>{t('expireNow')}</ActionButton>
        </section>
      )}
    </>
  )
}
