// Determines which command version all members of a mixed-version cluster are known to support.
import { COMMAND_VERSION } from '../ledger/index.js'
import type { Membership } from '../raft/index.js'

/** The software version a node last reported. */
export type ProgramVersion = { readonly program: string; readonly commandVersion: number }

/** Assumed for members that report no version or have never connected. */
const FIRST_VERSION = 1

/**
 * The highest command version that may enter the log now. Once a version is in use, older releases cannot rejoin.
 * @param view.clusterVersion the version in use
 */
export function versionLimit(view: {
  readonly nodeId: number
  readonly membership: Membership
  /** The members as listed in the replicated state, or the initial members before the cluster has formed. */
  readonly addressBook: readonly { readonly nodeId: number }[]
  readonly peerVersions: ReadonlyMap<number, ProgramVersion>
  readonly clusterVersion: number
}): number {
  const { nodeId: self, membership, addressBook, peerVersions, clusterVersion } = view
  const { voters, votersOutgoing, learners, learnersNext } = membership
  const addressBookIds = addressBook.map(({ nodeId }) => nodeId)
  const members = [...voters, ...votersOutgoing, ...learners, ...learnersNext, ...addressBookIds]
  const versions = members
    .filter(id => id !== self)
    .map(id => peerVersions.get(id)?.commandVersion ?? FIRST_VERSION)
  return Math.max(clusterVersion, Math.min(COMMAND_VERSION, ...versions))
}

/** @throws if the cluster uses a newer command version than this program supports */
export function assertKnownVersion(clusterVersion: number): void {
  if (clusterVersion <= COMMAND_VERSION) return
  throw new Error(
    `The state holds commands of version ${clusterVersion}, and this program applies versions up to ${COMMAND_VERSION}: start this node with the newer program again.`,
  )
}
