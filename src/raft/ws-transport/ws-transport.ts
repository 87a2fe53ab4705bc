// The WebSocket transport. Each peer has two connections: one we dial and send on, and one it dials and we read.
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'
import { assert } from '../../lib/index.js'
import type { RefusedCopy } from '../../split-brain/index.js'
import type { Message, NodeId } from '../core/index.js'
import type { Clock, Log, PeerAddress, Random, Transport, TransportHandlers } from '../ports.js'
import { askIdentity } from './ask-identity.js'
import { CopyGuard } from './copy-guard.js'
import { newCounters, type TransportCounters } from './counters.js'
import { dialPeer } from './dial.js'
import type { Channel } from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { IncomingLink } from './incoming-link.js'
import { LINK_LIMITS, type LinkLimits } from './limits.js'
import type { LinkContext, PeerTls } from './link-context.js'
import { LinkKeys, type LinkSecrets } from './link-keys.js'
import type { PeerLinkHealth } from './link-monitor.js'
import { type ListenAddress, PeerListener } from './listener.js'
import { MESSAGES_CHANNEL, notingOutdated, OutgoingLink } from './outgoing-link.js'
import type { PeerPolicy } from './peer-policy.js'
import { newTraffic, type PeerTraffic } from './peer-traffic.js'
import { RefusalLog } from './refusal-log.js'

export type WsTransportOptions = LinkSecrets & {
  readonly nodeId: NodeId
  readonly listen: readonly ListenAddress[]
  /** Without certificates, the links are encrypted with a key that is derived from the secret. */
  readonly tls?: PeerTls
  readonly limits?: Partial<LinkLimits>
}

export type WsTransportDependencies = {
  readonly policy: PeerPolicy
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
}

/** Receives a stream: a dedicated, authenticated connection for traffic that must not delay Raft messages. */
export type OnStream = (peer: NodeIdentity, channel: Channel, socket: WebSocket) => void

export type PeerLinkStatus = {
  readonly nodeId: NodeId
  readonly raftAddress: string
  /** `outgoing`: we can send to the peer. `incoming`: it can send to us. */
  readonly outgoing: boolean
  readonly incoming: boolean
}

type Peer = { readonly link: OutgoingLink; isReportedConnected: boolean }

/** One configured peer's traffic, for metrics. */
export type PeerLinkTraffic = Readonly<PeerTraffic> & { readonly connected: boolean }

export class WsTransport implements Transport {
  /** Set before `start` to accept streams. If null, incoming streams are closed. */
  onStream: OnStream | null = null
  readonly #options: WsTransportOptions
  readonly #context: LinkContext
  readonly #listener: PeerListener
  readonly #peers = new Map<NodeId, Peer>()
  readonly #incoming = new Map<NodeId, IncomingLink>()
  /** Covers known peers and any other node with an incoming link. */
  readonly #traffic = new Map<NodeId, PeerTraffic>()
  /** An abort function for each stream that is still being dialed. */
  readonly #streamDials = new Set<() => void>()
  #state: 'new' | 'started' | 'closed' = 'new'
  #handlers: TransportHandlers = UNSET_HANDLERS
  #cancelLivenessCheck: () => void = () => {}

  constructor(options: WsTransportOptions, dependencies: WsTransportDependencies) {
    assert(options.secret.byteLength > 0, 'a cluster of several nodes has a secret')
    const limits = { ...LINK_LIMITS, ...options.limits }
    this.#options = options
    const copies = this.#createCopyGuard(dependencies.clock, limits)
    this.#context = {
      ...dependencies,
      policy: notingOutdated(dependencies.policy, nodeId => this.#peers.get(nodeId)?.link),
      copies,
      limits,
      keys: new LinkKeys(options),
      tls: options.tls ?? null,
      counters: newCounters(),
      refusals: new RefusalLog(limits, dependencies),
    }
    this.#listener = new PeerListener(this.#context, (...accepted) => this.#accept(...accepted))
  }

  get handlers(): TransportHandlers {
    return this.#handlers
  }

  /**
   * Set before `start`, and again when the running transport is handed to the Raft driver after bootstrap. Existing
   * links then use the new handlers, and connected peers are reported again.
   */
  set handlers(handlers: TransportHandlers) {
    this.#handlers = handlers
    if (this.#state !== 'started') return
    // Deferred, because the caller may still be in its constructor.
    this.#context.clock.soon(() => {
      if (this.#handlers !== handlers || this.#state !== 'started') return
      for (const [nodeId, peer] of this.#peers)
        if (peer.isReportedConnected) handlers.onPeer(nodeId, 'connected')
    })
  }

  /** The listen addresses, with the ports that the system chose. */
  get addresses(): readonly ListenAddress[] {
    return this.#listener.addresses
  }

  get counters(): Readonly<TransportCounters> {
    return this.#context.counters
  }

  /** Duplicate processes with a member's id whose connections were recently refused. */
  get refusedCopies(): readonly RefusedCopy[] {
    return this.#context.copies.refused
  }

  get links(): readonly PeerLinkStatus[] {
    return [...this.#peers].map(([nodeId, { link }]) => ({
      nodeId,
      raftAddress: link.address.raftAddress,
      outgoing: link.isOpen,
      incoming: this.#incoming.has(nodeId),
    }))
  }

  get linkHealth(): readonly PeerLinkHealth[] {
    return [...this.#peers].map(([nodeId, { link }]) =>
      link.monitor.health(nodeId, { outgoing: link.isOpen, incoming: this.#incoming.has(nodeId) }),
    )
  }

  /** Covers only the peers given to `setPeers`, so removed nodes drop out. */
  get traffic(): readonly PeerLinkTraffic[] {
    return [...this.#peers].map(([nodeId, { isReportedConnected }]) => {
      return { ...this.#trafficOf(nodeId), connected: isReportedConnected }
    })
  }

  async start(): Promise<void> {
    assert(this.#state === 'new', 'a transport is started once')
    assert(this.#handlers !== UNSET_HANDLERS, 'the handlers are set before the transport starts')
    await this.#listener.listen(this.#options.listen)
    this.#state = 'started'
    this.#checkLiveness()
    for (const { link } of this.#peers.values()) link.dial()
  }

  /** Uses the current certificates for new connections. Existing connections are unaffected. */
  renewCertificates(): void {
    this.#listener.renewCertificates()
  }

  /** Closes the links that were authenticated with a secret which is no longer accepted. They are dialed again. */
  useSecrets(secrets: LinkSecrets): void {
    this.#context.keys.use(secrets)
  }

  /** Whether a dialed node has recently rejected this node's secret. That node is itself unauthenticated. */
  get isSecretRefused(): boolean {
    return this.#context.refusals.isSecretRefused
  }

  async close(): Promise<void> {
    this.#state = 'closed'
    this.#cancelLivenessCheck()
    const links = [...[...this.#peers.values()].map(peer => peer.link), ...this.#incoming.values()]
    this.#peers.clear()
    this.#incoming.clear()
    for (const abort of this.#streamDials) abort()
    await this.#listener.close(Promise.all(links.map(link => link.close())))
  }

  setPeers(peers: readonly PeerAddress[]): void {
    if (this.#state === 'closed') return
    const wanted = new Map(peers.map(peer => [peer.nodeId, peer]))
    wanted.delete(this.#options.nodeId)
    for (const [nodeId, { link }] of this.#peers) {
      const address = wanted.get(nodeId)
      // Keep the link if it can take the new addresses; otherwise replace it.
      if (address !== undefined && link.retarget(address)) wanted.delete(nodeId)
      else this.#drop(nodeId, address === undefined)
    }
    for (const address of wanted.values()) this.#add(address)
  }

  send(to: NodeId, messages: readonly Message[]): void {
    const peer = this.#peers.get(to)
    if (peer === undefined) this.#context.counters.itemsDropped += messages.length
    else peer.link.sendMessages(messages)
  }

  sendApplication(to: NodeId, frame: Uint8Array): void {
    const peer = this.#peers.get(to)
    if (peer === undefined) this.#context.counters.itemsDropped += 1
    else peer.link.sendApplication(frame)
  }

  /** Sends the current `policy.self()` to connected peers, and rechecks them against the policy. */
  announce(): void {
    const identity = this.#context.policy.self()
    for (const link of [...this.#incoming.values()]) link.recheckPeer()
    for (const { link } of this.#peers.values()) link.announce(identity)
  }

  /** Opens a stream to a known peer. The caller owns the socket and handles its limits, errors and closing. */
  openStream(to: NodeId, channel: Channel): Promise<WebSocket> {
    const peer = this.#peers.get(to)
    if (peer === undefined) return Promise.reject(new Error(`no address is known for node ${to}`))
    const { frameBytesMax } = this.#context.limits
    const target = { ...peer.link.address, channel, frameBytesMax }
    return new Promise((resolve, reject) => {
      const fail = (reason: string) => reject(new Error(`no stream to node ${to}: ${reason}`))
      const cancel = dialPeer(this.#context, target, {
        onOpen: socket => {
          this.#streamDials.delete(abort)
          resolve(socket)
        },
        onFailed: reason => {
          this.#streamDials.delete(abort)
          fail(reason)
        },
      })
      const abort = () => {
        cancel()
        fail('the transport was closed')
      }
      this.#streamDials.add(abort)
    })
  }

  /**
   * Asks who is at a peer's address now.
   * @returns the node there, also if it belongs to another cluster; null unless it has proved that it knows the secret
   */
  identify(address: PeerAddress, tls = this.#context.tls): Promise<NodeIdentity | null> {
    if (this.#state === 'closed') return Promise.resolve(null)
    const { answer, abort } = askIdentity({ ...this.#context, tls }, address)
    this.#streamDials.add(abort)
    return answer.finally(() => this.#streamDials.delete(abort))
  }

  /** The connected peers with which a handshake fails with these certificates, but succeeds with those in use. */
  async cutOffBy(tls: PeerTls): Promise<NodeId[]> {
    const links = [...this.#peers.values()].map(({ link }) => link).filter(link => link.isOpen)
    const found = links.map(async ({ address }) => {
      if ((await this.identify(address, tls)) !== null) return []
      return (await this.identify(address)) === null ? [] : [address.nodeId]
    })
    return (await Promise.all(found)).flat().sort((left, right) => left - right)
  }

  #createCopyGuard(clock: Clock, { signOfLifeMs }: LinkLimits): CopyGuard {
    return new CopyGuard({
      clock,
      signOfLifeMs,
      pingLinks: nodeId =>
        [this.#incoming.get(nodeId), this.#peers.get(nodeId)?.link].flatMap(
          link => link?.answersPing() ?? [],
        ),
      dropLinks: nodeId => {
        this.#peers.get(nodeId)?.link.monitor.onPeerStarted()
        this.#peers.get(nodeId)?.link.reconnect()
        if (this.#incoming.has(nodeId)) this.#onIncomingBroken(nodeId)
      },
      recordedAddress: nodeId => this.#peers.get(nodeId)?.link.recordedAddress,
      identify: address => this.identify(address),
    })
  }

  #add(address: PeerAddress): void {
    const { policy, log, refusals } = this.#context
    const { nodeId } = address
    const traffic = this.#trafficOf(nodeId)
    const link = new OutgoingLink({ address, traffic }, this.#context, {
      onOpen: identity => {
        log.info({ peer: nodeId, address: address.raftAddress }, 'peer connected')
        refusals.forget(`node ${nodeId}`)
        policy.onAccepted(identity)
        this.#report(nodeId, true)
      },
      onBroken: () => this.#onLost(nodeId),
      onAlive: () => this.#report(nodeId, true),
    })
    this.#peers.set(nodeId, { link, isReportedConnected: false })
    if (this.#state === 'started') link.dial()
  }

  /** @param isRemoved true if the peer was removed rather than moved; its incoming link is then closed too */
  #drop(nodeId: NodeId, isRemoved: boolean): void {
    this.#report(nodeId, false)
    const peer = this.#peers.get(nodeId)
    this.#peers.delete(nodeId)
    void peer?.link.close()
    if (!isRemoved) return
    void this.#incoming.get(nodeId)?.close()
    this.#incoming.delete(nodeId)
    this.#traffic.delete(nodeId)
  }

  #trafficOf(nodeId: NodeId): PeerTraffic {
    let traffic = this.#traffic.get(nodeId)
    if (traffic === undefined) {
      traffic = newTraffic(nodeId)
      this.#traffic.set(nodeId, traffic)
    }
    return traffic
  }

  #onLost(nodeId: NodeId): void {
    this.#context.policy.onLinkLost(nodeId)
    this.#report(nodeId, false)
  }

  #report(nodeId: NodeId, connected: boolean): void {
    const peer = this.#peers.get(nodeId)
    if (peer === undefined || peer.isReportedConnected === connected || this.#state === 'closed')
      return
    if (connected && !peer.link.isOpen) return
    peer.isReportedConnected = connected
    if (!connected) this.#context.log.info({ peer: nodeId }, 'peer disconnected')
    this.#handlers.onPeer(nodeId, connected ? 'connected' : 'disconnected')
  }

  #accept(socket: WebSocket, peer: NodeIdentity, channel: Channel, connection: Socket): void {
    // Another process may have been admitted under that id since this one's handshake began.
    if (this.#state === 'closed' || this.#context.copies.isRival(peer)) socket.terminate()
    else if (channel === MESSAGES_CHANNEL) this.#acceptMessages(socket, connection, peer)
    else if (this.onStream === null) socket.terminate()
    else this.onStream(peer, channel, socket)
  }

  #acceptMessages(socket: WebSocket, connection: Socket, peer: NodeIdentity): void {
    const { nodeId } = peer
    // The same process dials again only if the earlier connection is dead.
    if (this.#incoming.has(nodeId)) this.#onIncomingBroken(nodeId)
    const accepted = {
      socket,
      connection,
      peer,
      self: this.#options.nodeId,
      traffic: this.#trafficOf(nodeId),
    }
    const link = new IncomingLink(accepted, this.#context, {
      // Look up the handlers for each frame, since the link may predate the driver.
      onMessages: (from, messages) => this.#handlers.onMessages(from, messages),
      onApplication: (from, frame) => this.#handlers.onApplication(from, frame),
      onReceiving: from => this.#handlers.onReceiving?.(from),
      onHeard: () => this.#peers.get(nodeId)?.link.monitor.onHeard('incoming'),
      onBroken: () => {
        if (this.#incoming.get(nodeId) === link) this.#onIncomingBroken(nodeId)
      },
    })
    this.#incoming.set(nodeId, link)
    this.#context.counters.linksOpened += 1
    this.#context.policy.onAccepted(peer)
    this.#peers.get(nodeId)?.link.dial()
  }

  /** Reports the peer as lost and pings it on the outgoing link. If it responds, it is reported as connected again. */
  #onIncomingBroken(nodeId: NodeId): void {
    const link = this.#incoming.get(nodeId)
    this.#incoming.delete(nodeId)
    if (!this.#peers.has(nodeId)) this.#traffic.delete(nodeId)
    this.#context.counters.linksBroken += 1
    void link?.close()
    this.#onLost(nodeId)
    this.#peers.get(nodeId)?.link.probe()
  }

  /** `onPingInterval` counts one ping interval, and closes a link that has been silent for too many. */
  #checkLiveness(): void {
    for (const { link } of this.#peers.values()) link.onPingInterval()
    for (const link of this.#incoming.values()) link.onPingInterval()
    const { clock, limits } = this.#context
    this.#cancelLivenessCheck = clock.after(limits.pingMs, () => this.#checkLiveness())
  }
}

function throwUnset(): never {
  throw new Error('the handlers are set before the transport starts')
}
const UNSET_HANDLERS: TransportHandlers = {
  onMessages: throwUnset,
  onApplication: throwUnset,
  onPeer: throwUnset,
}
