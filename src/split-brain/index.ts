// Split-brain protection: the rules that decide which node may serve after a restore, a recovery or a clone.
export type { AdmissionState, Claim, Probe, RefusedCopy, Way } from './admission.js'
export {
  admit,
  isAnotherProcess,
  isRival,
  NO_ADMISSIONS,
  refusedCopies,
  reportCopy,
} from './admission.js'
export { describeCopy, describeStop } from './messages.js'
export type { Activity, Address, Descent, ForeignNode, OwnCluster, Peer, Report } from './peers.js'
export { ACTIVITIES, foreignKinds } from './peers.js'
export { foreignNodes, isAddressUnconfirmed, isServing, nextTickMs, reportOf } from './queries.js'
export type {
  IdentityChange,
  JoinTarget,
  OldCluster,
  RecoveredNode,
  StoredIdentity,
} from './stored-identity.js'
export { changeIdentity, isUnused, isUnusedFounder, oldClusterOf } from './stored-identity.js'
export { type GuardOptions, initialState, transition } from './transition.js'
export type { GuardEffect, GuardEvent, GuardState, Place, StopCause, View } from './types.js'
