// The service layer that HTTP, DNS and DHCP share. A protocol gets one `Access` object for each request, and does its
// reads and writes through that object.

import type { IdentityView, KeyRing } from '../auth/index.js'
import type { LeaderView, LeaderViewOptions, NodeFacts } from '../gateway/index.js'
import type { Release } from '../lib/index.js'
import type { StoreView } from '../store/index.js'
import { Access, type Client } from './access.js'
import { HeavyWorkQueue } from './heavy-work-queue.js'
import { WatchHub } from './history/changes/watch-hub.js'
import { MemoryBudget } from './memory-budget.js'
import type { ServiceOptions } from './options.js'
import type { ClusterFacts, RaftView, ServiceDependencies } from './ports.js'
import { PreviewBudget } from './previews/preview-budget.js'
import { Secrets } from './secrets.js'
import type { View } from './view.js'

export class Service {
  readonly raft: RaftView
  readonly cluster: ClusterFacts
  readonly openReader: ServiceDependencies['openReader']
  readonly secrets: Secrets
  readonly watchHub: WatchHub
  readonly memory: MemoryBudget
  readonly heavyWork: HeavyWorkQueue
  readonly previews: PreviewBudget
  /** The users and keys against which tokens are checked. */
  readonly identities: IdentityView
  readonly startedMs: number

  constructor(
    readonly options: ServiceOptions,
    /** Only for use within src/service. A protocol that used it would bypass all access checks. */
    readonly internal: ServiceDependencies,
  ) {
    this.raft = internal.raft
    this.cluster = internal.cluster
    this.openReader = internal.openReader
    this.memory = new MemoryBudget(options.memoryBudgetBytes, options.memoryWaitMs, internal.clock)
    this.heavyWork = new HeavyWorkQueue(internal.clock)
    this.previews = new PreviewBudget(this.memory, internal.clock)
    this.watchHub = new WatchHub(internal.store)
    this.secrets = new Secrets(internal.identity)
    this.identities = identityView(internal.store, internal.identity.keys)
    this.startedMs = internal.clock.monotonicMs()
  }

  /** Creates the `Access` for one request. It is anonymous until the protocol sets its `caller`. */
  as(client: Client, timeoutMs: number): Access {
    return new Access(this, client, timeoutMs)
  }

  /** This node's state without any filtering by caller, for information about the cluster itself. */
  get nodeView(): View {
    return this.internal.store
  }

  /** Cluster time, which governs token expiry. */
  nowMs(): number {
    return this.internal.timeMs()
  }

  /** @throws GatewayError */
  leaderView(timeoutMs: number, options?: LeaderViewOptions): Promise<LeaderView> {
    return this.internal.gateway.leaderView(timeoutMs, options)
  }

  /** The facts of the nodes that answer in time. */
  memberFacts(
    nodeIds: readonly number[],
    timeoutMs: number,
  ): Promise<ReadonlyMap<number, NodeFacts>> {
    return this.internal.gateway.memberFacts(nodeIds, timeoutMs)
  }

  /** A copy of the whole state at that revision or later, for a backup. @throws NoRoomError */
  takeSnapshot(leastRevision: number): ReturnType<StoreView['take']> {
    return this.internal.store.take(leastRevision)
  }

  /** A copy of the current state that an older release can restore. @throws NoRoomError, or a readable error */
  takeConvertedSnapshot(release: Release): ReturnType<StoreView['takeConverted']> {
    return this.internal.store.takeConverted(release)
  }

  /** Calls the listener after each batch of applied entries. Returns a function that unsubscribes. */
  onApplied(listener: () => void): () => void {
    return this.internal.store.onApplied(listener)
  }
}

/** A view for `authenticate` that always reads the current state. @param keys decrypts the signing keys */
function identityView(store: StoreView, keys: KeyRing): IdentityView {
  const identities = () => store.reads.identities()
  return {
    get clusterUuid() {
      return store.reads.cluster()?.clusterUuid ?? ''
    },
    user: id => identities().user(id),
    apiTokenByHash: hash => identities().apiTokenByHash(hash),
    signingKeys: () => keys.decryptKeys(identities().signingKeys()),
    isRevoked: tokenId => identities().isRevoked(tokenId),
  }
}
