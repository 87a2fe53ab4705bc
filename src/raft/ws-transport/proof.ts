// Proofs that a node knows the cluster's secret, bound to one handshake and to one side of it.
import { createHmac, hkdfSync, randomBytes, timingSafeEqual } from 'node:crypto'

const KEY_BYTES = 32
const NONCE_BYTES = 32

/** Derives a dedicated key (HKDF, RFC 5869), so that nothing else made with the secret can serve as a proof. */
export function deriveLinkKey(secret: Uint8Array): Uint8Array {
  return new Uint8Array(hkdfSync('sha256', secret, '', 'ipam peer link', KEY_BYTES))
}

export function makeNonce(): string {
  return randomBytes(NONCE_BYTES).toString('base64')
}

/**
 * HMAC-SHA256 over the role and the verbatim handshake transcript, each part length-prefixed. It covers both nonces and
 * the identities, so it cannot be replayed in another handshake or reflected back in this one.
 */
export function prove(
  key: Uint8Array,
  role: 'dialer' | 'acceptor',
  transcript: readonly string[],
): string {
  const hmac = createHmac('sha256', key)
  for (const part of [role, ...transcript]) {
    const bytes = Buffer.from(part)
    const length = Buffer.alloc(4)
    length.writeUInt32BE(bytes.length)
    hmac.update(length).update(bytes)
  }
  return hmac.digest('base64')
}

/** Compares in constant time. */
export function proofMatches(expected: string, received: unknown): boolean {
  if (typeof received !== 'string') return false
  const [left, right] = [Buffer.from(expected), Buffer.from(received)]
  return left.length === right.length && timingSafeEqual(left, right)
}
