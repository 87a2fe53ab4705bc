// Verifies the data directory of a stopped node: its identity file, Raft log and state database, each alone and against
// the others.
import { join } from 'node:path'
import {
  DataDirectoryError,
  type DirectoryIdentity,
  DirectoryLock,
  type Entry,
  inspectLog,
  type LogReport,
  RefusalToVote,
  readIdentity,
  verifyLogAtStartup,
} from '../../raft/index.js'
import { describeStop } from '../../split-brain/index.js'
import { type CheckReport, checkState } from '../../store/index.js'

export type DirectoryReport = {
  readonly ok: boolean
  /** Problems with the identity file, or inconsistencies between it, the log and the state, as full sentences. */
  readonly findings: readonly string[]
  /** Remarks that do not fail the check. */
  readonly notes: readonly string[]
  readonly log: LogReport
  readonly state: CheckReport
}

/** @throws a readable error if the directory is in use or holds no data */
export async function checkDirectory(directory: string): Promise<DirectoryReport> {
  const lock = await DirectoryLock.take(directory)
  try {
    const { identity, fault } = await tryReadIdentity(directory)
    const log = await inspectLog(join(directory, 'raft'))
    const state = checkState(directory)
    const findings = fault === null ? findingsOf(identity, log, state) : [fault]
    const ok = log.state === 'sound' && state.ok && findings.length === 0
    // `diverged` marks a node that stopped because it disagreed with the cluster. With a `why`, its data is intact and
    // only conflicts with what it had told the others, so that is a note rather than a finding.
    const { diverged, stoppedBy } = identity ?? {}
    const reason = diverged?.why ?? (stoppedBy && describeStop(stoppedBy, directory))
    return { ok, findings, notes: reason === undefined ? [] : [reason], log, state }
  } finally {
    await lock.release()
  }
}

async function tryReadIdentity(
  directory: string,
): Promise<{ readonly identity: DirectoryIdentity | null; readonly fault: string | null }> {
  try {
    return { identity: await readIdentity(directory), fault: null }
  } catch (error) {
    if (!(error instanceof DataDirectoryError)) throw error
    return { identity: null, fault: error.message }
  }
}

function findingsOf(
  identity: DirectoryIdentity | null,
  log: LogReport,
  state: CheckReport,
): string[] {
  if (identity?.diverged !== undefined && identity.diverged.why === undefined) {
    const { index } = identity.diverged
    return [`The state was found to differ from that of the majority at entry ${index}.`]
  }
  if (identity?.recovering === undefined) return inconsistencies(identity, log, state)
  return ['A recovery was started here and not finished: ipam cluster recover resumes it.']
}

/** Finds parts that are each valid but inconsistent, such as a truncated log or files from different directories. */
function inconsistencies(
  identity: DirectoryIdentity | null,
  log: LogReport,
  state: CheckReport,
): string[] {
  if (identity === null || log.state !== 'sound') return []
  if (log.dataUuid !== identity.dataUuid) {
    return [`The log belongs to data directory ${log.dataUuid}, and this is ${identity.dataUuid}.`]
  }
  const { appliedIndex, appliedTerm, clusterUuid } = state
  if (appliedIndex === null || appliedTerm === null) return []
  const { hardState, compacted } = log
  try {
    const loaded = { hardState, compacted, entries: entryStubsOf(log) }
    verifyLogAtStartup({
      loaded,
      identity,
      applied: { index: appliedIndex, term: appliedTerm },
      clusterUuid,
    })
    return []
  } catch (error) {
    // RefusalToVote: the log has lost something that the node had persisted.
    if (!(error instanceof RefusalToVote)) throw error
    return [error.message]
  }
}

const noData = new Uint8Array(0)

/** Entries without data, rebuilt from the log's terms, to compare with the identity and the state. */
function entryStubsOf({ terms, lastIndex }: LogReport & { readonly state: 'sound' }): Entry[] {
  return terms.flatMap(({ firstIndex, term }, position) => {
    const end = terms[position + 1]?.firstIndex ?? lastIndex + 1
    return Array.from({ length: end - firstIndex }, (_, offset): Entry => {
      return { index: firstIndex + offset, term, kind: 'empty', timeMs: 0, data: noData }
    })
  })
}
