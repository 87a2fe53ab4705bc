// A node that was killed has acknowledged writes that are only in its log. So a state that looks unused is no proof.
import { join } from 'node:path'
import {
  type DirectoryIdentity,
  logCompactedTo,
  peekAtLog,
  verifyLogAtStartup,
} from '../../raft/index.js'
import { decodeRequest, type OfflineState } from '../../store/index.js'

const NOTHING_APPLIED = { index: 0, term: 0, timeMs: 0 }

/**
 * Whether the log has a command beyond the state that the node did not issue by itself. May be called while it runs.
 * @throws a readable error if the log is damaged, or lacks what the node remembers
 */
export async function hasUnappliedWork(
  directory: string,
  identity: DirectoryIdentity,
  state: OfflineState | null,
): Promise<boolean> {
  const loaded = await peekAtLog(join(directory, 'raft'))
  const applied = state?.applied ?? NOTHING_APPLIED
  const clusterUuid = state?.cluster?.clusterUuid ?? null
  verifyLogAtStartup({ loaded, identity, applied, clusterUuid })
  return logCompactedTo(loaded, applied).entries.some(
    ({ kind, data }) => kind === 'command' && decodeRequest(data).origin.actor !== 'system',
  )
}
