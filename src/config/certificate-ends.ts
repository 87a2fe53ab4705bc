// Finds out when certificate files stop being of use: a certificate ends with the first CA above it that ends.
import { X509Certificate } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import type { CertificateEnd } from '../lib/index.js'
import type { CertificatePaths, Certificates } from './certificates.js'
import type { Config } from './load.js'

/** The ends that count, at most one for each file. */
export type FindEnds = (paths: CertificatePaths, pems: Certificates) => CertificateEnd[]

type Role = Omit<CertificateEnd, 'endMs'>
type Link = CertificateEnd & { readonly certificate: X509Certificate }
type Issuers = { readonly trusted: readonly Link[]; readonly shown: readonly Link[] }

/** The other CAs in `tls.peer_ca` do not count: a node whose certificate one of them signed warns by itself. */
export const peerEnds: FindEnds = (paths, { cert, ca }) => {
  const shown = chainIn(cert, paths.cert, true)
  const trusted = linksIn(ca, { kind: 'ca', file: paths.ca, isForPeers: true })
  const chain = longestLived(shown.slice(0, 1), { trusted, shown })
  return earliestOfEachFile([...chain, ...lastToEnd(trusted)])
}

export const httpEnds: FindEnds = (paths, pems) => {
  const shown = chainIn(pems.cert, paths.cert, false)
  const chain = longestLived(shown.slice(0, 1), { trusted: [], shown })
  return earliestOfEachFile([...upToPublicRoot(chain), ...clientCaEnds(paths, pems)])
}

/** For `tls.ca_cert`, whose first certificate signs; `ca` is the CA for clients. */
export function authorityEnds({ peerTls }: Pick<Config, 'peerTls'>): FindEnds {
  return (paths, pems) => {
    const trusted = linksIn(pems.cert, { kind: 'ca', file: paths.cert, isForPeers: !peerTls })
    const signer = new X509Certificate(pems.cert)
    const renewals = trusted.filter(({ certificate }) => isSameCa(certificate, signer))
    const chain = longestLived(renewals, { trusted, shown: [] })
    return earliestOfEachFile([...chain, ...clientCaEnds(paths, pems)])
  }
}

/** Of the CAs that are read only at the start. */
export function providerEnds(config: Pick<Config, 'providers' | 'workloads'>): CertificateEnd[] {
  const endOf = (pem: string | null, file: string): Link[] =>
    lastToEnd(linksIn(pem, { kind: 'provider-ca', file, isForPeers: false }))
  return earliestOfEachFile([
    ...endOf(config.providers.ldap?.ca ?? null, 'auth.ldap.ca_file'),
    ...config.workloads.flatMap(({ ca, issuer }) => endOf(ca, `ca_file of ${issuer}`)),
  ])
}

/** One CA often serves several options. */
export function earliestOfEachFile(ends: readonly CertificateEnd[]): CertificateEnd[] {
  const byFile = new Map<string | null, CertificateEnd>()
  const sorted = [...ends].sort(
    (left, right) => left.endMs - right.endMs || Number(right.isForPeers) - Number(left.isForPeers),
  )
  for (const { kind, file, endMs, isForPeers } of sorted)
    if (!byFile.has(file)) byFile.set(file, { kind, file, endMs, isForPeers })
  return [...byFile.values()]
}

function clientCaEnds(paths: CertificatePaths, { ca }: Certificates): Link[] {
  return lastToEnd(linksIn(ca, { kind: 'client-ca', file: paths.ca, isForPeers: false }))
}

/** Which CA of a bundle the other side needs is not known, so only the end of them all is certain. */
function lastToEnd(bundle: readonly Link[]): Link[] {
  return [...bundle].sort((left, right) => right.endMs - left.endMs).slice(0, 1)
}

/**
 * Of the chains that lead up from one of `starts`, the one that is valid the longest. As in OpenSSL, a trusted issuer
 * hides those that are shown, and a CA that was renewed with its key stands in for the old one.
 */
function longestLived(starts: readonly Link[], issuers: Issuers): Link[] {
  const chains = starts.map(link => {
    const { certificate } = link
    if (isSignedBy(certificate, certificate)) return [link]
    // No CA occurs twice in a chain, though two may have signed each other.
    const isOther = (other: Link): boolean => !isSameCa(other.certificate, certificate)
    const isIssuer = (other: Link): boolean => isSignedBy(certificate, other.certificate)
    const rest = { trusted: issuers.trusted.filter(isOther), shown: issuers.shown.filter(isOther) }
    const trusted = rest.trusted.filter(isIssuer)
    const above = trusted.length > 0 ? trusted : rest.shown.filter(isIssuer)
    return [link, ...longestLived(above, rest)]
  })
  const endOf = (chain: readonly Link[]): number => Math.min(...chain.map(({ endMs }) => endMs))
  return chains.sort((left, right) => endOf(right) - endOf(left))[0] ?? []
}

/** Public CAs append a cross-signed root for old clients. All others stop before it, so its end does no harm. */
function upToPublicRoot(chain: readonly Link[]): readonly Link[] {
  // Reading the public roots takes a while, and a certificate with one intermediate has nothing to spare.
  if (chain.length <= 2) return chain
  const roots = rootCertificates.flatMap(readableIn)
  const last = chain.findIndex(link => roots.some(root => isSignedBy(link.certificate, root)))
  return last === -1 ? chain : chain.slice(0, last + 1)
}

function isSignedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)
}

function isSameCa(one: X509Certificate, other: X509Certificate): boolean {
  return one.subject === other.subject && one.publicKey.equals(other.publicKey)
}

function chainIn(pem: string, file: string, isForPeers: boolean): Link[] {
  return linksIn(pem, { kind: 'chain', file, isForPeers }).map((link, position) =>
    position === 0 ? { ...link, kind: 'certificate' } : link,
  )
}

function linksIn(pem: string | null, role: Role): Link[] {
  return readableIn(pem ?? '').map(certificate => ({
    certificate,
    endMs: Date.parse(certificate.validTo),
    ...role,
  }))
}

function readableIn(pem: string): X509Certificate[] {
  const blocks = pem.match(/-----BEGIN [\w ]*CERTIFICATE-----[^-]+-----END [\w ]+-----/g) ?? []
  return blocks.flatMap(block => {
    try {
      return [new X509Certificate(block)]
    } catch {
      // TLS accepts a bundle with a damaged entry, so a warning must not be what stops the node.
      return []
    }
  })
}
