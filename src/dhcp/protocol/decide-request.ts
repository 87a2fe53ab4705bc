// Whether a REQUEST gets an ACK, a NAK or silence (RFC 2131, 4.3.2). It sees only named cases, and changes nothing.
// `request-cases.ts` finds the cases, and `requests.ts` acts on the answer.
import type { Allocation } from '../../ledger/index.js'
import type { Reason } from '../diagnostics/reasons.js'

/**
 * SELECTING takes an offer, and INIT-REBOOT wants the address that it had before a restart.
 * The other two use the address now: RENEWING asks its own server for more time, and REBINDING asks all.
 */
export type ClientState = 'SELECTING' | 'INIT-REBOOT' | 'RENEWING' | 'REBINDING'

export type Asker = {
  readonly state: ClientState
  /** It names this node's own address. Where a relay stands in for the server, all nodes decide. */
  readonly choseThisNode: boolean
}

/** The addresses whose answer is the same in every state. */
const SETTLED = {
  /** The message names none. */
  missing: silence('damaged'),
  /** The client takes it from another node or server. */
  'other-servers-offer': silence('other-server'),
  /** In no network of the client's wire. */
  'off-wire': nak('wrong-network'),
  /** In another scope of the wire than the one that has the client's static address. */
  'in-other-scope': nak('has-another'),
  /** In a network of the wire that another server may have, or whose scope is switched off. */
  unserved: silence('not-ours'),
  /** A client that a rule denies must give up an address of ours, but may have its own from another server. */
  'denied-and-ours': nak('denied'),
  'denied-and-not-ours': silence('denied'),
  /** The client's static address or lease is another. */
  'not-its-own': nak('has-another'),
  /** In a range that the rules keep from this client. */
  'ruled-out': nak('not-its-range'),
  /** These four are in no range. One that the ledger does not know for any client may be another server's to give. */
  'its-lease-outside': nak('left-range'),
  'its-former-static': nak('static-ended'),
  'others-outside': nak('taken'),
  'unknown-outside': silence('not-ours'),
  /** That of a node, relay or router. */
  equipment: nak('equipment'),
  'its-lease': lease('own-lease'),
} as const

export type Settled = keyof typeof SETTLED

/** An address of a range that is not the client's lease, or only by a hint. */
export type Unleased = {
  /**
   * `spare` is free, and this node has set it aside for the client. `kept` is held, hinted or discovered for it alone.
   * `in-doubt` is another client's hint, or reserved for nobody. `taken` is surely another's.
   */
  readonly is: 'free' | 'spare' | 'kept' | 'in-doubt' | 'taken'
  readonly isUnsure: boolean
  /** It is named as a server's, and this client was not the last to have it. */
  readonly isOthersServer: boolean
  /** The ledger alone does not show that no other device is there. */
  readonly needsProbe: boolean
  /** This node remembers that a device answered there. */
  readonly hasAnswered: boolean
  /** It is in doubt, and the client that the ledger has there may still rely on it. */
  readonly mayStillRun: boolean
}

/** What we know of the address that the client asks for. */
export type AddressCase =
  | { readonly is: Settled }
  | { readonly is: 'its-static'; readonly own: Allocation }
  | Unleased

/** Who answered this packet's probe. Behind a relay an answer has no MAC, so two cases are guesses. */
export type ProbeCase =
  | 'not-made'
  | 'busy'
  | 'impossible'
  | 'nobody'
  | 'client'
  | 'maybe-client'
  | 'likely-stranger'
  | 'stranger'

/** `lease` and `promise` become an ACK once the log has them. After `probe`, ask again. */
export type RequestStep =
  | { readonly type: 'lease' | 'silence' | 'nak' | 'nak-and-probe-again'; readonly reason: Reason }
  | { readonly type: 'promise'; readonly own: Allocation }
  | { readonly type: 'probe' }

export function decideRequest(asker: Asker, address: AddressCase, probe: ProbeCase): RequestStep {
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

function refusalByProbe({ choseThisNode }: Asker, probe: ProbeCase): RequestStep | null {
  if (probe === 'stranger') return nak('in-use')
  if (probe !== 'maybe-client' && probe !== 'likely-stranger') return null
  // A client that waits for this node's ACK does not answer yet. Any other may have one from another node already.
  if (choseThisNode) return nak('in-use')
  // If it was the client after all, it lets go now, and its DISCOVER finds the address silent.
  return probe === 'likely-stranger' ? { type: 'nak-and-probe-again', reason: 'in-use' } : null
}

/** The client has no address yet, so it has no claim to one that may be another's. */
function whenSelecting(asker: Asker, address: Unleased, probe: ProbeCase): RequestStep {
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
 * RFC 2131 wants silence for a client that the server has no record of. We grant a free address, so that clients keep
 * theirs through a migration or a restore. In an unsure scope, it may also have a lost lease of what looks like another's.
 */
function whenRebooting(address: Unleased, probe: ProbeCase): RequestStep {
  const { is, isUnsure, isOthersServer } = address
  if (isOthersServer && !isUnsure) return nak('equipment')
  if (is === 'taken' || (is === 'in-doubt' && !isUnsure)) return nak('taken')
  if (!address.needsProbe) return leaseOf(address)
  // All nodes decide this REQUEST, so each looks for itself.
  if (probe === 'not-made') return { type: 'probe' }
  if (isUnsure && probe === 'busy') return silence('probes-busy')
  const mayBeOthers = is === 'in-doubt' || isOthersServer
  if (mayBeOthers && probe === 'impossible') return nak('taken')
  // The client of the hint may only be asleep.
  if (address.mayStillRun && probe !== 'client') return nak('taken')
  return leaseOf(address)
}

/** The client uses the address, which settles a doubt. It would answer a probe itself, so none is made. */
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
