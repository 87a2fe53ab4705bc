// Determines which command version all members of a mixed-version cluster are known to support.
import { COMMAND_VERSION, COMMAND_VERSION_MIN } from '../../ledger/index.js'
import { PREVIOUS_RELEASE } from '../../lib/index.js'
import type { Membership, NodeIdentity } from '../../raft/index.js'
import { SCHEMA_VERSION } from '../../store/index.js'

/** The software version a node last reported. */
export type ProgramVersion = Pick<NodeIdentity, 'program' | 'commandVersion' | 'holdsUpgrade'>

/** The version of a cluster that is only being created. */
const FIRST_VERSION = 1

export type VersionView = {
  readonly nodeId: number
  readonly membership: Membership
  /** The members as listed in the replicated state, or the initial members before the cluster has formed. */
  readonly addressBook: readonly { readonly nodeId: number }[]
  /** This node's too. */
  readonly peerVersions: ReadonlyMap<number, ProgramVersion>
  /** The version in use. */
  readonly clusterVersion: number
}

/**
 * The highest command version that may enter the log now. Once a version is in use, older releases cannot rejoin.
 * Neither a hold nor an absent member keeps it below the minimum, because no node below the minimum may connect anyway.
 */
export function versionLimit(view: VersionView): number {
  const { nodeId: self, peerVersions, clusterVersion } = view
  const lowest = Math.max(clusterVersion, COMMAND_VERSION_MIN)
  if (upgradeHolders(view).length > 0) return lowest
  const versions = memberIdsOf(view)
    .filter(id => id !== self)
    .map(id => peerVersions.get(id)?.commandVersion ?? lowest)
  return Math.max(lowest, Math.min(COMMAND_VERSION, ...versions))
}

/** Whether a hold would keep anything back. A cluster at the first version is new, and has no release to go back to. */
export function canBeHeld(clusterVersion: number): boolean {
  return clusterVersion > FIRST_VERSION && clusterVersion < COMMAND_VERSION
}

/** The members whose `upgrade.hold` keeps the command version from rising, ascending. */
export function upgradeHolders(view: VersionView): number[] {
  if (!canBeHeld(view.clusterVersion)) return []
  return memberIdsOf(view).filter(id => view.peerVersions.get(id)?.holdsUpgrade)
}

function memberIdsOf({ membership, addressBook }: VersionView): number[] {
  const { voters, votersOutgoing, learners, learnersNext } = membership
  const addressBookIds = addressBook.map(({ nodeId }) => nodeId)
  const ids = [...voters, ...votersOutgoing, ...learners, ...learnersNext, ...addressBookIds]
  return [...new Set(ids)].sort((left, right) => left - right)
}

/** The other nodes that last reported the same program and command version as this one. */
export function peersOfSameRelease(
  nodeId: number,
  versions: VersionView['peerVersions'],
): number[] {
  const own = versions.get(nodeId)
  const isSame = ({ program, commandVersion }: ProgramVersion) =>
    program === own?.program && commandVersion === own?.commandVersion
  return [...versions].filter(([id, version]) => id !== nodeId && isSame(version)).map(([id]) => id)
}

/** Whether that program opens this one's state. A peer with a lower command version runs the previous release. */
export function opensOurState({ commandVersion }: ProgramVersion): boolean {
  return commandVersion >= COMMAND_VERSION || PREVIOUS_RELEASE.schema === SCHEMA_VERSION
}

/** @throws if the cluster uses a newer command version than this program supports */
export function assertKnownVersion(clusterVersion: number): void {
  if (clusterVersion <= COMMAND_VERSION) return
  throw new Error(
    `The state holds commands of version ${clusterVersion}, and this program applies versions up to ${COMMAND_VERSION}: start this node with the newer program again.`,
  )
}
