// Finds out why the other side would refuse a certificate, by a TLS handshake with itself, in memory.
// TLS and crypto are loaded on use: every start of `ipam` loads this room, and they would add a sixth to it.
import type { X509Certificate } from 'node:crypto'
import { duplexPair } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import { addressCheckFor } from './server-address.js'

/** Contents of PEM files. */
type Pems = { readonly cert: string; readonly key: string; readonly ca: string | null }

/**
 * Only `usage` is both certain and lasting. `dates` depends on this machine's clock, `trust` on the other side having
 * the same CAs, and `name` on its dialling the configured address.
 */
export type CertificateFault = {
  readonly kind: 'usage' | 'dates' | 'trust' | 'name'
  readonly reason: string
}

/** The extended key usages of TLS (RFC 5280, 4.2.1.12). */
const PURPOSE_OIDS = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2' }
type Purpose = keyof typeof PURPOSE_OIDS

/** OpenSSL's code for why the certificate was refused for each purpose; null if it was accepted. */
type Verdicts = Readonly<Record<Purpose, string | null>>

const HANDSHAKE_MS_MAX = 30_000

/** For the HTTP port. Which CAs and names its clients use is not known here. */
export async function serverCertificateFault(pems: Pems): Promise<CertificateFault | null> {
  // The CA for clients need not be the signer, whose certificate may follow the server's in the same file.
  const verdicts = await shakeHands({ ...pems, ca: pems.cert })
  const leaf = await leafOf(pems)
  return usageFault(leaf, verdicts, 'serverAuth') ?? datesFault(leaf)
}

/**
 * For links between nodes, where each is both server and client.
 * @param address the `host:port` that the other nodes dial, if known
 */
export async function peerCertificateFault(
  pems: Pems,
  address: string | null,
): Promise<CertificateFault | null> {
  const verdicts = await shakeHands(pems)
  const leaf = await leafOf(pems)
  return (
    usageFault(leaf, verdicts, 'serverAuth') ??
    usageFault(leaf, verdicts, 'clientAuth') ??
    datesFault(leaf) ??
    trustFault(verdicts) ??
    (address === null ? null : nameFault(leaf, address))
  )
}

async function leafOf({ cert }: Pems): Promise<X509Certificate> {
  return new (await import('node:crypto')).X509Certificate(cert)
}

function usageFault(
  leaf: X509Certificate,
  verdicts: Verdicts | Error,
  purpose: Purpose,
): CertificateFault | null {
  const fault = (reason: string) => ({ kind: 'usage', reason }) as const
  // Read from the certificate, because OpenSSL reports only its last error, and an unknown CA would hide this one.
  const extendedKeyUsage: readonly string[] | undefined = leaf.keyUsage
  if (extendedKeyUsage?.includes(PURPOSE_OIDS[purpose]) === false)
    return fault(`the certificate's extended key usage lacks ${purpose}`)
  if (verdicts instanceof Error) return fault(`no TLS handshake succeeds: ${verdicts.message}`)
  if (verdicts[purpose] !== 'INVALID_PURPOSE') return null
  return fault(`the key usage lacks digitalSignature, or a CA of the chain is not for ${purpose}`)
}

export function datesFault({ validFrom, validTo }: X509Certificate): CertificateFault | null {
  const [from, to, now] = [new Date(validFrom), new Date(validTo), new Date()]
  if (to <= now) return { kind: 'dates', reason: `the certificate expired at ${to.toISOString()}` }
  if (from <= now) return null
  return { kind: 'dates', reason: `the certificate is not valid before ${from.toISOString()}` }
}

function trustFault(verdicts: Verdicts | Error): CertificateFault | null {
  const code = verdicts instanceof Error ? null : (verdicts.serverAuth ?? verdicts.clientAuth)
  if (code === null) return null
  return {
    kind: 'trust',
    reason: `no valid chain leads from the certificate to a CA in tls.peer_ca (${code})`,
  }
}

async function nameFault(leaf: X509Certificate, address: string): Promise<CertificateFault | null> {
  const tls = await import('node:tls')
  const host = address.replace(/:\d+$/, '').replace(/^\[|\]$/g, '')
  const { checkServerIdentity = tls.checkServerIdentity } = addressCheckFor(host)
  if (checkServerIdentity(host, leaf.toLegacyObject()) === undefined) return null
  return { kind: 'name', reason: `the certificate is not for ${host}, this node's raft_addr` }
}

/** @returns an Error if the handshake broke off */
export async function shakeHands({ cert, key, ca }: Pems): Promise<Verdicts | Error> {
  const { connect, createServer } = await import('node:tls')
  const options = { cert, key, ca: ca ?? [], rejectUnauthorized: false }
  const [serverEnd, clientEnd] = duplexPair()
  const server = createServer({ ...options, requestCert: true, handshakeTimeout: HANDSHAKE_MS_MAX })
  const client = connect({ ...options, socket: clientEnd, checkServerIdentity: () => undefined })
  const verdicts = await new Promise<Verdicts | Error>(resolve => {
    client.on('error', resolve)
    server.on('tlsClientError', resolve)
    // In TLS 1.3 the server finishes last, so the client has its verdict by now.
    server.on('secureConnection', accepted => {
      accepted.on('error', resolve)
      resolve({ serverAuth: verdictOf(client), clientAuth: verdictOf(accepted) })
    })
    server.emit('connection', serverEnd)
  })
  client.destroy()
  serverEnd.destroy()
  return verdicts
}

function verdictOf(socket: TLSSocket): string | null {
  return socket.authorized ? null : String(socket.authorizationError)
}
