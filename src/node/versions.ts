// Determines which command version all members of a mixed-version cluster are known to support.
import { COMMAND_VERSION } from '../ledger/index.js'
import type { Membership } from '../raft/index.js'

/** The software version a node last reported. */
export type ProgramVersion = { readonly program: string; readonly commandVersion: number }

/** Assumed for members that report no version or have never connected. */
const FIRST_VERSION = 1

/**
 * The highest command version that may enter the log now. Once a version is in use, older releases cannot rejoin.
 * @param view.cluster the version in use
 */
export function versionLimit(view: {
  readonly nodeId: number
  readonly membership: Membership
  readonly book: readonly { readonly nodeId: number }[]
  readonly heard: ReadonlyMap<number, ProgramVersion>
  readonly cluster: number
}): number {
  const { nodeId: self, membership, book, heard, cluster } = view
  const { voters, votersOutgoing, learners, learnersNext } = membership
  const inBook = book.map(({ nodeId }) => nodeId)
  const members = [...voters, ...votersOutgoing, ...learners, ...learnersNext, ...inBook]
  const known = members
    .filter(id => id !== self)
    .map(id => heard.get(id)?.commandVersion ?? FIRST_VERSION)
  return Math.max(cluster, Math.min(COMMAND_VERSION, ...known))
}

/** @throws an error with a one-sentence message for the operator */
export function assertKnownVersion(cluster: number): void {
  if (cluster <= COMMAND_VERSION) return
  throw new Error(
    `The state holds commands of version ${cluster}, and this program applies versions up to ${COMMAND_VERSION}: start this node with the newer program again.`,
  )
}
