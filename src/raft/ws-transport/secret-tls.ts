// TLS for nodes without certificates: TLS 1.3 with a pre-shared key (RFC 8446, section 2.2) from the cluster secret.
// OpenSSL always combines that key with an ephemeral key exchange, so a secret that leaks later opens no recording.
import { hkdfSync, randomBytes } from 'node:crypto'
import type { ConnectionOptions, TLSSocket, TlsOptions } from 'node:tls'
import type { LinkKeys } from './link-keys.js'

const KEY_BYTES = 32
const NAME_BYTES = 12

const COMMON_OPTIONS = {
  minVersion: 'TLSv1.3',
  // Node's pre-shared keys work only with the cipher suites that use SHA-256.
  ciphers: 'TLS_AES_128_GCM_SHA256',
  // No certificate may stand in for the secret.
  ca: [],
} satisfies TlsOptions

/** The name is sent unencrypted. It tells the acceptor which of its two keys to use during a rotation. */
type PreSharedKey = { readonly identity: string; readonly psk: Buffer }

function preSharedKeyOf(linkKey: Uint8Array): PreSharedKey {
  const derive = (purpose: string, bytes: number): Buffer =>
    Buffer.from(hkdfSync('sha256', linkKey, '', purpose, bytes))
  return {
    identity: derive('ipam peer tls name', NAME_BYTES).toString('hex'),
    psk: derive('ipam peer tls key', KEY_BYTES),
  }
}

export function dialerTlsOptions(linkKey: Uint8Array): ConnectionOptions {
  return {
    ...COMMON_OPTIONS,
    pskCallback: () => preSharedKeyOf(linkKey),
    // This overrides NODE_TLS_REJECT_UNAUTHORIZED, which an operator may have set for another purpose.
    rejectUnauthorized: true,
    // Node calls this only if the other side has ignored the key and presented a certificate.
    checkServerIdentity: () => new Error('the other side presents a certificate'),
    // The peer's host name would be sent unencrypted, and the acceptor has no use for it.
    servername: '',
  }
}

export function acceptorTlsOptions(
  keys: Pick<LinkKeys, 'accepted'>,
  onWrongSecret: (socket: TLSSocket) => void,
): TlsOptions {
  return {
    ...COMMON_OPTIONS,
    pskCallback: (socket, identity) => {
      const accepted = keys.accepted.map(preSharedKeyOf).find(key => key.identity === identity)
      if (accepted !== undefined) return accepted.psk
      onWrongSecret(socket)
      // A wrong key ends the handshake with an alert that `isWrongKeyError` recognises. No key would give a general one.
      return randomBytes(KEY_BYTES)
    },
  }
}

/** Recognises the acceptor's error, and the alert that the dialer gets, which depends on the version of OpenSSL. */
export function isWrongKeyError({ message }: Error): boolean {
  return /binder does not verify|alert (illegal parameter|decrypt error)/.test(message)
}
