// Finds the member that runs on this machine, so that commands need neither --server nor --ca there.
import { readFileSync } from 'node:fs'
import { isAbsolute, join, resolve } from 'node:path'
import type { NodeSpec } from '../../config/index.js'
import { MEMBERS_FILE } from '../../lib/index.js'
import type { Environment } from '../context.js'
import { loadSystemCertificates } from './system-certificates.js'

export type LocalNode = {
  readonly url: string
  /** Path of the cluster's CA; null if clients get another's certificate. */
  readonly ca: string | null
  /** As the node last knew them; empty for a user who cannot read its data. */
  readonly members: readonly string[]
  /** Adds the system's CAs to one in PEM. */
  readonly besideSystem: (ca: string) => string
}

const PACKAGE_CONFIG = '/etc/ipam/cluster.yaml'

/** null unless the configuration has the cluster's own CA, and says which node this is. Never throws. */
export async function findLocalNode(environment: Environment): Promise<LocalNode | null> {
  const file = environment.IPAM_CONFIG || PACKAGE_CONFIG
  // Spares every other machine the loading of the parser.
  if (!/^[^#\n]*ca_cert/m.test(textOf(file))) return null
  const { ConfigError, loadGivenOptions } = await import('../../config/index.js')
  try {
    const given = loadGivenOptions({ file, environment, flags: {} })
    const nodes = (given.nodes ?? []) as readonly NodeSpec[]
    const address = nodes.find(({ nodeId }) => nodeId === given.node)?.apiAddress
    const ca = given['tls.ca_cert']
    if (!address || typeof ca !== 'string') return null
    // A relative path is the node's, and here would let the working directory say where tokens go.
    const directory = String(given.data_dir ?? '/var/lib/ipam')
    const list = isAbsolute(directory) ? textOf(join(directory, MEMBERS_FILE)) : ''
    return {
      url: `https://${address}`,
      ca: given['http.tls.cert'] == null ? resolve(ca) : null,
      besideSystem: await loadSystemCertificates(),
      members: list.split('\n').filter(line => line.startsWith('https://')),
    }
  } catch (error) {
    // `ipam serve --check` says what is wrong with it.
    if (error instanceof ConfigError) return null
    throw error
  }
}

/** Empty if the file is missing, or not for this user. */
function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}
