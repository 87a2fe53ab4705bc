// The dashboard: totals, the fullest subnets and recent activity. Computed from memory, once per applied index.

import { DEFAULT_VRF_ID } from '../../../../ledger/index.js'
import {
  type ChangePosition,
  type ChangeRow,
  type Reads,
  TimeSlicer,
  type View,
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
/** After every this many subnets, check whether it is time to yield to other requests. */
const SUBNETS_PER_CHECK = 64

const writeDashboard = jsonWriter(Dashboard)

type CacheEntry = { readonly revision: number; readonly text: Promise<string> }
const cache = new WeakMap<View, CacheEntry>()

/** Returns JSON. Requests at the same applied index share one result. */
export function dashboardJson(call: Call): Promise<string> {
  const { view } = call
  const revision = view.appliedIndex()
  const cached = cache.get(view)
  if (cached !== undefined && cached.revision === revision) return cached.text
  const text = dashboardOf(call)
  const entry = { revision, text }
  cache.set(view, entry)
  // Do not cache failures.
  text.catch(() => {
    if (cache.get(view) === entry) cache.delete(view)
  })
  return text
}

async function dashboardOf({ app, view }: Call): Promise<string> {
  const { reads } = view
  const slicer = new TimeSlicer(app.clock, new AbortController().signal)
  const { sums, fullest } = await summarizeSubnets(reads, slicer)
  return writeDashboard({
    summary: Summary.toObject(sums),
    subnet_utilization: fullest.subnets.map(SubnetUtilization.toObject),
    recent_activities: recentActivities(reads),
  })
}

async function summarizeSubnets(reads: Reads, slicer: TimeSlicer) {
  const [sums, fullest] = [new SubnetTotals(), new FullestSubnets(FULLEST_SUBNETS_MAX)]
  let visited = 0
  for (const network of reads.networksInTreeOrder(DEFAULT_VRF_ID)) {
    const usage = reads.figures(network.id)
    if (usage !== null) {
      sums.add(network, usage)
      fullest.add(network, usage)
    }
    visited += 1
    const pause = visited % SUBNETS_PER_CHECK === 0 ? slicer.pauseIfDue() : null
    if (pause !== null) await pause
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
