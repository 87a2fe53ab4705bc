// Decides whether a REQUEST gets an ACK, a NAK or no reply (RFC 2131, 4.3.2). This is a pure decision table:
// `request-cases.ts` classifies the request, and `requests.ts` acts on the result.
import type { Allocation } from '../../ledger/index.js'
import type { Reason } from '../diagnostics/reasons.js'

/**
 * A SELECTING client accepts an offer, and an INIT-REBOOT client asks for the address that it had before a restart. In
 * the other two states, the client is using the address and asks to extend its lease: RENEWING asks the server that
 * granted it, and REBINDING asks all servers.
 */
export type ClientState = 'SELECTING' | 'INIT-REBOOT' | 'RENEWING' | 'REBINDING'

export type Requester = {
  readonly state: ClientState
  /**
   * Whether the server identifier is this node's own address. If a relay overrides it, all nodes handle the REQUEST.
   */
  readonly choseThisNode: boolean
}

/** The cases in which the decision does not depend on the client's state. */
const SETTLED = {
  /** The message contains no address. */
  missing: silence('damaged'),
  /** The client accepts the offer of another node or server. */
  'other-servers-offer': silence('other-server'),
  /** The address is in no network on the client's segment. */
  'off-wire': nak('wrong-network'),
  /** The client has a static address, and asks for an address in another scope of the segment. */
  'in-other-scope': nak('has-another'),
  /** The address is on the segment, but its network has no enabled scope, so another server may be serving it. */
  unserved: silence('not-ours'),
  /** A denied client must give up an address of ours, but may keep one that it has from another server. */
  'denied-and-ours': nak('denied'),
  'denied-and-not-ours': silence('denied'),
  /** The client's static address or lease is a different address. */
  'not-its-own': nak('has-another'),
  /** The address is in a range from which the rules exclude this client. */
  'ruled-out': nak('not-its-range'),
  /**
   * In these four cases, the address is outside the scope's ranges. If the ledger does not associate it with any
   * client, it may belong to another DHCP server, so no reply is sent.
   */
  'its-lease-outside': nak('left-range'),
  'its-former-static': nak('static-ended'),
  'others-outside': nak('taken'),
  'unknown-outside': silence('not-ours'),
  /** The address belongs to a node, relay or router. */
  equipment: nak('equipment'),
  'its-lease': lease('own-lease'),
} as const

export type Settled = keyof typeof SETTLED

/** An address in one of the ranges that is not leased to this client, or whose lease is only a hint. */
export type Unleased = {
  /**
   * `spare`: free, and set aside for this client by this node.
   * `kept`: on hold for this client, its hint, or reserved by a scan that saw its MAC there.
   * `in-doubt`: another client's hint, or an unconfirmed reservation without a holder.
   * `taken`: certainly not available to this client.
   */
  readonly is: 'free' | 'spare' | 'kept' | 'in-doubt' | 'taken'
  readonly isUnsure: boolean
  /** The DHCP settings name the address as a server, and this client was not the last to have it. */
  readonly isOthersServer: boolean
  /** The ledger alone cannot rule out that another device uses the address. */
  readonly needsProbe: boolean
  /** This node remembers that another device answered a probe of the address. */
  readonly hasAnswered: boolean
  /** The address is in doubt, and the client that the ledger records for it may still be using it. */
  readonly mayStillRun: boolean
}

/** What we know of the address that the client asks for. */
export type AddressCase =
  { readonly is: Settled } | { readonly is: 'its-static'; readonly own: Allocation } | Unleased

/**
 * Who answered the probe for this packet. Behind a relay, the MAC address of the replying device is unknown, so
 * `maybe-client` and `likely-stranger` are guesses.
 */
export type ProbeCase =
  | 'not-made'
  | 'busy'
  | 'impossible'
  | 'nobody'
  | 'client'
  | 'maybe-client'
  | 'likely-stranger'
  | 'stranger'

/** `lease` and `promise` lead to an ACK once their command is applied. After `probe`, call `decideRequest` again. */
export type RequestStep =
  | { readonly type: 'lease' | 'silence' | 'nak' | 'nak-and-probe-again'; readonly reason: Reason }
  | { readonly type: 'promise'; readonly own: Allocation }
  | { readonly type: 'probe' }

export function decideRequest(
  asker: Requester,
  address: AddressCase,
  probe: ProbeCase,
): RequestStep {
  const refusal = refusalByProbe(asker, probe)
  if (refusal !== null) return refusal
  if (address.is === 'its-static') return { type: 'promise', own: address.own }
  if (!isUnleased(address)) return SETTLED[address.is]
  switch (asker.state) {
    case 'SELECTING':
      return whenSelecting(asker, address, probe)
    case 'INIT-REBOOT':
      return whenRebooting(address, probe)
    case 'RENEWING':
    case 'REBINDING':
      return whenExtending(address)
  }
}

function refusalByProbe({ choseThisNode }: Requester, probe: ProbeCase): RequestStep | null {
  if (probe === 'stranger') return nak('in-use')
  if (probe !== 'maybe-client' && probe !== 'likely-stranger') return null
  // A client that is waiting for this node's ACK does not use the address yet, so the reply came from another device.
  // Any other client may already have an ACK from another node, and may have answered the probe itself.
  if (choseThisNode) return nak('in-use')
  // If the reply did come from the client, the NAK makes it drop the address, and the probe for its next DISCOVER finds
  // the address unused.
  return probe === 'likely-stranger' ? { type: 'nak-and-probe-again', reason: 'in-use' } : null
}

/** The client has no address yet, so it is refused any address that may belong to another client. */
function whenSelecting(asker: Requester, address: Unleased, probe: ProbeCase): RequestStep {
  const { is, isUnsure } = address
  if (address.isOthersServer) return nak('equipment')
  if (is === 'taken' || is === 'in-doubt') return nak('taken')
  if (!address.needsProbe) return leaseOf(address)
  if (probe === 'not-made')
    return asker.choseThisNode && address.hasAnswered ? nak('in-use') : { type: 'probe' }
  if (isUnsure && probe === 'busy') return silence('probes-busy')
  if (isUnsure && probe === 'impossible' && is === 'free') return silence('unsure')
  return leaseOf(address)
}

/**
 * RFC 2131 requires that a server without a record of the client does not reply. This server grants the address if it
 * is free, so that clients keep their addresses through a migration or a restore. In an unsure scope, the client may
 * also have a lost lease of an address that the ledger records for another client.
 */
function whenRebooting(address: Unleased, probe: ProbeCase): RequestStep {
  const { is, isUnsure, isOthersServer } = address
  if (isOthersServer && !isUnsure) return nak('equipment')
  if (is === 'taken' || (is === 'in-doubt' && !isUnsure)) return nak('taken')
  if (!address.needsProbe) return leaseOf(address)
  // Every node handles this REQUEST, so each makes its own probe.
  if (probe === 'not-made') return { type: 'probe' }
  if (isUnsure && probe === 'busy') return silence('probes-busy')
  const mayBeOthers = is === 'in-doubt' || isOthersServer
  if (mayBeOthers && probe === 'impossible') return nak('taken')
  // An unanswered probe is not enough, because the client that the hint belongs to may be asleep.
  if (address.mayStillRun && probe !== 'client') return nak('taken')
  return leaseOf(address)
}

/** The client is using the address, which resolves any doubt. No probe is made, because the client would answer it. */
function whenExtending(address: Unleased): RequestStep {
  if (address.isOthersServer && !address.isUnsure) return nak('equipment')
  return address.is === 'taken' ? nak('taken') : leaseOf(address)
}

function isUnleased(address: AddressCase): address is Unleased {
  return 'needsProbe' in address
}

function leaseOf({ is }: Unleased): RequestStep {
  if (is === 'in-doubt') return lease('still-used')
  return lease(is === 'kept' ? 'former-address' : 'free')
}

function lease(reason: Reason): RequestStep {
  return { type: 'lease', reason }
}

function nak(reason: Reason): RequestStep {
  return { type: 'nak', reason }
}

function silence(reason: Reason): RequestStep {
  return { type: 'silence', reason }
}
