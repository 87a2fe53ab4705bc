// Reads the files that the TLS options name, so that mistakes are reported before anything starts.
import {
  type AuthorityPaths,
  type CertificatePaths,
  readAuthority,
  readCaFile,
  readCertificates,
} from './certificates.js'
import type { OptionValues } from './load.js'
import type { OptionKey } from './option-table.js'
import { ConfigError } from './values.js'

export function authorityOf(values: OptionValues): AuthorityPaths | null {
  const [cert, key] = pathsOf(values, ['tls.ca_cert', 'tls.ca_key'])
  if (!cert && !key) return null
  if (!cert || !key)
    throw new ConfigError('tls.ca_cert and tls.ca_key go together: set both or neither')
  readAuthority({ cert, key })
  return { cert, key }
}

export function peerTlsOf(values: OptionValues): CertificatePaths | null {
  const [cert, key, ca] = pathsOf(values, ['tls.peer_cert', 'tls.peer_key', 'tls.peer_ca'])
  if (!cert && !key && !ca) return null
  if (!cert || !key || !ca) {
    throw new ConfigError(
      'tls.peer_cert, tls.peer_key and tls.peer_ca go together: set all three or none',
    )
  }
  return validatePaths({ cert, key, ca })
}

export function httpTlsOf(values: OptionValues): CertificatePaths | null {
  const [cert, key, ca] = pathsOf(values, ['http.tls.cert', 'http.tls.key', 'http.tls.client_ca'])
  // With the cluster's CA, the node's own certificate goes with `client_ca`.
  if (!cert && !key && (!ca || values['tls.ca_cert'])) return null
  if (!cert || !key) throw new ConfigError('http.tls needs both cert and key')
  return validatePaths({ cert, key, ca: ca ?? null })
}

export function clientCaOf(values: OptionValues): string | null {
  const [path] = pathsOf(values, ['http.tls.client_ca'])
  if (!path) return null
  readCaFile(path)
  return path
}

function pathsOf(values: OptionValues, keys: readonly OptionKey[]): (string | null)[] {
  return keys.map(key => values[key] as string | null)
}

/** @throws ConfigError if the files are unreadable or invalid */
function validatePaths(paths: CertificatePaths): CertificatePaths {
  readCertificates(paths)
  return paths
}
