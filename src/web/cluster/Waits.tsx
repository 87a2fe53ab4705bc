// Lets an admin resume lease expiry, which is paused for all leases after a restore and for some after an outage.
import type { ReactNode } from 'react'
import { call } from '../api/call'
import { client } from '../api/client'
import { useMay } from '../api/session'
import { showNotice } from '../look/Notice'
import { t } from '../look/words'
import { ActionButton } from '../parts/Act'
import { useData } from '../parts/useData'

const EFFECTS = 'api/v1/effects'
const CLOCK = 'api/v1/cluster/clock'
const effectsKey = ['effects']
const clockKey = ['clock']

export function PausedExpiry(): ReactNode {
  const isAdmin = useMay('admin')
  const effects = useData<{ enabled: boolean }>(effectsKey, EFFECTS, isAdmin)
  const waiting = useData<{ waiting: number }>(clockKey, CLOCK, isAdmin)?.waiting ?? 0
  const switchEffects = async (enabled: boolean): Promise<void> => {
    await call('POST', EFFECTS, { enabled })
    await client.invalidateQueries({ queryKey: effectsKey })
  }
  const start = async (): Promise<void> => {
    await switchEffects(true)
    showNotice(t('leasesEndAgain'), () => switchEffects(false))
  }
  /** `keep` extends leases by the length of the outage; `count` counts the outage against them. */
  const decide = async (standstill: 'count' | 'keep'): Promise<void> => {
    await call('POST', CLOCK, { standstill })
    await client.invalidateQueries({ queryKey: clockKey })
    showNotice(t(standstill === 'keep' ? 'timeGivenBack' : 'endedNow'))
  }
  return (
    <>
      {effects?.enabled === false && (
        <section className="waits">
          <p>{t('noLeaseEnds')}</p>
          <ActionButton work={start}>{t('letLeasesEnd')}</ActionButton>
        </section>
      )}
      {isAdmin && waiting > 0 && (
        <section className="waits">
          <p>{t('endedMeanwhile', { n: waiting })}</p>
          <ActionButton work={() => decide('keep')}>{t('giveTimeBack')}</ActionButton>
          <ActionButton work={() => decide('count')}>{t('endThemNow')}</ActionButton>
        </section>
      )}
    </>
  )
}
