// Explains why a connection to a peer could not be opened, for the cluster status.
import type { HandshakeStep } from './handshake.js'

export type DialFailure = {
  /** A key of `REASONS` or a `PeerRefusalCode`. A newer release may report other codes. */
  readonly code: string
  readonly address: string
  /** A clause that gives the cause and, where possible, the remedy. */
  readonly reason: string
}

export type DialCause = Omit<DialFailure, 'address'>

const REASONS = {
  refused: 'the connection is refused, so the node is not running or the address is wrong',
  timeout: 'the connection times out; check the address, the machine and the firewalls',
  'unknown-name': 'the host name cannot be resolved',
  'no-route': 'there is no route to the host',
  'not-raft': 'a program responds there, but it is not a Raft port',
  closed:
    "the other side closes the connection; check that it is a Raft port, that both nodes or neither have TLS certificates, and that it trusts the caller's certificate",
  tls: 'the TLS handshake fails',
  'tls-blocked':
    'the node there can encrypt, but the encrypted connection is closed; check for a firewall or proxy that blocks TLS',
  'wrong-secret':
    'the node there has a different cluster secret; compare secret_file on both nodes',
  'wrong-cluster': 'the node there belongs to another cluster',
  other: 'the connection fails',
} as const

type Code = keyof typeof REASONS

/** Matched in order against an error's code, or against its message if it has none, as with the errors of ws. */
const ERROR_PATTERNS: readonly (readonly [RegExp, Code])[] = [
  [/^ECONNREFUSED$/, 'refused'],
  [/^ETIMEDOUT$|handshake has timed out/, 'timeout'],
  [/^ENOTFOUND$|^EAI_/, 'unknown-name'],
  [/^E(HOST|NET)(UNREACH|DOWN)$/, 'no-route'],
  [/^HPE_|^WS_ERR_|Unexpected server response|Sec-WebSocket|Upgrade header/, 'not-raft'],
  [/^ECONNRESET$|^EPIPE$/, 'closed'],
  [/^EPROTO$|SSL|TLS|CERT|^UNABLE_TO_|^INVALID_(CA|PURPOSE)$|certificate/, 'tls'],
]

/** The name servers gave no answer, which says nothing about the peer or the firewalls in front of it. */
export const LOOKUP_TIMEOUT: DialCause = {
  code: 'unknown-name',
  reason:
    'the lookup of the host name times out or fails temporarily; check the DNS servers for that name',
}

export function dialCause(code: Code, detail?: string): DialCause {
  return { code, reason: detail === undefined ? REASONS[code] : `${REASONS[code]} (${detail})` }
}

/** One side encrypts with the cluster secret, and the other expects a certificate or presents one. */
export const CERTIFICATE_MISMATCH: DialCause = dialCause(
  'tls',
  'check that it is a Raft port, and that both nodes or neither have TLS certificates',
)

export function causeOfError(error: NodeJS.ErrnoException): DialCause {
  if (error.code === 'EAI_AGAIN') return LOOKUP_TIMEOUT
  // OpenSSL reports this when it reads plain text in place of a TLS record. An earlier release's Raft port just closes.
  if (/wrong version number|packet length too long/.test(error.message))
    return dialCause('not-raft')
  if (/alert handshake failure/.test(error.message)) return CERTIFICATE_MISMATCH
  const detail = error.code ?? error.message
  const code = ERROR_PATTERNS.find(([pattern]) => pattern.test(detail))?.[1] ?? 'other'
  return code === 'tls' || code === 'other' ? dialCause(code, detail) : dialCause(code)
}

export function causeOfRefusal({ refusal, peer }: HandshakeStep & { type: 'refused' }): DialCause {
  const { code, message } = refusal
  if (code === 'wrong-secret' || code === 'wrong-cluster') return dialCause(code)
  // The status does not repeat the text of a program that has not proved that it knows the secret.
  if (peer === null) return code === 'malformed' ? dialCause('not-raft') : dialCause('other', code)
  const hasAnotherId = ['wrong-node', 'self-connection', 'same-node-id'].includes(code)
  if (!hasAnotherId) return { code, reason: message }
  const reason = `the node there has the id ${peer.nodeId}; check the address and that node's --node`
  return { code: 'wrong-node', reason }
}
