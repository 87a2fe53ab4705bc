// `nodes` names only a cluster's first members. One that was added later has its addresses in its data directory.
import {
  type ConfigSources,
  DEFAULT_PORT,
  formatHostPort,
  type HostPort,
  loadConfig,
  loadDataDirectory,
  loadGivenOptions,
  type NodeSpec,
  parseHostPort,
  UnlistedNodeError,
} from '../../config/index.js'

/** @throws ConfigError */
export async function loadMemberConfig(
  sources: ConfigSources,
): Promise<ReturnType<typeof loadConfig>> {
  try {
    return loadConfig(sources)
  } catch (error) {
    const recordedNode = error instanceof UnlistedNodeError ? await recordedNodeOf(sources) : null
    if (recordedNode === null) throw error
    return loadConfig({ ...sources, recordedNode })
  }
}

async function recordedNodeOf(sources: ConfigSources): Promise<NodeSpec | null> {
  const { readDirectoryContents } = await import('../../node/index.js')
  const contents = await readDirectoryContents(loadDataDirectory(sources))
  const own = 'own' in contents ? contents.own : null
  const { node = 1, listen } = loadGivenOptions(sources)
  const peer = parseHostPort(own?.raftAddress ?? '')
  if (own === null || own.nodeId !== node || peer === null) return null
  if (own.apiAddress !== '') return own
  // A node that listens on every address was recorded without one for clients.
  const port = (listen as readonly HostPort[] | undefined)?.[0]?.port ?? DEFAULT_PORT
  return { ...own, apiAddress: formatHostPort({ ...peer, port }) }
}
