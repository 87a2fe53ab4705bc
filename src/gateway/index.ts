// Entry point for every read and write, whichever node receives it.
export type { LinkState, PeerLinkHealth } from '../raft/index.js'
export type { ForeignNode } from '../split-brain/index.js'
export { CommandGate } from './command-gate.js'
export type { GatewayDependencies, GatewayOptions } from './gateway.js'
export { Gateway, gatewayDefaults } from './gateway.js'
export type { QuorumEvidence, QuorumRisk } from './live-quorum.js'
export { describeRisk, quorumRisk, quorumRiskOfRemoving } from './live-quorum.js'
export { PeerQuestions } from './peer-questions.js'
export { PeerSearch } from './peer-search.js'
export type {
  Availability,
  GatewayView,
  LeaderView,
  LeaderViewOptions,
  MachineFacts,
  NodeFacts,
  ReadContext,
  ReadLevel,
  SubmitContext,
} from './types.js'
export { GatewayError } from './types.js'
export { serveCommandVersions } from './version-source.js'
