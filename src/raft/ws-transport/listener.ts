// Accepts peer connections and runs the handshake, limiting unauthenticated ones by count, time and bytes.
// The counter `unauthenticatedClosed` counts those that were closed for exceeding a limit or failing TLS.
import { createServer as createHttpServer, type Server as HttpServer } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { TLSSocket, type TlsOptions, Server as TlsServer } from 'node:tls'
import { type WebSocket, WebSocketServer } from 'ws'
import {
  AcceptorHandshake,
  type Channel,
  type HandshakeStep,
  IDENTITY_CHANNEL,
  WRONG_SECRET,
} from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { closeGracefully, type LinkContext, type PeerTls, secureContextOf } from './link-context.js'
import { plaintextPolicy } from './plaintext-policy.js'
import { acceptorTlsOptions, isWrongKeyError } from './secret-tls.js'

/** `port` 0 lets the system choose; `PeerListener.addresses` tells which. */
export type ListenAddress = { readonly host: string; readonly port: number }

/** `connection` is the TCP or TLS socket that carries the WebSocket. */
export type OnAuthenticated = (
  socket: WebSocket,
  peer: NodeIdentity,
  channel: Channel,
  connection: Socket,
) => void

/** The answer to plain HTTP. */
export const PEER_PORT_TEXT = 'This is a peer port of ipam.\n'
const HTTP_OPTIONS = { maxHeaderSize: 8 * 1024, noDelay: true }
/** The first byte of every TLS connection (RFC 8446, section 5.1). No HTTP request begins with it. */
const TLS_HANDSHAKE_RECORD = 22

/** Node keeps the TCP socket of a TLS socket in this field. */
type Wrapping = { readonly _parent?: Socket }

export class PeerListener {
  readonly #context: LinkContext
  readonly #onAuthenticated: OnAuthenticated
  readonly #upgrader: WebSocketServer
  readonly #servers: Server[] = []
  readonly #sockets = new Set<Socket>()
  /** Unauthenticated connections, oldest first, each with a function that cancels its timeout. */
  readonly #unauthenticated = new Map<Socket, () => void>()

  constructor(context: LinkContext, onAuthenticated: OnAuthenticated) {
    this.#context = context
    this.#onAuthenticated = onAuthenticated
    this.#upgrader = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: context.limits.frameBytesMax,
    })
  }

  /** @throws if any address cannot be bound, after closing the others */
  async listen(addresses: readonly ListenAddress[]): Promise<void> {
    try {
      for (const address of addresses) await this.#listen(address)
    } catch (error) {
      await this.close(Promise.resolve())
      throw error
    }
  }

  get addresses(): readonly ListenAddress[] {
    return this.#servers.map(server => {
      const { address, port } = server.address() as AddressInfo
      return { host: address, port }
    })
  }

  /** Uses the current certificates for new connections. Existing connections are unaffected. */
  renewCertificates(): void {
    const { tls } = this.#context
    if (tls === null) return
    for (const server of this.#servers)
      if (server instanceof TlsServer) server.setSecureContext(secureContextOf(tls))
  }

  /** Stops listening, and destroys all accepted connections once `flushed` resolves. */
  async close(flushed: Promise<unknown>): Promise<void> {
    const servers = this.#servers.splice(0)
    const closed = servers.map(
      server => new Promise<void>(resolve => server.close(() => resolve())),
    )
    await flushed
    for (const socket of this.#sockets) socket.destroy()
    await Promise.all(closed)
  }

  async #listen({ host, port }: ListenAddress): Promise<void> {
    const { limits, log, tls } = this.#context
    const server = tls === null ? this.#createSecretServer() : this.#createCertificateServer(tls)
    server.maxConnections = limits.acceptedMax
    server.on('connection', (socket: Socket) => this.#track(socket))
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject)
      server.listen(port, host, () => {
        server.off('error', reject)
        server.on('error', error => log.error({ error: error.message }, 'peer port failed'))
        resolve()
      })
    })
    this.#servers.push(server)
  }

  #createCertificateServer(tls: PeerTls): Server {
    const options = { ...secureContextOf(tls), requestCert: true, rejectUnauthorized: true }
    return this.#createTlsServer(options).on('tlsClientError', (error, socket) => {
      this.#context.counters.unauthenticatedClosed += 1
      // Whoever has sent nothing has only tried the port, as `ipam cluster join` does. A refused certificate gives the
      // same error, and only the TCP socket counts the bytes of a handshake.
      if ((socket as Wrapping)._parent?.bytesRead !== 0)
        this.#context.refusals.tlsFailed(error.message)
    })
  }

  /** Takes both TLS and plaintext on one port, and tells them apart by the first byte. */
  #createSecretServer(): Server {
    const { keys, counters, refusals } = this.#context
    const options = acceptorTlsOptions(keys, ({ remoteAddress: peer = 'unknown' }) => {
      counters.handshakesRefused += 1
      refusals.report({ refusal: WRONG_SECRET, by: 'us', direction: 'accepted', peer })
    })
    const encrypted = this.#createTlsServer(options)
    encrypted.on('tlsClientError', (error: NodeJS.ErrnoException) => {
      // A wrong secret has been reported, and a connection that exceeded a limit has been counted.
      const hasEndedEarly =
        error.code === 'ECONNRESET' || error.code === 'ERR_TLS_HANDSHAKE_TIMEOUT'
      if (isWrongKeyError(error) || hasEndedEarly) return
      counters.unauthenticatedClosed += 1
      refusals.tlsFailed(error.message)
    })
    const plain = this.#serveUpgrades(createHttpServer(HTTP_OPTIONS))
    return createServer({ noDelay: true }, socket => {
      this.#admit(socket)
      socket.once('data', (chunk: Buffer) => {
        socket.pause().unshift(chunk)
        if (chunk[0] === TLS_HANDSHAKE_RECORD) return void encrypted.emit('connection', socket)
        plain.emit('connection', socket)
        socket.resume()
      })
    })
  }

  #createTlsServer(options: TlsOptions): HttpServer {
    const handshakeTimeout = this.#context.limits.handshakeMs
    const server = createHttpsServer({ ...HTTP_OPTIONS, ...options, handshakeTimeout })
    server.on('secureConnection', (socket: TLSSocket & Wrapping) => {
      // The TLS socket takes the place of its TCP socket, with a new timeout for our own handshake.
      if (socket._parent !== undefined) this.#forgetUnauthenticated(socket._parent)
      this.#admit(socket)
    })
    return this.#serveUpgrades(server)
  }

  #serveUpgrades(server: HttpServer): HttpServer {
    server.on('clientError', (_, socket) => socket.destroy())
    server.on('request', (_, response) => {
      response.writeHead(426, { connection: 'close' }).end(PEER_PORT_TEXT)
    })
    server.on('upgrade', (request, socket, head) => {
      this.#upgrader.handleUpgrade(request, socket, head, ws =>
        this.#handshake(ws, socket as Socket),
      )
    })
    return server
  }

  /** Remembers the connection, so that closing the listener ends it. */
  #track(socket: Socket): void {
    this.#context.counters.connectionsAccepted += 1
    this.#sockets.add(socket)
    socket.on('close', () => this.#sockets.delete(socket))
    socket.on('error', () => socket.destroy())
  }

  /** Starts the handshake timeout, and evicts the oldest unauthenticated connection if there are too many. */
  #admit(socket: Socket): void {
    const { clock, limits, counters } = this.#context
    const reject = (unauthenticated: Socket) => {
      counters.unauthenticatedClosed += 1
      unauthenticated.destroy()
    }
    const oldest = this.#unauthenticated.keys().next().value
    if (oldest !== undefined && this.#unauthenticated.size >= limits.unauthenticatedMax)
      reject(oldest)
    this.#unauthenticated.set(
      socket,
      clock.after(limits.handshakeMs, () => reject(socket)),
    )
    socket.on('close', () => this.#forgetUnauthenticated(socket))
    socket.on('error', () => socket.destroy())
  }

  #forgetUnauthenticated(socket: Socket): void {
    this.#unauthenticated.get(socket)?.()
    this.#unauthenticated.delete(socket)
  }

  #handshake(ws: WebSocket, socket: Socket): void {
    const { limits, counters, keys, policy } = this.#context
    let bytesLeft = limits.handshakeBytesMax
    const countBytes = (chunk: Buffer) => {
      bytesLeft -= chunk.byteLength
      if (bytesLeft >= 0) return
      counters.unauthenticatedClosed += 1
      socket.destroy()
    }
    socket.on('data', countBytes)
    // Never removed: an unhandled 'error' would crash the process. The 'close' event that follows does the cleanup.
    ws.on('error', error => this.#onError(error, socket))
    const isPlaintext = !(socket instanceof TLSSocket)
    const handshake = new AcceptorHandshake({
      key: keys.main,
      alsoKey: keys.also,
      canEncrypt: true,
      policy: isPlaintext ? plaintextPolicy(policy) : policy,
    })
    const onMessage = (data: Buffer, isBinary: boolean) => {
      const step = handshake.receive(isBinary ? '' : data.toString())
      const welcome = step.type === 'continue' ? step.welcome : undefined
      if (step.type === 'continue' && welcome && welcome.channel !== IDENTITY_CHANNEL) {
        const way = { direction: 'accepted', address: socket.remoteAddress ?? '' } as const
        return void this.#context.copies.check(welcome.peer, way).then(refusal => {
          if (ws.readyState !== ws.OPEN) return
          this.#proceed(ws, socket, refusal === null ? step : welcome.refuse(refusal), onMessage)
        })
      }
      if (step.type !== 'done') return this.#proceed(ws, socket, step, onMessage)
      ws.off('message', onMessage)
      // Removing the listener is not enough: it still receives the current chunk, which may hold much more than the
      // last handshake frame.
      bytesLeft = Number.POSITIVE_INFINITY
      socket.off('data', countBytes)
      this.#forgetUnauthenticated(socket)
      if (keys.adopt(ws, handshake.key)) this.#onAuthenticated(ws, step.peer, step.channel, socket)
      else ws.terminate()
    }
    ws.on('message', onMessage)
    ws.send(handshake.challenge)
  }

  /** Sends the step's reply. If either side refused the handshake (`by` says which), closes the connection. */
  #proceed(
    ws: WebSocket,
    socket: Socket,
    step: HandshakeStep,
    onMessage: (data: Buffer, isBinary: boolean) => void,
  ): void {
    if (step.send !== null) ws.send(step.send)
    if (step.type !== 'refused') return
    const { counters, refusals, policy } = this.#context
    const { refusal, by, peer } = step
    ws.off('message', onMessage)
    void closeGracefully(ws, this.#context)
    counters.handshakesRefused += 1
    const name = peer === null ? (socket.remoteAddress ?? 'unknown') : `node ${peer.nodeId}`
    refusals.report({ refusal, by, direction: 'accepted', peer: name })
    if (peer === null) return
    policy.onRefused(peer, refusal, by, step.calledAs)
    const way = { direction: 'accepted', address: socket.remoteAddress ?? '' } as const
    void this.#context.copies.onRefused(policy.self(), peer, refusal, way)
  }

  #onError(error: Error & { readonly code?: string }, socket: Socket): void {
    const { counters, log } = this.#context
    if (!error.code?.startsWith('WS_ERR')) return
    counters.framesMalformed += 1
    log.warn(
      { peer: socket.remoteAddress, reason: error.message },
      'malformed frame, connection closed',
    )
  }
}
