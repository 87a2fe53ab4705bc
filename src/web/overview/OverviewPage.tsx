// What needs attention: a summary sentence, then lists with the most urgent first.
import './overview.css'
import { lazy, type ReactNode, Suspense } from 'react'
import { useSession } from '../api/session'
import type { Allocation } from '../api/types'
import { Loading } from '../look/Loading'
import { t } from '../look/words'
import { useForest } from '../networks/forest'
import { useUnreadNotifications } from '../places/notices'
import { Conflicts } from './Conflicts'
import { LeasesEnding, ReservationsEnding, type Reserved } from './EndingNext'
import { countOf, useConflicts, useEnding, useFilling } from './figures'
import { Latest } from './Latest'
import { NearlyFull } from './NearlyFull'
import { Troubles } from './Troubles'

export function OverviewPage(): ReactNode {
  const nearlyFullNetworks = useFilling()
  const conflicts = useConflicts()
  // The leases and reservations that expire soonest.
  const leases = useEnding<Allocation>('allocations')
  const reservations = useEnding<Reserved>('reservations')
  const hasNetworks = useForest()?.byId.size !== 0
  // Wait for all responses, so the summary does not change while it is being read.
  if (!nearlyFullNetworks || !conflicts || !leases || !reservations) return <Loading />
  // The parts of the summary sentence. `text` is a translation key.
  const counts = [
    { sectionId: 'full', n: nearlyFullNetworks.length, text: 'networksNearlyFull' },
    { sectionId: 'leases', n: countOf(leases), text: 'leasesExpireSoon' },
    { sectionId: 'conflicts', n: countOf(conflicts), text: 'addressesInConflict' },
  ] as const
  return (
    <div className="overview">
      <title>{`${t('overview')} · ipam`}</title>
      <Troubles
        troubles={counts.filter(({ n }) => n !== 0)}
        emptyText={hasNetworks ? 'allHaveRoom' : 'noNetworks'}
      />
      <Notifications />
      <div className="columns">
        {(conflicts.rows.length > 0 || nearlyFullNetworks.length > 0) && (
          <div>
            {conflicts.rows.length > 0 && <Conflicts found={conflicts.rows} />}
            {nearlyFullNetworks.length > 0 && <NearlyFull filling={nearlyFullNetworks} />}
          </div>
        )}
        {(leases.rows.length > 0 || reservations.rows.length > 0) && (
          <div>
            {leases.rows.length > 0 && <LeasesEnding found={leases.rows} />}
            {reservations.rows.length > 0 && <ReservationsEnding found={reservations.rows} />}
          </div>
        )}
        <Latest />
      </div>
    </div>
  )
}

const ForYou = lazy(async () => ({ default: (await import('../places/ForYou')).ForYou }))

/** The user's notifications. Loaded lazily, because most users have none. */
function Notifications(): ReactNode {
  const isSignedIn = useSession()?.user != null
  if (useUnreadNotifications(isSignedIn).length === 0) return null
  return (
    <Suspense>
      <ForYou />
    </Suspense>
  )
}
