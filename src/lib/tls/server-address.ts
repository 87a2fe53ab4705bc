// Compares a server's IPv6 address with its certificate. Some versions of Node, such as 26.5.0, take the address for a
// name, and so refuse every certificate.
import { createRequire } from 'node:module'
import type { PeerCertificate } from 'node:tls'

type IdentityCheck = (host: string, cert: PeerCertificate) => Error | undefined

/**
 * Options for a TLS connection. Empty for a name or an IPv4 address, which every Node compares correctly.
 * @param host without a port; an IPv6 address may be in brackets
 */
export function addressCheckFor(host: string): { readonly checkServerIdentity?: IdentityCheck } {
  return host.includes(':') ? { checkServerIdentity: checkAddress } : {}
}

/** Makes it the default of this process, which is the only way to reach `fetch`. Not for code that others import. */
export async function checkAddressesByDefault(): Promise<void> {
  const { default: tls } = await import('node:tls')
  const builtIn = tls.checkServerIdentity
  tls.checkServerIdentity = (host, cert) =>
    (addressCheckFor(host).checkServerIdentity ?? builtIn)(host, cert)
}

/** @returns an error with the code and the fields of Node's own */
function checkAddress(host: string, cert: PeerCertificate): Error | undefined {
  if (covers(cert, host)) return undefined
  const reason = `the certificate is for ${cert.subjectaltname ?? 'no address'}, not for ${host}`
  const fields = { code: 'ERR_TLS_CERT_ALTNAME_INVALID', reason, host, cert }
  return Object.assign(new Error(reason), fields)
}

function covers({ raw }: PeerCertificate, host: string): boolean {
  // Loaded on use, as every start of `ipam` loads this file.
  const crypto: typeof import('node:crypto') = createRequire(process.execPath)('node:crypto')
  try {
    return new crypto.X509Certificate(raw).checkIP(host.replace(/%.*$/, '')) !== undefined
  } catch {
    // It is no address. Thrown in a handshake, that would end the process.
    return false
  }
}
