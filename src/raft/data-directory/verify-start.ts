// Checks the log against the identity file and the state machine before the node may vote.
import type { Index, NodeId, Term } from '../core/index.js'
import type { LoadedLog } from '../ports.js'
import type { DirectoryIdentity } from './identity.js'
import { rejoinRemedy } from './remedy.js'

export type VoteRefusalCode =
  | 'another-cluster'
  | 'term-behind'
  | 'vote-differs'
  | 'log-behind-state'
  | 'log-differs-from-state'
  | 'hole-below-log'

/** The log has lost a term, vote or entry that this node had persisted, so the node must not vote or start. */
export class RefusalToVote extends Error {
  override readonly name = 'RefusalToVote'

  constructor(
    readonly code: VoteRefusalCode,
    readonly detail: string,
  ) {
    super(`This node must not vote: ${detail} ${rejoinRemedy}`)
  }
}

export type StartupState = {
  readonly loaded: LoadedLog
  readonly identity: DirectoryIdentity
  /** The state machine's last applied entry at startup. */
  readonly applied: { readonly index: Index; readonly term: Term }
  /** The cluster UUID in the state; null while no entry has set it. */
  readonly clusterUuid: string | null
}

/**
 * Compares the log with the identity file and the state. An empty node passes.
 *
 * 'finish-install' means the node crashed after a snapshot replaced the state but before the log was compacted. The
 * caller must then `compact` the log to the applied entry and continue with `logCompactedTo` of that entry. With either
 * result, the caller clears `identity.installing`, the note that a snapshot is being installed.
 * @throws RefusalToVote
 */
export function verifyLogAtStartup(startup: StartupState): 'sound' | 'finish-install' {
  const { loaded, identity, applied, clusterUuid } = startup
  if (
    clusterUuid !== null &&
    identity.clusterUuid !== null &&
    clusterUuid !== identity.clusterUuid
  ) {
    const detail = `its state belongs to cluster ${clusterUuid}, but the directory belongs to cluster ${identity.clusterUuid}.`
    throw new RefusalToVote('another-cluster', detail)
  }
  checkVote(loaded, identity)
  return checkLogCoversApplied(loaded, applied, identity.installing)
}

function checkVote(
  { hardState, entries }: LoadedLog,
  identity: { readonly term: Term; readonly vote: NodeId },
): void {
  const { term, vote } = hardState
  const lastTerm = entries[entries.length - 1]?.term ?? 0
  if (term < identity.term || term < lastTerm) {
    const highestTerm = Math.max(identity.term, lastTerm)
    const detail = `its log says term ${term}, but it has been in term ${highestTerm}, so part of the log is lost.`
    throw new RefusalToVote('term-behind', detail)
  }
  if (term === identity.term && identity.vote !== 0 && vote !== identity.vote) {
    const loggedVote = vote === 0 ? 'no vote' : `a vote for node ${vote}`
    const detail = `in term ${term} it voted for node ${identity.vote}, but its log says ${loggedVote}.`
    throw new RefusalToVote('vote-differs', detail)
  }
}

function checkLogCoversApplied(
  loaded: LoadedLog,
  applied: { readonly index: Index; readonly term: Term },
  installing: DirectoryIdentity['installing'],
): 'sound' | 'finish-install' {
  const { compacted, entries } = loaded
  if (compacted.index > applied.index) {
    const detail = `its log begins at ${compacted.index + 1}, but its state ends at ${applied.index}: the entries in between are missing.`
    throw new RefusalToVote('hole-below-log', detail)
  }
  const lastIndex = compacted.index + entries.length
  const term = termAt(loaded, applied.index)
  if (term === applied.term) return 'sound'
  if (installing?.index === applied.index && installing.term === applied.term) {
    return 'finish-install'
  }
  if (term === null) {
    const detail = `its log ends at ${lastIndex}, but entry ${applied.index} is already in its state.`
    throw new RefusalToVote('log-behind-state', detail)
  }
  const detail = `entry ${applied.index} has term ${term} in its log and term ${applied.term} in its state.`
  throw new RefusalToVote('log-differs-from-state', detail)
}

/**
 * The loaded log as it is after compacting it up to the entry `mark`. It keeps the later entries if it has an entry of
 * that index and term, and otherwise none.
 */
export function logCompactedTo(loaded: LoadedLog, mark: LoadedLog['compacted']): LoadedLog {
  const matches = termAt(loaded, mark.index) === mark.term
  const entries = matches ? loaded.entries.slice(mark.index - loaded.compacted.index) : []
  const { index, term, timeMs } = mark
  return { hardState: loaded.hardState, compacted: { index, term, timeMs }, entries }
}

function termAt({ compacted, entries }: LoadedLog, index: Index): Term | null {
  if (index === compacted.index) return compacted.term
  return entries[index - compacted.index - 1]?.term ?? null
}
