// The listening sockets and their connections. Opened once, early, so that requests can wait while the node starts.
// Times out slow and idle clients; shutdown lets in-flight requests finish.
import { createServer, type ServerOptions, type ServerResponse } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo, Socket } from 'node:net'
import { type TLSSocket, Server as TlsServer } from 'node:tls'
import { type Call, RoutedRequest } from './call.js'
import { Connections } from './connections.js'
import { JoiningName, onlyJoining } from './joining-name.js'
import { refuseUnparsed, refuseUnrouted } from './malformed-request.js'
import { closeWithConnection } from './memory/queued-responses.js'
import type { HttpMetrics } from './metrics.js'
import type { HttpOptions, HttpTls, ListenAddress } from './options.js'
import type { ListenDependencies } from './ports.js'
import { stopListening } from './stop-listening.js'
import { type ApiServer, createUpgrader, isWebSocketUpgrade } from './upgrade.js'

/** How often to check for slow connections. */
const CONNECTION_CHECK_MS = 1000
const HEADERS_PARSED_FACTOR = 10
/** During shutdown: how often to close connections that have become idle. */
const SWEEP_MS = 50

/** Answers a request. `prepare` may add to the call before it is routed. */
export type Handler = (
  request: RoutedRequest,
  response: ServerResponse,
  prepare?: (call: Call) => void,
) => void

export type ListenerDependencies = Pick<ListenDependencies, 'log' | 'clock'> & {
  readonly metrics: HttpMetrics
  /** IPAM-* headers for responses to unparsable requests, as a flat name/value list. */
  readonly nodeHeaders: () => readonly string[]
}

export class Listener {
  /** Shutting down: no new connections, and each response closes its connection. */
  draining = false
  readonly #connections: Connections
  readonly #servers: readonly ApiServer[]
  #closing: readonly Promise<void>[] = []
  readonly #joiningName: JoiningName | null

  constructor(
    readonly options: HttpOptions,
    readonly dependencies: ListenerDependencies,
    /** Answers requests; may be replaced at any time. */
    public handler: Handler,
  ) {
    this.#connections = new Connections(dependencies.clock, dependencies.metrics.connections)
    this.#joiningName = joiningNameOf(options.tls)
    this.#servers = options.listen.map(() => this.#createServer())
  }

  /** Resolves once every address is bound. @returns what was bound, in the order of the options */
  async listen(): Promise<readonly AddressInfo[]> {
    const bound: AddressInfo[] = []
    for (const [index, address] of this.options.listen.entries())
      bound.push(await listenOn(this.#servers[index] as ApiServer, address))
    return bound
  }

  /** Uses the current certificate in the options for new connections; open ones keep the old one. */
  renewCertificate(): void {
    const { tls } = this.options
    if (tls === null) return
    for (const server of this.#servers)
      if (server instanceof TlsServer) server.setSecureContext(secureContextOf(tls))
  }

  /** Stops accepting connections. Requests that arrive while this runs are queued, and served when it is done. */
  async stopAccepting(): Promise<void> {
    this.draining = true
    const { clock } = this.dependencies
    const { handler } = this
    const held: Parameters<Handler>[] = []
    this.handler = (...args) => held.push(args)
    this.#closing = this.#servers.map(server => new Promise(done => server.once('close', done)))
    const lastChangeMs = () => this.#connections.lastChangeMs
    await stopListening(this.#servers, { clock, lastChangeMs })
    this.handler = handler
    for (const args of held) handler(...args)
  }

  /** After `stopAccepting`: resolves when all requests are answered, or dropped after `closeTimeoutMs`. */
  async finish(): Promise<void> {
    const { clock, log } = this.dependencies
    const { closeTimeoutMs } = this.options
    const stopSweeping = this.#sweepIdle()
    const cancelTimeout = clock.after(closeTimeoutMs, () => {
      log.warn({ waitedMs: closeTimeoutMs }, 'requests still running were aborted')
      this.#connections.destroyAll()
    })
    await Promise.all(this.#closing)
    cancelTimeout()
    stopSweeping()
    // `close` stops Node's timer that checks for slow connections. It is called last, because it would also cut off
    // responses that are still being sent.
    for (const server of this.#servers) server.close()
  }

  #createServer(): ApiServer {
    const { options } = this
    const { tls } = options
    const http = {
      IncomingMessage: RoutedRequest,
      keepAlive: true,
      noDelay: true,
      maxHeaderSize: options.headerBytesMax,
      connectionsCheckingInterval: CONNECTION_CHECK_MS,
      keepAliveTimeout: options.keepAliveMs,
      headersTimeout: options.headersTimeoutMs,
      requestTimeout: options.requestTimeoutMs,
      // Node would silently drop a second Authorization or Host header. Joining them gives a value that we reject.
      joinDuplicateHeaders: true,
      // We handle a missing Host header ourselves.
      requireHostHeader: false,
      shouldUpgradeCallback: isWebSocketUpgrade,
    }
    const server = tls === null ? createServer(http) : this.#createTlsServer(http, tls)
    server.timeout = options.socketIdleTimeoutMs
    server.maxConnections = options.connectionsMax
    // Node refuses a request with more headers than this before the dispatcher sees it. The margin lets the dispatcher
    // refuse a smaller excess itself, with the limit in its answer and in the error format of the API.
    server.maxHeadersCount = options.headersMax * HEADERS_PARSED_FACTOR
    const handle: Handler = (request, response, prepare) => {
      if (response.socket === null) closeWithConnection(response, request.socket)
      if (this.#joiningName?.forbids(request))
        refuseUnrouted(onlyJoining(), response, this.dependencies.nodeHeaders())
      else this.handler(request, response, prepare)
    }
    server.on('request', (request, response) => handle(request, response))
    server.on('upgrade', createUpgrader(handle))
    server.on('clientError', (error: NodeJS.ErrnoException, socket: Socket) =>
      refuseUnparsed(error, socket, this.dependencies.nodeHeaders()),
    )
    server.on('drop', () => this.dependencies.metrics.connectionsDropped.inc())
    server.on('connection', (socket: Socket) => this.#connections.add(socket))
    return server
  }

  #createTlsServer(http: ServerOptions<typeof RoutedRequest>, tls: HttpTls): ApiServer {
    const server = createTlsServer({
      ...http,
      ...secureContextOf(tls),
      handshakeTimeout: this.options.headersTimeoutMs,
      requestCert: tls.ca !== null,
      rejectUnauthorized: tls.ca !== null,
      ...this.#joiningName?.serverOptions,
    })
    server.prependListener('secureConnection', (socket: TLSSocket) => {
      if (this.#joiningName?.admit(socket) !== false) return
      this.#logFailedHandshake(socket, 'no certificate of http.tls.client_ca')
      socket.destroy()
    })
    server.on('secureConnection', (socket: TLSSocket) => this.#connections.addSecured(socket))
    server.on('tlsClientError', (error: Error, socket: Socket) =>
      this.#logFailedHandshake(socket, error.message),
    )
    return server
  }

  #logFailedHandshake({ remoteAddress: client }: Socket, reason: string): void {
    this.dependencies.log.debug({ client, reason }, 'client failed the TLS handshake')
  }

  /**
   * Closes connections as they become idle. Each sweep waits for setImmediate, so that pending input is read first.
   * @returns a function that stops this
   */
  #sweepIdle(): () => void {
    let cancel: () => void = () => undefined
    let isStopped = false
    const sweep = () => {
      if (isStopped) return
      this.#connections.destroyUnused()
      // Node treats a connection as idle before its first request, and once its response has ended, even if some of
      // the response is still unsent.
      if (!this.#connections.hasUnused() && !this.#connections.isSending())
        for (const server of this.#servers) server.closeIdleConnections()
      cancel = this.dependencies.clock.after(SWEEP_MS, () => setImmediate(sweep))
    }
    setImmediate(sweep)
    return () => {
      isStopped = true
      cancel()
    }
  }
}

function secureContextOf({ cert, key, ca }: HttpTls) {
  return { cert, key, ...(ca === null ? {} : { ca }), minVersion: 'TLSv1.2' as const }
}

function joiningNameOf(tls: HttpTls | null): JoiningName | null {
  const joining = tls?.joining
  if (tls === null || joining === undefined) return null
  // Client certificates are checked against the same CA for every server name (SNI), because a TLS session that was
  // established under one name can be resumed under another.
  return new JoiningName(() =>
    secureContextOf({ cert: joining.cert, key: joining.key, ca: tls.ca }),
  )
}

function listenOn(server: ApiServer, { host, port }: ListenAddress) {
  return new Promise<AddressInfo>((resolve, reject) => {
    server.once('error', reject)
    server.listen({ host, port }, () => {
      server.off('error', reject)
      resolve(server.address() as AddressInfo)
    })
  })
}
