// Keeps a node that was given up for lost from serving beside the cluster that was recovered without it.
import { resolve } from 'node:path'
import { deferred } from '../lib/index.js'
import {
  type Clock,
  DirectoryLock,
  type Raft,
  type RecoveredNode,
  readIdentity,
  replaceIdentity,
  systemClock,
} from '../raft/index.js'
import type { ClusterConnection } from './cluster-connection.js'
import type { NodeResources } from './node-resources.js'
import { asForeignNode } from './other-clusters.js'

/** How long a dead member delays a start, unless another one answers that it has a leader. */
const ASK_MS = 2_000
const WATCH_MS = 250

type Resources = Pick<NodeResources, 'joining' | 'nodeLog'>

/**
 * Asks the members.
 * @param ignored UUIDs of recovered clusters that do not count
 * @returns the node that makes this one stop; null if there is none, or if this node's cluster is running
 */
export async function findRecovery(
  connection: Pick<ClusterConnection, 'askMembers' | 'ownCluster'>,
  ignored: readonly string[],
  clock: Pick<Clock, 'after'>,
): Promise<RecoveredNode | null> {
  const own = connection.ownCluster()
  if (own === null) return null
  const verdict = deferred<RecoveredNode | null>()
  const cancelTimeout = clock.after(ASK_MS, () => verdict.resolve(null))
  let recovered: RecoveredNode | null = null
  const answers = connection.askMembers().map(async answer => {
    const peer = await answer
    if (peer === null) return
    // An earlier release does not say whether it has a leader, so it may have one.
    const { activity = 'running' } = peer
    if (peer.clusterUuid === own.clusterUuid && activity === 'running') verdict.resolve(null)
    const foreign = asForeignNode(peer, own)
    if (foreign?.kind !== 'recovered' || ignored.includes(foreign.clusterUuid)) return
    const { kind: _, ...node } = foreign
    recovered = node
    // A busy member must not be taken for a dead one now, so it gets all the time that a handshake may take.
    cancelTimeout()
  })
  Promise.all(answers).then(() => verdict.resolve(recovered), verdict.reject)
  return verdict.promise.finally(cancelTimeout)
}

/** For a node that has not started Raft yet. @returns why it must serve nothing; null if it may go on */
export async function checkForRecovery({ joining, nodeLog }: Resources): Promise<string | null> {
  const { directory } = nodeLog
  const { stoppedBy, ignoredRecoveries = [] } = directory.identity
  const recovered = stoppedBy ?? (await findRecovery(joining, ignoredRecoveries, systemClock))
  if (recovered === null) return null
  await directory.recordStopped(recovered)
  joining.otherClusters.onStopped()
  return describeStop(recovered, directory.directory)
}

/**
 * The recovered node may be out of reach at the start, so the check goes on until this node hears its first leader. A
 * stop then ends the process, and holds from the next start on.
 * @returns a function that ends the watch
 */
export function watchForRecovery(
  { joining, nodeLog: { directory }, fail }: Resources & Pick<NodeResources, 'fail'>,
  raft: Pick<Raft, 'onStatus' | 'status'>,
): () => void {
  const { ignoredRecoveries = [] } = directory.identity
  let isOver = false
  let cancel = (): void => {}
  const onStatus = ({ leaderId }: { readonly leaderId: number }): void => {
    joining.otherClusters.onLeader(leaderId !== 0)
    isOver ||= leaderId !== 0
  }
  const look = async (): Promise<void> => {
    const isSuspected = joining
      .foreignNodes()
      .some(
        ({ kind, clusterUuid }) => kind === 'recovered' && !ignoredRecoveries.includes(clusterUuid),
      )
    const recovered = isSuspected
      ? await findRecovery(joining, ignoredRecoveries, systemClock)
      : null
    if (isOver) return
    if (recovered === null) return lookLater()
    await directory.recordStopped(recovered)
    fail(new Error(describeStop(recovered, directory.directory)))
  }
  const lookLater = (): void => {
    cancel = systemClock.after(WATCH_MS, () => void look().catch(fail))
  }
  const unsubscribe = raft.onStatus(onStatus)
  onStatus(raft.status())
  lookLater()
  return () => {
    isOver = true
    cancel()
    unsubscribe()
  }
}

/** A clause, for messages that go on after it. */
export function describeStop({ nodeId, raftAddress }: RecoveredNode, directory: string): string {
  return `its cluster was recovered without it, and goes on with node ${nodeId} at ${raftAddress}. This node serves nothing, so that no address is handed out twice, and keeps its data. Stop it, and take it out of the balancer. If the recovery was a mistake, stop the recovered cluster too, and run: ipam cluster resume --data-dir ${directory}`
}

/**
 * Lets a node serve again from its next start, whatever that recovered cluster answers.
 * @returns the node that had stopped it; null if it was not stopped
 * @throws a readable error
 */
export async function liftStop(path: string): Promise<RecoveredNode | null> {
  const directory = resolve(path)
  const lock = await DirectoryLock.take(directory)
  try {
    const stored = await readIdentity(directory)
    if (stored === null) throw new Error(`${directory} holds no node.`)
    const { stoppedBy, ...identity } = stored
    if (stoppedBy === undefined) return null
    const ignoredRecoveries = [...(identity.ignoredRecoveries ?? []), stoppedBy.clusterUuid]
    await replaceIdentity(directory, { ...identity, ignoredRecoveries })
    return stoppedBy
  } finally {
    await lock.release()
  }
}
