// Finds out what a CA may sign by having it sign, so that OpenSSL judges the whole chain as it will for clients.
import { certificatesIn, issueCertificate, type KeyedCertificate } from './authority.js'
import { type CertificateFault, shakeHands } from './certificate-fault.js'

/** The identifier 2.5.29.30 in DER (RFC 5280, 4.2.1.10). */
const NAME_CONSTRAINTS = '0603551d1e'
const VALID_MS = 3_600_000

/** Those that the name constraints of the CA, or of one above it, forbid. One of them spoils a whole certificate. */
export async function unpermittedHosts(
  authority: KeyedCertificate,
  hosts: readonly string[],
): Promise<string[]> {
  if (!certificatesIn(authority.cert).some(({ raw }) => raw.includes(NAME_CONSTRAINTS, 0, 'hex')))
    return []
  // Node has no code for this refusal, so it is told by the difference that the host makes.
  const withoutHost = await refusalOf(authority, [], false)
  const refusals = await Promise.all(hosts.map(host => refusalOf(authority, [host], false)))
  return hosts.filter((_, index) => refusals[index] !== withoutHost)
}

/** Why its certificates would be refused whatever their hosts. @param isForPeers they must do for a TLS client too */
export async function issuedCertificateFault(
  authority: KeyedCertificate,
  { isForPeers }: { readonly isForPeers: boolean },
): Promise<CertificateFault | null> {
  const code = await refusalOf(authority, [], isForPeers)
  if (code === null) return null
  if (code !== 'INVALID_PURPOSE')
    return {
      kind: 'trust',
      reason: `no valid chain leads from them to a root in that file (${code})`,
    }
  const purposes = isForPeers ? 'both serverAuth and clientAuth' : 'serverAuth'
  return { kind: 'usage', reason: `a CA of the chain is not for ${purposes}` }
}

/** @returns OpenSSL's code; null if the certificate is accepted */
async function refusalOf(
  authority: KeyedCertificate,
  hosts: readonly string[],
  isForPeers: boolean,
): Promise<string | null> {
  const dates = { notBefore: new Date(0), notAfter: new Date(Date.now() + VALID_MS) }
  const issued = await issueCertificate(authority, { commonName: 'ipam node', hosts, ...dates })
  const verdicts = await shakeHands({ ...issued, ca: authority.cert })
  if (verdicts instanceof Error) return verdicts.message
  return verdicts.serverAuth ?? (isForPeers ? verdicts.clientAuth : null)
}
