// Raft: the replicated log, elections, members, snapshots.
export { ClusterBootstrap } from './bootstrap/cluster-bootstrap.js'
export type { Admission } from './bootstrap/cluster-policy.js'
export { createPeerPolicy } from './bootstrap/cluster-policy.js'
export type { ChannelMessage, Remote } from './channel/channel.js'
export { Channel } from './channel/channel.js'
export type { StateCopy, StatusCopy } from './channel/messages.js'
export { stateCopyOf } from './channel/messages.js'
export { remoteSnapshots, serveSnapshots } from './channel/remote-snapshots.js'
export type {
  Entry,
  HardState,
  Index,
  Membership,
  MembershipChange,
  NodeId,
  ProposeChangeResult,
  RaftNodeStatus,
  Role,
  SnapshotMark,
  Term,
} from './core/index.js'
export { memberIds } from './core/index.js'
export type {
  DataDirectoryErrorCode,
  DataDirectoryOptions,
} from './data-directory/data-directory.js'
export {
  DataDirectory,
  DataDirectoryError,
  INCOMING_FOLDER,
  MOVING_FOLDER,
  OUTGOING_FOLDER,
  OWN_SECRET_FILE,
  RESTORING_FILE,
  readIdentity,
} from './data-directory/data-directory.js'
export { DirectoryInUseError, DirectoryLock } from './data-directory/directory-lock.js'
export { replaceFile, syncDirectory } from './data-directory/durable-file.js'
export { DurableLogStore } from './data-directory/durable-log-store.js'
export { DurableSnapshotStore } from './data-directory/durable-snapshot-store.js'
export type {
  BootstrapMember,
  DirectoryIdentity,
} from './data-directory/identity.js'
export { identityFile } from './data-directory/identity.js'
export {
  createLogForNewCluster,
  freshIdentity,
  replaceIdentity,
  singleNodeBootstrap,
} from './data-directory/new-cluster-files.js'
export type { StartupState, VoteRefusalCode } from './data-directory/verify-start.js'
export { logCompactedTo, RefusalToVote, verifyLogAtStartup } from './data-directory/verify-start.js'
export type { HistoryConflict } from './disk-rollback/conflict.js'
export type { Raft, RaftDriverOptions, RaftStatus, RoleStatus } from './driver.js'
export { RaftError } from './driver.js'
export type { ClockReading } from './ledger-clock.js'
export { CLOCK_STEP_MS, downtimeMsOf } from './ledger-clock.js'
export type { LogDamageCode } from './level-log-store/errors.js'
export { LogDamagedError, LogStoreFailedError } from './level-log-store/errors.js'
export type { LogReport } from './level-log-store/inspect.js'
export { inspectLog, peekAtLog, readStoppedLog } from './level-log-store/inspect.js'
export type { LevelLogStoreOptions, OpenedLog } from './level-log-store/level-log-store.js'
export { LevelLogStore } from './level-log-store/level-log-store.js'
export type { RaftMetrics } from './metrics.js'
export type {
  ApplyEntry,
  Clock,
  LoadedLog,
  Log,
  LogStore,
  PeerAddress,
  PeerStream,
  Random,
  SnapshotHeader,
  SnapshotSink,
  SnapshotSource,
  SnapshotStore,
  SnapshotStreams,
  StateMachine,
  StateTime,
  Transport,
  TransportHandlers,
} from './ports.js'
export type { RaftDriverDependencies } from './raft-driver.js'
export { RaftDriver } from './raft-driver.js'
export type { ReplicatorDependencies } from './replicator.js'
export { Replicator } from './replicator.js'
export type { SnapshotPorts, SnapshotsUnderWay } from './snapshots/snapshot-traffic.js'
export { systemClock } from './system-clock.js'
export type { NodeIdentity } from './ws-transport/identity.js'
export type { PeerTls } from './ws-transport/link-context.js'
export { type LinkState, linkStates, type PeerLinkHealth } from './ws-transport/link-monitor.js'
export type { PeerPolicy, PeerRefusal } from './ws-transport/peer-policy.js'
export { isPeerPortAnswering } from './ws-transport/probe-port.js'
export { WsSnapshotStreams } from './ws-transport/ws-streams.js'
export type { PeerLinkTraffic, WsTransportOptions } from './ws-transport/ws-transport.js'
export { WsTransport } from './ws-transport/ws-transport.js'
