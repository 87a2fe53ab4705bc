// Founds a cluster in an empty data directory, by running its first node for a moment. So the first admin's password
// goes to whoever founds it, and is in no file or journal.
import { setTimeout } from 'node:timers/promises'
import { FIRST_ADMIN_VARIABLE } from '../../auth/index.js'
import { loadConfig } from '../../config/index.js'
import { readOfflineState, readStateUsage } from '../../store/index.js'
import { openNode } from '../open-node.js'

export type Founding = {
  readonly directory: string
  readonly nodeId: number
  readonly clusterId: number
  readonly adminPassword: string
}

const POLL_MS = 20
const TIMEOUT_MS = 60_000

/** @throws a readable error; the directory then holds nothing that anybody has used */
export async function foundCluster(founding: Founding): Promise<void> {
  const { directory, nodeId, clusterId, adminPassword } = founding
  const flags = {
    data_dir: directory,
    node: nodeId,
    cluster_id: clusterId,
    listen: '127.0.0.1:0',
    'auth.core': 'required',
    'log.level': 'error',
  }
  const { config } = loadConfig({ file: null, environment: {}, flags })
  const abort = AbortSignal.timeout(TIMEOUT_MS)
  const environment = { [FIRST_ADMIN_VARIABLE]: adminPassword }
  const node = await openNode(config, { abort, environment, print: () => {} })
  try {
    while (!hasAdmin(directory)) {
      if (abort.aborted) throw new Error(`the first admin could not be created in ${directory}`)
      const failure = await Promise.race([node.failed, setTimeout(POLL_MS, null)])
      if (failure !== null) throw failure
    }
  } catch (error) {
    await node.close('failed')
    throw error
  }
  await node.close('stopping')
}

function hasAdmin(directory: string): boolean {
  const state = readOfflineState(directory)
  return state !== null && readStateUsage(state.databasePath).hasUsers
}
