// A cluster's own certificate authority (CA), and the certificates that its nodes make with it.
import {
  createHash,
  createPrivateKey,
  KeyObject,
  randomBytes,
  webcrypto,
  X509Certificate,
} from 'node:crypto'
import { isIP } from 'node:net'
import { type CertificateFault, datesFault } from './certificate-fault.js'

/** The TLS server name (SNI) that gets a node's own certificate and only joining. No host has it (RFC 6761). */
export const JOIN_SERVER_NAME = 'join.ipam.invalid'

/** A certificate and its private key, as PEM text. */
export type KeyedCertificate = { readonly cert: string; readonly key: string }

export type CertificateRequest = {
  /** For people; clients go by `hosts`. */
  readonly commonName: string
  /** Names in ASCII, and IP addresses. */
  readonly hosts: readonly string[]
  readonly notBefore: Date
  readonly notAfter: Date
}

const P256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
/** How a CA signs, by Node's name for its kind of key or its curve. */
const SIGNING: { readonly [kind: string]: typeof P256 | { name: string; hash: string } } = {
  prime256v1: P256,
  secp384r1: { name: 'ECDSA', namedCurve: 'P-384', hash: 'SHA-384' },
  rsa: { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' },
}

/** A new CA. It never expires (RFC 5280, 4.1.2.5), and is valid on a machine whose clock is years behind. */
export async function makeAuthority(): Promise<KeyedCertificate> {
  const x509 = await loadLibrary()
  const keys = await webcrypto.subtle.generateKey(P256, true, ['sign'])
  const cert = await x509.X509CertificateGenerator.createSelfSigned({
    // Clients find a CA by its name, and may trust those of several clusters.
    name: [{ CN: [`ipam cluster CA ${randomBytes(4).toString('hex')}`] }],
    notBefore: new Date('2000-01-01T00:00:00Z'),
    notAfter: new Date('9999-12-31T23:59:59Z'),
    signingAlgorithm: P256,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return { cert: `${cert.toString('pem')}\n`, key: pemOf(keys.privateKey) }
}

/** SHA-256 of the first certificate in the text, as DER. */
export function fingerprintOf(caPem: string): Buffer {
  return createHash('sha256').update(new X509Certificate(caPem).raw).digest()
}

/** Why the certificates that this CA signs would be refused, if they would. It signs with the first in `cert`. */
export function authorityFault({ cert, key }: KeyedCertificate): CertificateFault | null {
  const signer = new X509Certificate(cert)
  if (!signer.ca) {
    const reason =
      "it is not the certificate of a CA; a node's certificate belongs in http.tls.cert or tls.peer_cert"
    return { kind: 'usage', reason }
  }
  if (signingOf(key) === undefined)
    return { kind: 'usage', reason: 'its key must be RSA, or ECDSA with P-256 or P-384' }
  return datesFault(signer) ?? rootFault(cert)
}

export function certificatesIn(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return blocks.map(block => new X509Certificate(block))
}

function rootFault(pem: string): CertificateFault | null {
  if (certificatesIn(pem).some(ca => ca.checkIssued(ca))) return null
  return {
    kind: 'trust',
    reason: 'it is an intermediate CA: append those above it, up to the root',
  }
}

/**
 * A certificate with a new key, good for a TLS server and a TLS client.
 * @param authority the first certificate in `cert` signs
 * @returns in `cert` the chain: the new certificate, then the CA's
 */
export async function issueCertificate(
  authority: KeyedCertificate,
  { commonName, hosts, notBefore, notAfter }: CertificateRequest,
): Promise<KeyedCertificate> {
  const x509 = await loadLibrary()
  const signer = new X509Certificate(authority.cert)
  const issuer = new x509.X509Certificate(signer.raw)
  const issuerKeyId = issuer.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId
  const signingAlgorithm = signingOf(authority.key) ?? P256
  const der = createPrivateKey(authority.key).export({ type: 'pkcs8', format: 'der' })
  const keys = await webcrypto.subtle.generateKey(P256, true, ['sign'])
  const { serverAuth, clientAuth } = x509.ExtendedKeyUsage
  const names = hosts.map(value => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }) as const)
  const cert = await x509.X509CertificateGenerator.create({
    subject: [{ CN: [commonName] }],
    issuer: issuer.subjectName,
    notBefore,
    notAfter,
    signingAlgorithm,
    publicKey: keys.publicKey,
    signingKey: await webcrypto.subtle.importKey('pkcs8', der, signingAlgorithm, false, ['sign']),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([serverAuth, clientAuth]),
      ...(names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]),
      // Python 3.13 and later refuse a certificate without these two.
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      ...(issuerKeyId === undefined ? [] : [new x509.AuthorityKeyIdentifierExtension(issuerKeyId)]),
    ],
  })
  return { cert: `${cert.toString('pem')}\n${signer}`, key: pemOf(keys.privateKey) }
}

function signingOf(keyPem: string): (typeof SIGNING)[string] | undefined {
  const { asymmetricKeyType, asymmetricKeyDetails } = createPrivateKey(keyPem)
  return SIGNING[asymmetricKeyDetails?.namedCurve ?? asymmetricKeyType ?? '']
}

function pemOf(privateKey: webcrypto.CryptoKey): string {
  return KeyObject.from(privateKey).export({ type: 'pkcs8', format: 'pem' }) as string
}

/** On demand, as most nodes and commands make no certificate. */
async function loadLibrary(): Promise<typeof import('@peculiar/x509')> {
  // The library refuses to load without it.
  await import('reflect-metadata')
  return import('@peculiar/x509')
}
