// The host information a node reports to its peers: its host name, its data disk and its certificates.
import { readdirSync, statSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import type { MachineFacts } from '../../gateway/index.js'
import { type CertificateEnd, poolTurns } from '../../lib/index.js'

/** @param reservedBytes of the free space, what is promised to work under way */
export async function machineFacts(
  directory: string,
  certificateEnds: readonly CertificateEnd[],
  reservedBytes = 0,
): Promise<MachineFacts> {
  const { blocks, bfree, bavail, bsize } = await poolTurns.diskSpace.run(() => statfs(directory))
  return {
    name: hostname(),
    diskUsedBytes: (blocks - bfree) * bsize,
    diskTotalBytes: blocks * bsize,
    diskRoomBytes: Math.max(0, bavail * bsize - stateBytes(directory) - reservedBytes),
    ...(certificateEnds.length > 0 && {
      certificateEnds,
      certificateEndMs: Math.min(...certificateEnds.map(({ endMs }) => endMs)),
    }),
  }
}

/** While a snapshot is being installed there are two states, and either may vanish. */
function stateBytes(directory: string): number {
  const folder = join(directory, 'state')
  const sizes = readdirSync(folder).map(
    name => statSync(join(folder, name, 'state.db'), { throwIfNoEntry: false })?.size ?? 0,
  )
  return Math.max(0, ...sizes)
}
