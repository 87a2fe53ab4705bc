// A cluster's own CA in files, as `ipam cluster init` writes it.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AuthorityPaths } from '../../src/config/index.js'
import type { KeyedCertificate } from '../../src/lib/index.js'

export function writeAuthority(directory: string, { cert, key }: KeyedCertificate): AuthorityPaths {
  const paths = { cert: join(directory, 'ca.pem'), key: join(directory, 'ca.key') }
  writeFileSync(paths.cert, cert)
  writeFileSync(paths.key, key, { mode: 0o600 })
  return paths
}
