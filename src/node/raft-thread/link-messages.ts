// What the two threads say to each other about the peer links. The links are in the Raft thread (`LinkHost`), but
// bootstrap, the member list and the split-brain guard are in the main thread (`PeerLinks`).
import type {
  Admission,
  NodeId,
  NodeIdentity,
  PeerAddress,
  PeerRefusal,
  PeerTls,
  WsTransport,
  WsTransportOptions,
} from '../../raft/index.js'

export type LinkFacts = Pick<
  WsTransport,
  'addresses' | 'counters' | 'refusedCopies' | 'linkHealth' | 'isSecretRefused' | 'traffic'
>

export type PeerEvent =
  | { readonly type: 'accepted'; readonly peer: NodeIdentity }
  | {
      readonly type: 'refused'
      readonly peer: NodeIdentity
      readonly refusal: PeerRefusal
      readonly by: 'us' | 'them'
      readonly calledAs: NodeId | undefined
    }
  | { readonly type: 'lost'; readonly nodeId: NodeId }

export type ToLinkHost = {
  createLinks(options: WsTransportOptions, admission: Admission): void
  /** @throws if the peer port cannot be opened */
  startLinks(): Promise<LinkFacts>
  closeLinks(): Promise<void>
  admission(admission: Admission): void
  /** Called regularly, so it is also the main thread's sign of life. */
  linkFacts(): LinkFacts
  setPeers(peers: readonly PeerAddress[]): void
  announce(): void
  useSecrets(secrets: Parameters<WsTransport['useSecrets']>[0]): void
  renewCertificates(tls: PeerTls): void
  identify(address: PeerAddress): Promise<NodeIdentity | null>
  cutOffBy(tls: PeerTls): Promise<NodeId[]>
}

export type ToPeerLinks = { peerEvent(event: PeerEvent): void }
