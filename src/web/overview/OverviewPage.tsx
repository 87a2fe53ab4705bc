// What needs attention: a summary sentence, then lists with the most urgent first.
import '../parts/parts.css'
import './overview.css'
import { lazy, type ReactNode, Suspense } from 'react'
import { useReadsAll, useSession } from '../api/session'
import { useStatus } from '../cluster/useStatus'
import { useFreshScopes } from '../dhcp/scopes'
import { isTroubled, scopeTroubles } from '../dhcp/troubles'
import { useTreePart } from '../networks/tree/tree-query'
import { useUnreadNotifications } from '../regions/notices'
import { useSeenCounts } from '../sightings/sightings'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { ClusterTroubles } from './ClusterTroubles'
import { Conflicts } from './Conflicts'
import { LeasesEnding, ReservationsEnding } from './EndingNext'
import { countOf, useConflicts, useExpiringSoon, useNearlyFullNetworks } from './figures'
import { NearlyFull } from './NearlyFull'
import { RecentChanges } from './RecentChanges'
import { SeenByScans, unsettledIn } from './SeenByScans'
import { StoppedSources, useStoppedSources } from './StoppedSources'
import { StoppedWebhooks, useStoppedWebhooks } from './StoppedWebhooks'
import { TroubledScopes } from './TroubledScopes'
import { Troubles } from './Troubles'

/** The DHCP page lists the others. */
const SCOPES_PER_STATE = 24

export function OverviewPage(): ReactNode {
  const nearlyFullNetworks = useNearlyFullNetworks()
  const scopes = useFreshScopes({ per_state: SCOPES_PER_STATE })?.filter(isTroubled)
  const conflicts = useConflicts()
  // The leases and reservations that expire soonest.
  const leases = useExpiringSoon('allocations')
  const reservations = useExpiringSoon('reservations')
  const unsettled = useSeenCounts()?.filter(counts => unsettledIn(counts) > 0)
  const hasNetworks = useTreePart({ limit: 1 })?.byId.size !== 0
  const noNetworks = useSession()?.confined ? 'noNetworkAccess' : 'noNetworks'
  const stoppedSources = useStoppedSources()
  const stoppedWebhooks = useStoppedWebhooks()
  const status = useStatus()
  // Wait for all responses but the status, which a sick cluster gives late or never, so the summary does not change while it is being read.
  if (!scopes || !nearlyFullNetworks || !conflicts || !leases || !reservations || !unsettled)
    return <Loading />
  const attention = status?.attention ?? []
  const ofScopes = scopeTroubles(scopes).map(trouble => ({ sectionId: 'scopes', ...trouble }))
  const ofCluster = {
    sectionId: 'cluster',
    n: attention.length,
    text: 'clusterNeedsAttention',
  } as const
  const clusterList = status && attention.length > 0 && <ClusterTroubles status={status} />
  // Only clients that get no answer at all are more urgent than the cluster.
  const hasOutage = scopes.some(({ served }) => !served)
  // The parts of the summary sentence. `text` is a translation key.
  const counts = [
    ...(hasOutage ? [...ofScopes, ofCluster] : [ofCluster, ...ofScopes]),
    { sectionId: 'full', n: nearlyFullNetworks.length, text: 'networksNearlyFull' },
    { sectionId: 'leases', n: countOf(leases), text: 'leasesExpireSoon' },
    { sectionId: 'conflicts', n: countOf(conflicts), text: 'addressesInConflict' },
    { sectionId: 'sources', n: stoppedSources.length, text: 'sourcesStopped' },
    { sectionId: 'webhooks', n: stoppedWebhooks.length, text: 'webhooksStopped' },
    {
      sectionId: 'seen',
      n: unsettled.reduce((sum, each) => sum + unsettledIn(each), 0),
      text: 'seenAddressesDiffer',
    },
  ] as const
  return (
    <div className="overview">
      <title>{`${t('overview')} · ipam`}</title>
      <Troubles
        troubles={counts.filter(({ n }) => n !== 0)}
        emptyText={hasNetworks ? 'allHaveRoom' : noNetworks}
      />
      <Notifications />
      <div className="columns">
        {[
          attention,
          scopes,
          conflicts.rows,
          nearlyFullNetworks,
          unsettled,
          stoppedSources,
          stoppedWebhooks,
        ].some(list => list.length > 0) && (
          <div>
            {!hasOutage && clusterList}
            {scopes.length > 0 && <TroubledScopes scopes={scopes} />}
            {hasOutage && clusterList}
            {conflicts.rows.length > 0 && <Conflicts found={conflicts} />}
            {stoppedSources.length > 0 && <StoppedSources sources={stoppedSources} />}
            {stoppedWebhooks.length > 0 && <StoppedWebhooks webhooks={stoppedWebhooks} />}
            {unsettled.length > 0 && <SeenByScans networks={unsettled} />}
            {nearlyFullNetworks.length > 0 && <NearlyFull filling={nearlyFullNetworks} />}
          </div>
        )}
        {(leases.rows.length > 0 || reservations.rows.length > 0) && (
          <div>
            {leases.rows.length > 0 && <LeasesEnding found={leases} />}
            {reservations.rows.length > 0 && <ReservationsEnding found={reservations} />}
          </div>
        )}
        <RecentChanges />
      </div>
    </div>
  )
}

const UnreadNotifications = lazy(async () => ({
  default: (await import('../regions/UnreadNotifications')).UnreadNotifications,
}))

/** The user's notifications. Loaded lazily, because most users have none. */
function Notifications(): ReactNode {
  if (useUnreadNotifications(useReadsAll()).recent.length === 0) return null
  return (
    <Suspense>
      <UnreadNotifications />
    </Suspense>
  )
}
