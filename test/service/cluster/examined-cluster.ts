// Builds the examination of a cluster from what differs from a healthy one, and judges it.
import type { LeaderView } from '../../../src/gateway/index.js'
import type { ClusterIdentity } from '../../../src/ledger/index.js'
import {
  type Examination,
  healthOf,
  type MemberReport,
} from '../../../src/service/cluster/health.js'

export const DAY_MS = 24 * 3_600_000
export const NOW_MS = 1000 * DAY_MS
export const facts = { name: 'rack', diskUsedBytes: 5e9, diskTotalBytes: 20e9, clockAheadMs: 0 }
export const software = { program: '1.0.0', commandVersion: 15 }

export type Day = {
  readonly voters?: readonly number[]
  readonly learners?: readonly number[]
  readonly dead?: readonly number[]
  readonly leader?: Partial<LeaderView> | null
  /** What is special about node 2. */
  readonly report?: Partial<MemberReport>
  readonly progress?: Partial<LeaderView['progress'][number]>
  readonly cluster?: Partial<ClusterIdentity>
  readonly more?: Partial<Examination>
}

/** Node 1 leads, and is asked. */
export function health(day: Day) {
  const { voters = [1, 2, 3], learners = [], dead = [] } = day
  const ids = [...voters, ...learners]
  const membership = { voters, learners, votersOutgoing: [], learnersNext: [] }
  const progress = ids.map(nodeId => ({
    nodeId,
    state: 'replicate' as const,
    match: 5000,
    active: !dead.includes(nodeId),
    ...(nodeId === 2 && day.progress),
  }))
  const view = { ...membership, leaderId: 1, term: 1, lastIndex: 5000, progress, clocksAheadMs: 0 }
  return healthOf({
    nodeId: 1,
    raft: { membership } as unknown as Examination['raft'],
    leader: day.leader === null ? null : { ...view, ...day.leader },
    cluster: { clusterId: 1, clusterUuid: 'c', members: [], ...day.cluster },
    setAside: [],
    reports: ids.map(nodeId => ({
      nodeId,
      answers: !dead.includes(nodeId),
      facts: dead.includes(nodeId) ? undefined : facts,
      clockOffsetMs: 0,
      software,
      ...(nodeId === 2 && day.report),
    })),
    isRemoved: false,
    canInvite: true,
    wallMs: NOW_MS,
    ...day.more,
  })
}
