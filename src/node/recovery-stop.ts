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

/**
 * How long a dead member delays a start, unless another one answers that it has a leader. It covers a handshake with
 * TLS, which takes four round trips, at 600 ms each.
 */
const ASK_MS = 3_000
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
  const ignoredByMembers: string[] = []
  const answers = connection.askMembers().map(async answer => {
    const peer = await answer
    if (peer === null) return
    // An earlier release does not say whether it has a leader, so it may have one.
    const { activity = 'running' } = peer
    if (peer.clusterUuid === own.clusterUuid && activity === 'running') verdict.resolve(null)
    if (peer.clusterUuid === own.clusterUuid)
      ignoredByMembers.push(...(peer.ignoredRecoveries ?? []))
    const foreign = asForeignNode(peer, own)
    if (foreign?.kind !== 'recovered' || ignored.includes(foreign.clusterUuid)) return
    const { kind: _, ...node } = foreign
    recovered = node
    // A busy member must not be taken for a dead one now, so it gets all the time that a handshake may take.
    cancelTimeout()
  })
  const decide = (): void => {
    const isIgnored = recovered !== null && ignoredByMembers.includes(recovered.clusterUuid)
    verdict.resolve(isIgnored ? null : recovered)
  }
  Promise.all(answers).then(decide, verdict.reject)
  return verdict.promise.finally(cancelTimeout)
}

/**
 * Notes on disk each recovered cluster beside which this node's has a leader, so that it holds after a power cut. A
 * member that has not met that cluster takes the note over from the others.
 * @returns a function that ends this
 */
export function noteRecoveriesBeside({
  joining,
  nodeLog: { directory },
  fail,
}: Resources & Pick<NodeResources, 'fail'>): () => void {
  const { otherClusters, bootstrap, transport } = joining
  const look = (): void => {
    const met = otherClusters.hasLeader ? joining.foreignNodes() : []
    const clusterUuids = [
      ...met.filter(({ kind }) => kind === 'recovered').map(({ clusterUuid }) => clusterUuid),
      ...bootstrap.connectedPeers().flatMap(peer => peer.ignoredRecoveries ?? []),
    ]
    for (const clusterUuid of clusterUuids) {
      if (directory.identity.ignoredRecoveries?.includes(clusterUuid)) continue
      directory.recordIgnoredRecovery(clusterUuid).then(() => transport.announce(), fail)
    }
  }
  const subscriptions = [otherClusters.onChange(look), bootstrap.onPeerUpdate(look)]
  look()
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
  }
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
  let isOver = false
  let cancel = (): void => {}
  const onStatus = ({ leaderId }: { readonly leaderId: number }): void => {
    joining.otherClusters.onLeader(leaderId !== 0)
    isOver ||= leaderId !== 0
  }
  const look = async (): Promise<void> => {
    const { ignoredRecoveries = [] } = directory.identity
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
export function describeStop(
  { nodeId, raftAddress, sibling }: RecoveredNode,
  directory: string,
): string {
  if (sibling !== undefined)
    return `node ${nodeId} at ${raftAddress} was restored or recovered from the same cluster, and lacks nothing that this node has. This node serves nothing, so that no address is handed out twice, and keeps its data. Make it a member of that cluster, by the lines that it prints when it starts. If this node is to serve instead, stop both, and run: ipam cluster resume --data-dir ${directory}`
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
