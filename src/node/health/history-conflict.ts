// Handles a node whose disk was rolled back: it stops serving, records why, and tells the operator what to do.
import type { Gateway } from '../../gateway/index.js'
import {
  type DataDirectory,
  type HistoryConflict,
  type Log,
  type Membership,
  memberIds,
} from '../../raft/index.js'
import type { Store } from '../../store/index.js'

export type HistoryConflictHandler = {
  /** Passed to the Raft driver. */
  readonly onConflict: (conflict: HistoryConflict) => void
  /** Why this node has stopped taking part, and what to do; null when it has not. */
  reason(): string | null
}

export type HistoryConflictHandlerDependencies = {
  readonly store: Pick<Store, 'applied' | 'reads'>
  readonly directory: Pick<DataDirectory, 'identity' | 'recordDiverged'>
  /** Called only when a conflict occurs. */
  readonly gateway: () => Pick<Gateway, 'setAvailability'>
  readonly log: Log
  readonly fail: (error: Error) => void
}

export function createHistoryConflictHandler(
  dependencies: HistoryConflictHandlerDependencies,
): HistoryConflictHandler {
  const { store, directory, gateway, log, fail } = dependencies
  let reason: string | null = null
  return {
    onConflict: conflict => {
      const { index, membership } = store.applied
      const { nodeId } = directory.identity
      const removed = store.reads.cluster()?.removed ?? []
      const newId = unusedNodeId(membership, removed)
      reason = describeConflict(conflict, `ipam cluster replace ${nodeId} ${newId} ADDRESS`)
      log.error({ applied: index }, reason)
      gateway().setAvailability('diverged')
      directory.recordDiverged(index, reason).catch(fail)
    },
    reason: () => reason,
  }
}

/** A node id that was never used, as far as this node knows. */
function unusedNodeId(membership: Membership, removed: readonly number[]): number {
  return Math.max(...memberIds(membership), ...removed) + 1
}

/** @param replaceCommand the CLI command that replaces this node, with a placeholder for the new address */
export function describeConflict(conflict: HistoryConflict, replaceCommand: string): string {
  if (conflict.type === 'another-history') {
    const { applied, leaderId, failedIndex } = conflict
    if (failedIndex !== undefined)
      return `a command failed on this node (entry ${failedIndex}), and its history now differs from that of the leader, node ${leaderId}: its state is damaged. Replace it: ${replaceCommand}`
    return `this node has committed entries (up to ${applied}) that the leader, node ${leaderId}, lacks: the cluster was started from older disks. Keep this directory. If the cluster is right, replace this node: ${replaceCommand}. If this node is right, stop all others and make it the cluster: ipam cluster recover`
  }
  return `this node ${describeLostData(conflict)}: its disk was rolled back to an older copy, or lost writes. Replace it: ${replaceCommand}`
}

/** `forgot` is what this node once told the others and no longer has on disk. */
function describeLostData({
  forgot,
  lastIndex,
  term,
}: HistoryConflict & { readonly type: 'forgot' }): string {
  switch (forgot.what) {
    case 'applied':
    case 'acknowledged':
      return lastIndex < forgot.index
        ? `had ${forgot.what} entry ${forgot.index} but its log now ends at ${lastIndex}`
        : `had ${forgot.what} a different entry ${forgot.index} than it has now`
    case 'term':
      return `had been in term ${forgot.term} and now is in term ${term}`
    case 'start':
      return `had started ${forgot.start} times but now has fewer starts on record`
  }
}
