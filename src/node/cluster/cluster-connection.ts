// Connects to the peers and waits until the cluster is bootstrapped or this node is added to it.
import { randomUUID } from 'node:crypto'
import { type Config, formatHostPort } from '../../config/index.js'
import type { ConnectedNode } from '../../effects/index.js'
import { type ClusterIdentity, COMMAND_VERSION, COMMAND_VERSION_MIN } from '../../ledger/index.js'
import { softwareVersion } from '../../lib/index.js'
import {
  type Admission,
  type Clock,
  ClusterBootstrap,
  type DirectoryIdentity,
  type Log,
  type PeerAddress,
  type PeerTls,
} from '../../raft/index.js'
import { type Address, isUnusedFounder, type OwnCluster } from '../../split-brain/index.js'
import type { NodeLog } from '../open-log-and-state.js'
import type { PeerEvent } from '../raft-thread/link-messages.js'
import { PeerLinks } from '../raft-thread/peer-links.js'
import { hasPeerPort } from '../raft-thread/raft-thread.js'
import type { NodeSecrets } from '../secrets/node-secrets.js'
import { SplitBrainGuard } from '../split-brain/split-brain-guard.js'
import type { LiveCertificates } from '../tls/node-certificates.js'
import { peersToDial } from './peer-addresses.js'
import type { ProgramVersion } from './versions.js'

export type ClusterConnection = {
  /** null on a standalone node. */
  readonly links: PeerLinks | null
  readonly bootstrap: ClusterBootstrap
  /** This node's, as the configuration gives it. */
  readonly raftAddress: string
  /** Connected nodes and this one, as they describe themselves. */
  connected(): readonly ConnectedNode[]
  /** Software versions of this node and of every peer seen since startup, by node id. */
  peerVersions(): ReadonlyMap<number, ProgramVersion>
  /** Why this node is no longer a member; null if it knows of no removal. */
  removalReason(): string | null
  readonly guard: SplitBrainGuard
  /** Of the member list; null before the state has one. */
  memberIds(): readonly number[] | null
  /** Takes peer addresses from the replicated state from now on. Returns an unsubscribe function. */
  useState(state: MembersState): () => void
}

/** What the state knows about the members. */
export type MembersState = {
  readonly reads: { cluster(): ClusterIdentity | null }
  onApplied(listener: () => void): () => void
}

type ConnectionOptions = {
  /** Set when a node that was refused as a copy is opened again. */
  readonly copyRefusal?: string | null
  readonly certificates?: LiveCertificates | null
  readonly secrets?: NodeSecrets | null
}

/** Creates the peer links without starting them. */
export function createClusterConnection(
  config: Config,
  { channel, directory, empty }: NodeLog,
  dependencies: { readonly clock: Clock; readonly log: Log },
  { certificates = null, secrets = null, copyRefusal = null }: ConnectionOptions = {},
): ClusterConnection {
  const self = ownNodeSpec(config)
  const { dataUuid, bootstrap: recordedBootstrap, formerAddresses = [] } = directory.identity
  // The configured initial members. A node that joins an existing cluster lists only its own line, if it has one.
  const named = config.nodes.length > 0 ? config.nodes : [self]
  const listed = config.join ? config.nodes.filter(node => node === self) : [...named]
  listed.sort((left, right) => left.nodeId - right.nodeId)
  const bootstrap = new ClusterBootstrap(
    { listed, join: config.join },
    {
      ...self,
      dataUuid,
      logEmpty: empty,
      // The initial members as recorded on disk; null before bootstrap.
      beginning: recordedBootstrap,
    },
    {
      saveInitialMembers(members) {
        // From now on, peers must not take this node for an empty one.
        links?.updateAdmission()
        return directory.recordBootstrap(members)
      },
      log: dependencies.log,
    },
  )
  // Cached, because peer links may still need it after the store has closed or failed.
  let cluster: ClusterIdentity | null = null
  const ownVersions = {
    program: softwareVersion,
    commandVersion: COMMAND_VERSION,
    ...(config.holdsUpgrade && { holdsUpgrade: true as const }),
  }
  const peers = (): PeerAddress[] =>
    peersToDial({ self, bootstrap, cluster, configured: config.nodes, formerAddresses })
  const ownCluster = (): OwnCluster | null => {
    // After a crash, the state may lack even the first entry until the log is applied again.
    const clusterUuid = clusterUuidOf(directory.identity)
    const members = directory.identity.bootstrap
    return cluster ?? (clusterUuid === null ? null : { clusterUuid, members: members ?? [] })
  }
  const secret = hasPeerPort(config) ? config.secret : null
  const guard = new SplitBrainGuard(
    { self, hasPeerPort: secret !== null, identity: directory.identity, copyRefusal },
    {
      clock: dependencies.clock,
      directory,
      view: () => ({ cluster: ownCluster(), peerAddresses: peers().flatMap(allAddressesOf) }),
      onChange: () => links?.updateAdmission(),
    },
  )
  const runId = randomUUID()
  const admission = (): Admission => ({
    self: {
      clusterId: config.clusterId,
      ...ownVersions,
      clusterUuid: cluster?.clusterUuid ?? clusterUuidOf(directory.identity),
      ...bootstrap.localIdentity(),
      runId,
      ...guard.report(),
      ...(secrets !== null && { secrets: secrets.report }),
    },
    members: cluster?.members ?? null,
    removedIds: cluster?.removed ?? [],
    commandVersion: Math.max(cluster?.commandVersion ?? 1, COMMAND_VERSION_MIN),
  })
  const links: PeerLinks | null =
    secret === null
      ? null
      : new PeerLinks(
          {
            nodeId: config.nodeId,
            listen: config.peerListen,
            secret: new TextEncoder().encode(secret),
            ...(certificates === null ? {} : { tls: currentTls(certificates) }),
          },
          {
            channel,
            clock: dependencies.clock,
            admission,
            onPeerEvent: event => onPeerEvent(event, bootstrap, guard),
          },
        )
  secrets?.follow(({ main, also }) => {
    const encoder = new TextEncoder()
    links?.useSecrets({
      secret: encoder.encode(main),
      ...(also !== null && { also: encoder.encode(also) }),
    })
  })
  secrets?.onReport(() => links?.announce())
  certificates?.onChange(() => links?.renewCertificates(currentTls(certificates)))
  const setPeers = (): void => links?.setPeers(peers())
  setPeers()
  bootstrap.onChange(() => {
    setPeers()
    links?.announce()
  })
  return {
    links,
    bootstrap,
    raftAddress: self.raftAddress,
    connected: () => {
      const { nodeId, raftAddress, apiAddress } = self
      // `named`: the addresses come from the `nodes` option and are not just listen addresses.
      const thisNode = { nodeId, raftAddress, apiAddress, dataUuid, named: listed.includes(self) }
      return [thisNode, ...bootstrap.connectedPeers()]
    },
    peerVersions: () => {
      return new Map(
        [...bootstrap.seenPeers(), { nodeId: self.nodeId, ...ownVersions }].map(version => [
          version.nodeId,
          version,
        ]),
      )
    },
    removalReason: () => {
      if (cluster?.removed?.includes(config.nodeId)) return 'this node was removed from its cluster'
      const refusal = bootstrap.refusal()
      return refusal?.code === 'removed' ? refusal.message : null
    },
    guard,
    memberIds: () => cluster?.members.map(({ nodeId }) => nodeId) ?? null,
    useState(state) {
      const refreshCluster = (): void => {
        const previous = cluster
        cluster = state.reads.cluster()
        if (cluster === previous) return
        setPeers()
        // Rechecks all peer links, so that a removed member learns of its removal.
        links?.announce()
      }
      refreshCluster()
      return state.onApplied(refreshCluster)
    },
  }
}

/**
 * A founder listens for a working cluster before it writes the first log entry, which creates its cluster's UUID. Until
 * then it presents its directory's UUID, so that both sides of a handshake see that they are in different clusters.
 */
function clusterUuidOf(identity: DirectoryIdentity): string | null {
  return identity.clusterUuid ?? (isUnusedFounder(identity) ? identity.dataUuid : null)
}

function onPeerEvent(event: PeerEvent, bootstrap: ClusterBootstrap, guard: SplitBrainGuard): void {
  if (event.type === 'accepted') bootstrap.onPeer(event.peer)
  else if (event.type === 'lost') bootstrap.onPeerLost(event.nodeId)
  else {
    const { peer, refusal, by, calledAs } = event
    if (refusal.code === 'wrong-cluster') guard.dispatch({ type: 'met', peer, calledAs })
    // What is known of a member must not be replaced by what its copy says.
    if (refusal.code !== 'copy') bootstrap.onPeerRefused(peer, refusal, by)
    else if (by === 'them') guard.dispatch({ type: 'called-copy', refusal: refusal.message, peer })
  }
}

function allAddressesOf({ nodeId, raftAddress, otherAddresses = [] }: PeerAddress): Address[] {
  return [raftAddress, ...otherAddresses].map(each => ({ nodeId, raftAddress: each }))
}

function ownNodeSpec(config: Config): { nodeId: number; raftAddress: string; apiAddress: string } {
  const listed = config.nodes.find(node => node.nodeId === config.nodeId)
  if (listed !== undefined) return listed
  const [peer] = config.peerListen
  const [api] = config.listen
  return {
    nodeId: config.nodeId,
    raftAddress: peer === undefined ? '' : formatHostPort(peer),
    apiAddress: api === undefined ? '' : formatHostPort(api),
  }
}

/**
 * Rejects once a member says that this data directory does not belong to its cluster (wiped, copied, removed).
 * Waiting cannot change that, so the process ends and says what to do.
 */
export function rejectOnFinalRefusal(bootstrap: ClusterBootstrap): Promise<never> {
  return new Promise((_, reject) => {
    const check = (): void => {
      const refusal = bootstrap.refusal()
      if (refusal !== null) reject(new Error(`This node is refused: ${refusal.message}`))
    }
    bootstrap.onChange(check)
    check()
  })
}

/** @throws if the operator aborts the wait */
export async function unlessAborted<T>(wait: Promise<T>, abort: AbortSignal): Promise<T> {
  const aborted = new Promise<never>((_, reject) => {
    const stop = (): void => reject(new Error('stopped before the cluster had formed'))
    if (abort.aborted) stop()
    else abort.addEventListener('abort', stop, { once: true })
  })
  return Promise.race([wait, aborted])
}

/**
 * Why a listening node cannot serve requests yet, as text for a longer message.
 * @param isStateLoaded whether its state has been loaded
 */
export function describeWait(bootstrap: ClusterBootstrap, isStateLoaded: boolean): string {
  const state = bootstrap.state()
  const refusal = bootstrap.refusal()
  if (refusal !== null) return `${refusal.code}: ${refusal.message}`
  if (state.type === 'member')
    return isStateLoaded ? 'waiting for the first leader of the cluster' : 'its state is being read'
  if (state.type === 'waiting') return `waiting: ${state.reason}`
  const [problem] = state.problems
  if (problem !== undefined) return `waiting: ${problem}`
  // Either this node has just started, or all nodes are connected and the lowest id has yet to bootstrap.
  if (state.missing.length === 0) return 'waiting for the cluster to form'
  return `waiting for node ${state.missing.join(' and node ')} of the new cluster`
}

function currentTls({ cert, key, ca }: LiveCertificates): PeerTls {
  // The configuration requires a CA whenever a peer certificate is set.
  return { cert, key, ca: ca as string }
}
