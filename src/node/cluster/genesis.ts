// Proposes `genesis`, the first command, which creates the cluster's identity. Once all members are upgraded it is
// proposed again. That only raises the command version, which determines the commands that the log may contain.
import { randomUUID } from 'node:crypto'
import type { Gateway } from '../../gateway/index.js'
import { type ClusterMember, COMMAND_VERSION } from '../../ledger/index.js'
import type { Clock, Log, Raft } from '../../raft/index.js'
import type { StoreView } from '../../store/index.js'

export type GenesisDependencies = {
  readonly clusterId: number
  /** The initial members; null while unknown. */
  readonly members: () => readonly ClusterMember[] | null
  /** Highest command version that every member is known to support. */
  readonly versionLimit: () => number
  readonly raft: Raft
  readonly store: StoreView
  readonly gateway: Pick<Gateway, 'submit'>
  readonly clock: Pick<Clock, 'after'>
  readonly log: Log
}

const TIMEOUT_MS = 10_000
/** How often to check whether all members have been upgraded. */
const POLL_MS = 2_000

/** Any leader may propose it, since a duplicate is a no-op. Returns a function that stops trying. */
export function proposeGenesis(dependencies: GenesisDependencies): () => void {
  const { members, versionLimit, raft, store, clock, log } = dependencies
  let busy = false
  const attempt = async (): Promise<void> => {
    if (busy || raft.status().role !== 'leader' || store.hasFailed()) return
    const cluster = store.reads.cluster()
    const initialMembers = cluster === null ? members() : []
    if (initialMembers === null) return
    const version = versionLimit()
    if (cluster !== null && version <= (cluster.commandVersion ?? 1)) return
    busy = true
    try {
      await submitGenesis(dependencies, initialMembers, version)
    } catch (error) {
      if (cluster === null)
        log.warn(
          { error: String(error) },
          'the cluster could not be initialized yet; the next leader will retry',
        )
    } finally {
      busy = false
    }
  }
  let cancel = () => {}
  const schedulePoll = (): void => {
    cancel = clock.after(POLL_MS, () => {
      if (store.hasFailed()) return
      void attempt()
      if ((store.reads.cluster()?.commandVersion ?? 1) < COMMAND_VERSION) schedulePoll()
    })
  }
  const unsubscribe = raft.onStatus(() => void attempt())
  void attempt()
  schedulePoll()
  return () => {
    unsubscribe()
    cancel()
  }
}

async function submitGenesis(
  { clusterId, store, gateway }: GenesisDependencies,
  members: readonly ClusterMember[],
  version: number,
): Promise<void> {
  const clusterUuid = store.reads.cluster()?.clusterUuid ?? randomUUID()
  await gateway.submit(
    { type: 'genesis', clusterId, clusterUuid, members },
    {
      origin: { actor: 'system', clientAddress: null, userAgent: null },
      idempotency: null,
      timeoutMs: TIMEOUT_MS,
      version,
    },
  )
}
