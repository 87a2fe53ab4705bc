// Connects the jobs that raise alerts about the cluster, unserved DHCP scopes and stopped sources to a running member.
import {
  jobWakeups,
  ServingJob,
  SourceJob,
  type TroubleFindings,
  TroubleJob,
} from '../../effects/index.js'
import { isDhcpOn, NOWHERE } from '../../ledger/index.js'
import { systemClock } from '../../raft/index.js'
import {
  attentionSeverities,
  examineCluster,
  healthOf,
  isScopeServed,
  nonVoterIdsOf,
  type Service,
} from '../../service/index.js'
import { addNonVoterGauges, addToleranceGauge } from '../metrics/peer-metrics.js'
import type { NodeResources, RunningMember } from '../node-resources.js'

type Findings = TroubleFindings & { readonly term: number; readonly failuresTolerated: number }

/** They also run while effects are off, as after a restore. @returns a function that stops them */
export function startHealthJobs(
  { config, state: { store }, log }: NodeResources,
  { gateway, driver, registry }: RunningMember,
  service: Service,
): () => void {
  const afterMs = config.alertsAfterMs
  const common = {
    gateway,
    isLeader: () => driver.roleStatus().role === 'leader',
    onWake: jobWakeups(store, driver),
    clock: systemClock,
    log,
  }
  // A scrape must not wait for other nodes, so it reports the latest periodic examination of this term.
  let latest: Findings | null = null
  addToleranceGauge(registry, () =>
    common.isLeader() && latest?.term === driver.status().term ? latest.failuresTolerated : null,
  )
  addNonVoterGauges(registry, config.nodeId, () => {
    const cluster = store.reads.cluster()
    const memberIds = (cluster?.members ?? []).map(({ nodeId }) => nodeId)
    return { memberIds, nonVoterIds: nonVoterIdsOf({ raft: driver.status(), cluster }) }
  })
  const troubles = new TroubleJob(
    { afterMs },
    {
      ...common,
      examine: async () => {
        latest = await findTroubles(service)
        return latest
      },
      openAlerts: () => store.reads.openAlertsOf(NOWHERE),
    },
  )
  const serving = new ServingJob(
    { everyMs: Math.min(config.reviewAlertsEveryMs, afterMs / 2), afterMs },
    {
      ...common,
      scopes: () => store.reads.plan.scopes().filter(isDhcpOn),
      isServed: network => isScopeServed(service, network),
      openAlerts: networkId => store.reads.openAlertsOf(networkId),
    },
  )
  const sources = new SourceJob({
    ...common,
    sources: () => store.reads.sources.all(),
    openAlerts: () => store.reads.openAlertsOf(NOWHERE),
    entryTimeMs: () => driver.entryTimeMs(),
  })
  return () => {
    sources.close()
    troubles.close()
    serving.close()
  }
}

async function findTroubles(service: Service): Promise<Findings | null> {
  const examination = await examineCluster(service)
  if (examination.leader === null) return null
  const { attention, failuresTolerated } = healthOf(examination)
  return {
    term: examination.leader.term,
    failuresTolerated,
    troubles: attention.map(item => ({ ...item, severity: attentionSeverities[item.code] })),
    isComplete: examination.reports.every(({ facts }) => facts !== undefined),
  }
}
