// What the service needs from the node. It declares its own small Raft types to avoid importing that module.
import type {
  KeyRing,
  LdapDirectory,
  OidcProvider,
  PasswordHasher,
  RandomBytes,
  Sealer,
  VerifiedTokens,
  Workloads,
} from '../auth/index.js'
import type { GatewayView } from '../gateway/index.js'
import type { OpenReader } from '../import/index.js'
import type { Log, MemberSecrets } from '../lib/index.js'
import type { StoreView } from '../store/index.js'
import type { DhcpDesk } from './dhcp/dhcp-decisions.js'

export type ServiceClock = {
  /** Monotonic milliseconds. */
  monotonicMs(): number
  /** Milliseconds since 1970 by this machine's clock, which may differ from the cluster's time (`timeMs`). */
  wallMs(): number
  /** Calls once after about `delayMs`; returns a function that cancels. */
  after(delayMs: number, callback: () => void): () => void
}

/** The subset of RaftStatus exposed by the API. */
export type RaftStatusView = {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
  readonly term: number
  /** 0 = unknown. */
  readonly leaderId: number
  readonly commit: number
  readonly applied: number
  readonly lastIndex: number
  readonly firstIndex: number
  readonly membership: {
    readonly voters: readonly number[]
    readonly votersOutgoing: readonly number[]
    readonly learners: readonly number[]
    readonly learnersNext: readonly number[]
  }
  /** Leader only; else empty. */
  readonly progress: readonly {
    readonly nodeId: number
    readonly state: 'probe' | 'replicate' | 'snapshot'
    readonly match: number
    readonly active: boolean
  }[]
  /** Time since this node last heard from a leader; null if it has not yet. */
  readonly leaderHeardMs: number | null
  /** The time since a quorum last proved that this node had applied everything committed; null if none has. */
  readonly stateAgeMs: number | null
  /** The highest commit index heard from the leader. */
  readonly leaderCommit: number
  /** Peers whose log conflicts with ours. `forgot`: its disk lost writes. `another-history`: its log has diverged. */
  readonly conflicts?: ReadonlyMap<number, 'forgot' | 'another-history'> | undefined
}

export type RaftView = {
  transferLeadership(target: number): void
  status(): RaftStatusView
  /** Called after role, term or leader changed. Returns a function that unsubscribes. */
  onStatus(listener: (status: { readonly leaderId: number }) => void): () => void
}

export type MemberAddress = {
  readonly nodeId: number
  /** host:port that peers connect to. */
  readonly raftAddress: string
  /** host:port of its HTTP API. */
  readonly apiAddress: string
  readonly nonVoting?: true
}

/** A secret is named by its fingerprint. */
export type SecretFacts = {
  /** This node too. Ascending by id. */
  members(): readonly MemberSecrets[]
  /** Stored values that are needed. 0 if this node lacks that secret. */
  countSealedWith(fingerprint: string): number
  /** The cluster's time at which the last login ends that would be lost if only that secret were left; null if none. */
  loginsEndMs(keptFingerprint: string): number | null
}

export type ClusterFacts = {
  readonly mode: 'cluster' | 'standalone'
  readonly nodeId: number
  readonly clusterId: number
  /** Whether this node has the key of the cluster's CA, which a newcomer needs. */
  readonly canInvite?: boolean
  /** Addresses of all known nodes, whether or not they are members. */
  addressBook(): readonly MemberAddress[]
  /** A node's software version; null if there has been no contact with it since this process started. */
  softwareVersionOf(
    nodeId: number,
  ): { readonly program: string; readonly commandVersion: number } | null
  /** The members whose `upgrade.hold` keeps what is new from being used. */
  upgradeHolders?(): readonly number[]
  /** Absent without `secret_file`. */
  readonly secrets?: SecretFacts
  /** Milliseconds since another node was last heard; null = never. */
  msSinceHeardFrom(nodeId: number): number | null
  /** Whether this node has been removed from the cluster. */
  removed(): boolean
}

/** Who may sign in how, and as what. */
export type ProviderRules = {
  /** Who may use a password that is stored here; null = every user who belongs to no provider. */
  readonly passwordUsers: readonly string[] | null
  readonly roleGroups: { readonly [Role in 'admin' | 'manager' | 'user']: readonly string[] }
  /** The least role of a provider's people; null = without a matching group they have no access. */
  readonly defaultRole: 'manager' | 'user' | 'member' | null
  /** How long permanent tokens work after a sign-in. */
  readonly tokensTtlMs: number
}

/** What sign-in needs. */
export type IdentityTools = {
  /** A cache of tokens that have already been verified. */
  readonly verified: VerifiedTokens
  readonly keys: KeyRing
  /** Encrypts secrets before they become part of a command. */
  readonly sealer: Sealer
  readonly hasher: PasswordHasher
  /** Absent where no issuer of workload tokens is trusted. */
  readonly workloads?: Workloads
  readonly random: RandomBytes
  /** Without it, only stored passwords are checked. */
  readonly providers?: {
    readonly oidc: OidcProvider | null
    readonly ldap: LdapDirectory | null
    readonly rules: ProviderRules
  }
}

/** What a newcomer gets. It never enters a command or a log line. */
export type Credentials = {
  readonly secret: string
  /** While the secret is being changed. */
  readonly secondSecret?: string | null
  /** PEM, like `caKey`. */
  readonly caCert: string
  readonly caKey: string
}

/** What a node needs to let others join. */
export type Admission = {
  /** The options that members share, by key, as in the configuration file; null = the default. */
  readonly options: { readonly [key: string]: unknown }
  readCredentials(): Credentials
  /** Whether the CA's name constraints permit the host of that host:port. */
  mayCertify(address: string): Promise<boolean>
  /** Connects, sends nothing, and expects that line. @returns why that failed, as a phrase; null if it came */
  expectGreeting(address: string, line: string): Promise<string | null>
}

export type ServiceDependencies = {
  /** The cluster's time, milliseconds since 1970. */
  readonly timeMs: () => number
  /** Submits writes to the leader, and waits until this node is fresh enough for a read. */
  readonly gateway: GatewayView
  readonly store: StoreView
  readonly raft: RaftView
  readonly cluster: ClusterFacts
  readonly identity: IdentityTools
  /** Absent where the service runs without a node. */
  readonly dhcp?: DhcpDesk
  /** Absent without the CA's key. */
  readonly admission?: Admission
  /** Absent on a node, which parses each upload in a child process. */
  readonly openReader?: OpenReader | undefined
  readonly clock: ServiceClock
  readonly log: Log
}
