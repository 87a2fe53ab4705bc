// Verifies the certificate that a node would make for itself, as its peers and clients will.
import {
  authorityFault,
  type CertificateFault,
  issuedCertificateFault,
  type KeyedCertificate,
  unpermittedHosts,
} from '../lib/index.js'
import type { Config } from './load.js'
import { requiredHosts } from './own-hosts.js'

/** A side that is shown a configured certificate never sees this one, and so does not count. */
export async function ownCertificateFault(
  config: Config,
  authority: KeyedCertificate,
): Promise<CertificateFault | null> {
  const isForPeers = config.peerTls === null && config.peerListen.length > 0
  const unfit = authorityFault(authority)
  if (unfit !== null || (!isForPeers && config.httpTls !== null)) return unfit
  const hosts = await unpermittedHosts(authority, requiredHosts(config))
  if (hosts.length === 0) return issuedCertificateFault(authority, { isForPeers })
  return {
    kind: 'name',
    reason: `the CA's name constraints do not permit ${hosts.join(', ')}. As this node's address and in http.hosts, use only hosts that they permit, or get another CA`,
  }
}
