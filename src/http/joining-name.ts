// The TLS server name that is reserved for joining. A newcomer knows only the cluster's own CA and has no certificate,
// so this name gets the node's own certificate and needs none from the client. In return it serves nothing else.
import type { Socket } from 'node:net'
import {
  createSecureContext,
  type SecureContextOptions,
  type TLSSocket,
  type TlsOptions,
} from 'node:tls'
import { JOIN_SERVER_NAME } from '../lib/index.js'
import { ApiError } from './answer/api-error.js'
import type { RoutedRequest } from './call.js'

const JOIN_PATH = '/api/v1/cluster/join'

export class JoiningName {
  /** Remembered, because a client of TLS 1.2 could renegotiate under another name. */
  readonly #sockets = new WeakSet<Socket>()

  /** @param context gives the current certificate. Its `ca` is set if other names need a client certificate. */
  constructor(readonly context: () => SecureContextOptions) {}

  /** The handshake can no longer refuse a client, as that would hold for every name: `admit` does. */
  readonly serverOptions: TlsOptions = {
    rejectUnauthorized: false,
    SNICallback: (name, use) =>
      use(null, name === JOIN_SERVER_NAME ? createSecureContext(this.context()) : undefined),
  }

  /** To be called before anything is read from the connection. @returns false if it must be closed */
  admit(socket: TLSSocket & { readonly servername?: string | false | null }): boolean {
    if (socket.servername === JOIN_SERVER_NAME) this.#sockets.add(socket)
    if (this.#sockets.has(socket) || this.context().ca === undefined) return true
    // Node calls a resumed session of TLS 1.3 authorized even if it began without a certificate.
    return socket.authorized && socket.getPeerX509Certificate() !== undefined
  }

  /** Whether the request came under the reserved name, and is not for joining. */
  forbids({ socket, method, url }: RoutedRequest): boolean {
    return this.#sockets.has(socket) && !(method === 'POST' && url === JOIN_PATH)
  }
}

export const onlyJoining = (): ApiError =>
  new ApiError(
    404,
    'no-such-path',
    `The name ${JOIN_SERVER_NAME} serves only POST ${JOIN_PATH}; use the node's own name or address.`,
  )
