// Types for the resources a node has open when it starts participating in the cluster.

import type { Config } from '../config/index.js'
import type { DhcpServer } from '../dhcp/index.js'
import type { DnsServer } from '../dns/index.js'
import type { Gateway } from '../gateway/index.js'
import type { HttpServer } from '../http/index.js'
import type { createRegistry } from '../observe/index.js'
import type { BootstrapMember, Log, RaftDriver, RaftMetrics } from '../raft/index.js'
import type { IdentityTools } from '../service/index.js'
import type { CleanupStack } from './cleanup-stack.js'
import type { ClusterConnection } from './cluster/cluster-connection.js'
import type { NodeDhcpDesk } from './dhcp/dhcp-desk.js'
import type { DivergenceMonitor } from './health/divergence-monitor.js'
import type { HistoryConflictHandler } from './health/history-conflict.js'
import type { ReadinessListener } from './health/readiness-report.js'
import type { NodeLog, NodeState } from './open-log-and-state.js'
import type { NodeSecrets } from './secrets/node-secrets.js'
import type { SecretWatch } from './secrets/secret-watch.js'
import type { NodeCertificates } from './tls/node-certificates.js'

/** Provided by the code that starts the node. */
export type NodeEnvironment = {
  /** Aborts the wait for the cluster to bootstrap. */
  readonly abort: AbortSignal
  readonly environment: Readonly<Record<string, string | undefined>>
  /** For the commands that the node tells its operator to run. */
  readonly configFile?: string
  /** Set when a node that was refused as a copy is opened again. */
  readonly copyRefusal?: string
  /** Writes to standard output, for text that the operator must see but that must not be logged. */
  readonly print: (text: string) => void
  /** Registers the node's handler for uncaught errors, which stops it in order. */
  readonly onUncaught?: (stopNode: (error: Error) => void) => void
  /** Subscribes to requests to reload certificates and secrets, including an earlier one. Returns an unsubscribe function. */
  readonly onReload?: (reload: () => void) => () => void
  /** Told why the node is not ready, whenever the reason changes or ends. */
  readonly onReadiness?: ReadinessListener
}

export type NodeResources = {
  readonly config: Config
  readonly certificates: NodeCertificates
  readonly nodeEnvironment: NodeEnvironment
  readonly log: Log
  /** Collects cleanup steps, which run in reverse order on shutdown. */
  readonly closing: CleanupStack
  /** The Raft log on disk; `log` is the logger. */
  readonly nodeLog: NodeLog
  /** The peer links and the bootstrap state. */
  readonly joining: ClusterConnection
  /** The cluster's initial members. */
  readonly members: readonly BootstrapMember[]
  readonly state: NodeState
  /** null without `secret_file`. */
  readonly secrets: NodeSecrets | null
  /** Password hashing, token verification and encryption. */
  readonly identity: IdentityTools
  /** Already listening; holds requests until the node can serve them. */
  readonly http: HttpServer
  /** Already listening; null without `dhcp.interfaces`. */
  readonly dhcp: DhcpServer | null
  /** null without `dns.listen`. */
  readonly dns: DnsServer | null
  /** The metrics registry. */
  readonly registry: ReturnType<typeof createRegistry>
  readonly raftMetrics: RaftMetrics
  /** Reports a fatal error. Only the first call has an effect. */
  readonly fail: (error: Error) => void
  /** Resolves with the error passed to `fail`. */
  readonly failed: Promise<Error>
}

/** A node that takes part in its cluster. */
export type RunningMember = {
  readonly driver: RaftDriver
  /** Submits commands to the leader, and waits for consistent reads. */
  readonly gateway: Gateway
  /** Detects that this node's state differs from the majority's. */
  readonly comparison: DivergenceMonitor
  /** Detects that this node's disk was rolled back. */
  readonly conflicts: HistoryConflictHandler
  readonly dhcpDesk: NodeDhcpDesk
  /** What peers are told. `canServe` is replaced once the readiness checks exist, and returns false until then. */
  readonly serving: { canServe: () => boolean }
  /** null without `secret_file`. */
  readonly secretWatch: SecretWatch | null
  readonly registry: ReturnType<typeof createRegistry>
}
