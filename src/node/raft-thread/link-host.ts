// Runs the peer links in the Raft thread. It judges handshakes by the main thread's latest `Admission`, and tells that
// thread whom it has met.
import { assert } from '../../lib/index.js'
import {
  type Admission,
  type Channel,
  type Clock,
  createPeerPolicy,
  type Log,
  type PeerPolicy,
  type PeerTls,
  type Remote,
  WsTransport,
  type WsTransportOptions,
} from '../../raft/index.js'
import type { LinkFacts, PeerEvent, ToLinkHost, ToPeerLinks } from './link-messages.js'

/** A main thread that has not asked for the facts while this many events occurred is probably stalled. */
const UNREAD_EVENTS_MAX = 100

export type LinkHostDependencies = { readonly clock: Clock; readonly log: Log }

export class LinkHost {
  readonly #dependencies: LinkHostDependencies
  readonly #main: Remote<ToPeerLinks>
  #links: { readonly transport: WsTransport; readonly tls: PeerTls | undefined } | null = null
  #admission: Admission | null = null
  #unreadCount = 0
  /** While the main thread is stalled: the latest event of each kind about each peer, oldest first. */
  readonly #heldEvents = new Map<string, PeerEvent>()

  constructor(channel: Channel, dependencies: LinkHostDependencies) {
    this.#dependencies = dependencies
    this.#main = channel.remote<ToPeerLinks>()
    channel.serve<ToLinkHost>({
      createLinks: (options, admission) => this.#create(options, admission),
      startLinks: async () => {
        await this.#transport.start()
        return this.#facts()
      },
      closeLinks: () => this.#transport.close(),
      admission: admission => {
        this.#admission = admission
      },
      linkFacts: () => {
        this.#releaseEvents()
        return this.#facts()
      },
      setPeers: peers => this.#transport.setPeers(peers),
      announce: () => this.#transport.announce(),
      useSecrets: secrets => this.#transport.useSecrets(secrets),
      renewCertificates: tls => {
        // The transport reads this object for each new connection.
        Object.assign(this.#links?.tls ?? {}, tls)
        this.#transport.renewCertificates()
      },
      // What the handshake has shown must reach the split-brain guard before the answer does.
      identify: address => this.#transport.identify(address).finally(() => this.#releaseEvents()),
      cutOffBy: tls => this.#transport.cutOffBy(tls),
    })
  }

  /** null on a standalone node. */
  get transport(): WsTransport | null {
    return this.#links?.transport ?? null
  }

  get #transport(): WsTransport {
    assert(this.#links !== null, 'the links were created')
    return this.#links.transport
  }

  #create(options: WsTransportOptions, admission: Admission): void {
    this.#admission = admission
    const dependencies = { ...this.#dependencies, policy: this.#policy(), random: Math.random }
    const transport = new WsTransport(options, dependencies)
    // Messages are dropped until the replicator installs its own handlers.
    transport.handlers = { onMessages: () => {}, onApplication: () => {}, onPeer: () => {} }
    this.#links = { transport, tls: options.tls }
  }

  #policy(): PeerPolicy {
    return createPeerPolicy(() => this.#admission as Admission, {
      onAccepted: peer => this.#report({ type: 'accepted', peer }),
      onRefused: (peer, refusal, by, calledAs) =>
        this.#report({ type: 'refused', peer, refusal, by, calledAs }),
      onLinkLost: nodeId => this.#report({ type: 'lost', nodeId }),
    })
  }

  #report(event: PeerEvent): void {
    if (this.#unreadCount++ < UNREAD_EVENTS_MAX) {
      this.#main.tell('peerEvent', event)
      return
    }
    const key = keyOf(event)
    this.#heldEvents.delete(key)
    this.#heldEvents.set(key, event)
  }

  #releaseEvents(): void {
    this.#unreadCount = 0
    for (const event of this.#heldEvents.values()) this.#main.tell('peerEvent', event)
    this.#heldEvents.clear()
  }

  #facts(): LinkFacts {
    const { addresses, counters, refusedCopies, linkHealth, isSecretRefused, traffic } =
      this.#transport
    return { addresses, counters, refusedCopies, linkHealth, isSecretRefused, traffic }
  }
}

function keyOf(event: PeerEvent): string {
  if (event.type === 'lost') return `lost ${event.nodeId}`
  const outcome = event.type === 'refused' ? `${event.refusal.code} ${event.by}` : 'accepted'
  return `${outcome} ${event.peer.nodeId} ${event.peer.dataUuid}`
}
