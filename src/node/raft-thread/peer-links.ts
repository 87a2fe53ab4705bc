// The peer links as the main thread sees them. It keeps the Raft thread supplied with what handshakes need, and has a
// copy of the links' state that is normally at most 100 ms old.
import { isDeepStrictEqual } from 'node:util'
import type {
  Admission,
  Channel,
  Clock,
  NodeId,
  NodeIdentity,
  PeerAddress,
  PeerTls,
  Remote,
  WsTransportOptions,
} from '../../raft/index.js'
import type { LinkFacts, PeerEvent, ToLinkHost, ToPeerLinks } from './link-messages.js'

const POLL_EVERY_MS = 100

export type PeerLinksDependencies = {
  readonly channel: Channel
  readonly clock: Clock
  readonly admission: () => Admission
  readonly onPeerEvent: (event: PeerEvent) => void
}

export class PeerLinks {
  readonly #dependencies: PeerLinksDependencies
  readonly #host: Remote<ToLinkHost>
  #admission: Admission
  #facts: LinkFacts | null = null
  #cancelPoll = (): void => {}
  #isClosed = false

  constructor(options: WsTransportOptions, dependencies: PeerLinksDependencies) {
    const { channel, admission, onPeerEvent } = dependencies
    this.#dependencies = dependencies
    this.#host = channel.remote<ToLinkHost>()
    this.#admission = admission()
    channel.serve<ToPeerLinks>({
      peerEvent: event => {
        if (this.#isClosed) return
        onPeerEvent(event)
        this.updateAdmission()
      },
    })
    this.#host.tell('createLinks', options, this.#admission)
  }

  /** null until the links have started. */
  get facts(): LinkFacts | null {
    return this.#facts
  }

  /** @throws if the peer port cannot be opened */
  async start(): Promise<void> {
    this.updateAdmission()
    this.#facts = await this.#host.call('startLinks')
    this.#schedulePoll()
  }

  close(): Promise<void> {
    this.#isClosed = true
    this.#cancelPoll()
    return this.#host.call('closeLinks')
  }

  /**
   * Call this when the admission may have changed. The channel is ordered, so handshakes show the change before anything
   * that this thread asks for afterwards takes effect, such as a write to the identity file.
   */
  updateAdmission(): void {
    const admission = this.#dependencies.admission()
    if (isDeepStrictEqual(admission, this.#admission)) return
    this.#admission = admission
    this.#host.tell('admission', admission)
  }

  /** Sends this node's identity to the connected peers, and checks them again. */
  announce(): void {
    this.updateAdmission()
    this.#host.tell('announce')
  }

  setPeers(peers: readonly PeerAddress[]): void {
    this.updateAdmission()
    this.#host.tell('setPeers', peers)
  }

  useSecrets(secrets: Parameters<ToLinkHost['useSecrets']>[0]): void {
    this.updateAdmission()
    this.#host.tell('useSecrets', secrets)
  }

  /** Existing connections are unaffected. */
  renewCertificates(tls: PeerTls): void {
    this.#host.tell('renewCertificates', tls)
  }

  /** @returns the node at that address, also of another cluster; null unless it has proved that it knows the secret */
  identify(address: PeerAddress): Promise<NodeIdentity | null> {
    this.updateAdmission()
    return this.#host.call('identify', address)
  }

  /** The connected peers with which a handshake fails with these certificates, but succeeds with those in use. */
  cutOffBy({ cert, key, ca }: PeerTls): Promise<NodeId[]> {
    return this.#host.call('cutOffBy', { cert, key, ca })
  }

  /** Resolves once the facts are up to date, and the events and answers so far have been handled. */
  async catchUp(): Promise<void> {
    this.#facts = await this.#host.call('linkFacts')
  }

  #schedulePoll(): void {
    if (!this.#isClosed)
      this.#cancelPoll = this.#dependencies.clock.after(POLL_EVERY_MS, () => this.#poll())
  }

  #poll(): void {
    // What the split-brain guard reports also depends on the time.
    this.updateAdmission()
    this.catchUp().then(
      () => this.#schedulePoll(),
      // The Raft thread has ended, which is reported where it was started.
      () => {},
    )
  }
}
