// The host information a node reports to its peers: its host name and the usage of its data disk.
import { statfs } from 'node:fs/promises'
import { hostname } from 'node:os'
import type { MachineFacts } from '../gateway/index.js'

export async function machineFacts(directory: string): Promise<MachineFacts> {
  const { blocks, bfree, bavail, bsize } = await statfs(directory)
  return {
    name: hostname(),
    diskUsedBytes: (blocks - bfree) * bsize,
    diskTotalBytes: blocks * bsize,
    diskRoomBytes: bavail * bsize,
  }
}
