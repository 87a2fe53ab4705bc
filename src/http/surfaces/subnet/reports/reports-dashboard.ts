// The dashboard: totals, the fullest subnets and recent activity. Only the groups of networks whose usage has changed are
// summarized again.

import { DEFAULT_VRF_ID, type NetworkGroup } from '../../../../ledger/index.js'
import {
  type Access,
  type ChangePosition,
  type ChangeRow,
  GroupSummaries,
  type Reads,
} from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { FullestSubnets, SubnetTotals } from './reports-figures.js'
import { Activity, Dashboard, SubnetUtilization, Summary } from './reports-schemas.js'

const FULLEST_SUBNETS_MAX = 10
const ACTIVITIES_MAX = 10
/** Batch size and overall limit when scanning history for recent activity. */
const CHANGES_PER_READ = 100
const CHANGES_MAX = 1000

const writeDashboard = jsonWriter(Dashboard)

type SubnetSummary = { readonly sums: SubnetTotals; readonly fullest: FullestSubnets }

const groupSummaries = new GroupSummaries<SubnetSummary>('usage', summarizeGroup)

export async function dashboardJson(call: Call): Promise<string> {
  const sums = new SubnetTotals()
  const fullest = firstEmptySubnets(call.view.reads)
  await groupSummaries.visit(call.access, summary => {
    sums.addAll(summary.sums)
    for (const subnet of summary.fullest.subnets) fullest.offer(subnet)
  })
  return writeDashboard({
    summary: Summary.toObject(sums),
    subnet_utilization: fullest.subnets.map(SubnetUtilization.toObject),
    recent_activities: recentActivities(call.view.reads),
  })
}

/** An empty subnet can be among the fullest only if it is one of the first in address order. */
function firstEmptySubnets(reads: Reads): FullestSubnets {
  const empty = new FullestSubnets(FULLEST_SUBNETS_MAX)
  let visited = 0
  for (const network of reads.networksInTreeOrder(DEFAULT_VRF_ID)) {
    if (++visited > FULLEST_SUBNETS_MAX) break
    const usage = reads.figures(network.id)
    if (usage?.allocated === 0n) empty.add(network, usage)
  }
  return empty
}

function summarizeGroup(group: NetworkGroup, { view: { reads } }: Access): SubnetSummary {
  const sums = new SubnetTotals()
  const fullest = new FullestSubnets(FULLEST_SUBNETS_MAX)
  for (const network of group) {
    const usage = network.vrfId === DEFAULT_VRF_ID ? reads.figures(network.id) : null
    if (usage === null) continue
    sums.add(network, usage)
    if (usage.allocated > 0n) fullest.add(network, usage)
  }
  return { sums, fullest }
}

function recentActivities(reads: Reads) {
  const activities: object[] = []
  let position: ChangePosition | null = null
  for (let scanned = 0; scanned < CHANGES_MAX; scanned += CHANGES_PER_READ) {
    const changes: readonly ChangeRow[] = reads.changesBefore(position, CHANGES_PER_READ)
    for (const change of changes) {
      if (!isActivity(change)) continue
      activities.push(Activity.toObject(change))
      if (activities.length === ACTIVITIES_MAX) return activities
    }
    const last = changes.at(-1)
    if (last === undefined || changes.length < CHANGES_PER_READ) break
    position = last
  }
  return activities
}

function isActivity({ entity, before, after }: ChangeRow): boolean {
  if (entity === 'reservation') return true
  return entity === 'allocation' && (after ?? before)?.vrf_id === DEFAULT_VRF_ID
}
