// One request to join, sent to one address. The cluster's CA is known only by its fingerprint, so the usual client
// cannot verify the node: this does, on the same socket, before a byte of the request leaves.
import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { text } from 'node:stream/consumers'
import { connect, type TLSSocket } from 'node:tls'
import { type Api, describeConnectionError } from '../../client/index.js'
import { parseHostPort } from '../../config/index.js'
import { escapeControls, JOIN_SERVER_NAME, orAborted } from '../../lib/index.js'

export type JoinOutcome =
  | { readonly type: 'answered'; readonly answer: Api.Joined }
  /** The cluster has decided; `message` has the cause and the cure. */
  | { readonly type: 'refused'; readonly reason: string | null; readonly message: string }
  /** A member has or may have the request, and gave no decision. */
  | { readonly type: 'undecided'; readonly message: string }
  /** Nothing was sent. */
  | { readonly type: 'absent' | 'stranger'; readonly message: string }

const PATH = '/api/v1/cluster/join'
const CONNECT_TIMEOUT_MS = 5_000
/** Longer than a member waits for a leader, or for the newcomer's Raft port. */
const ANSWER_TIMEOUT_MS = 20_000

/** @param address host:port of a member's HTTP listener @throws the reason of `signal` */
export async function requestJoin(
  { address, caFingerprint }: { readonly address: string; readonly caFingerprint: Buffer },
  body: Api.JoinRequest,
  signal: AbortSignal,
): Promise<JoinOutcome> {
  signal.throwIfAborted()
  const target = parseHostPort(address)
  if (target === null) return { type: 'absent', message: 'not a host and a port' }
  const socket = connect({ ...target, servername: JOIN_SERVER_NAME, rejectUnauthorized: false })
  try {
    const unconnected = await orAborted(handshake(socket), signal)
    if (unconnected !== null) return unconnected
    if (!isSignedBy(socket, caFingerprint))
      return { type: 'stranger', message: "its certificate is not of the invitation's cluster" }
    return await orAborted(post(socket, address, body), signal)
  } catch (error) {
    signal.throwIfAborted()
    return { type: 'undecided', message: describeConnectionError(error) }
  } finally {
    socket.destroy()
  }
}

/** @returns null once the connection stands */
async function handshake(socket: TLSSocket): Promise<JoinOutcome | null> {
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS) })
    return null
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    if (code === 'EPROTO' || code.startsWith('ERR_SSL_'))
      return { type: 'stranger', message: 'it does not speak the TLS of a member' }
    return { type: 'absent', message: describeConnectionError(error) }
  }
}

/**
 * Anybody can show the CA's certificate, so it is its signature on the node's that counts. Dates do not: the member
 * tells a wrong clock better than a certificate can.
 */
function isSignedBy(socket: TLSSocket, caFingerprint: Buffer): boolean {
  const leaf = socket.getPeerX509Certificate()
  const ca = leaf?.issuerCertificate
  if (leaf === undefined || ca === undefined) return false
  const fingerprint = Buffer.from(ca.fingerprint256.replaceAll(':', ''), 'hex')
  return fingerprint.equals(caFingerprint) && leaf.verify(ca.publicKey)
}

async function post(socket: TLSSocket, host: string, body: Api.JoinRequest): Promise<JoinOutcome> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const headers = { host, 'content-type': 'application/json' }
    const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS)
    request(
      { createConnection: () => socket, method: 'POST', path: PATH, headers, signal },
      resolve,
    )
      .on('error', reject)
      .end(JSON.stringify(body))
  })
  const status = response.statusCode ?? 0
  const answer = parseObject(await text(response))
  if (status === 200 && answer !== null) return { type: 'answered', answer: answer as Api.Joined }
  const { error = `HTTP ${status}`, reason = null } = (answer ?? {}) as {
    readonly error?: string
    readonly reason?: string
  }
  const message = escapeControls(String(error))
  const isDecided = status >= 400 && status < 500 && status !== 429
  return isDecided ? { type: 'refused', reason, message } : { type: 'undecided', message }
}

/** JSON.parse would quote the text in its error, and the text may hold the secret. */
function parseObject(json: string): object | null {
  try {
    return Object(JSON.parse(json))
  } catch {
    return null
  }
}
