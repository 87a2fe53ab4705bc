// Why a DHCP message got the answer that it got. The sentences are constant, as every packet needs one.
import type { DropReason } from '../transport/limits.js'

type Explanation = {
  readonly sentence: string
  /** Under what the silence is counted, if the client should have had an answer. */
  readonly drop?: DropReason
}

const table = {
  // Offers and ACKs
  static: { sentence: 'The address is recorded for this MAC address.' },
  'own-lease': { sentence: "The address is this client's lease." },
  'former-address': { sentence: 'This client had the address before, and nobody else since.' },
  free: { sentence: 'The address was free.' },
  probed: { sentence: 'The address was free, and no other device answered a probe of it.' },
  unprobed: { sentence: 'The address was free, but could not be probed.' },
  'still-used': { sentence: 'The client uses the address, whatever the backup or a scan said.' },
  informed: { sentence: 'The client asked only for settings.' },
  // NAKs
  'wrong-network': { sentence: 'The address is not in the network from which the client asks.' },
  'has-another': { sentence: 'The client has another address in this network.' },
  taken: { sentence: 'The address is allocated, reserved or held, and not for this client.' },
  'static-ended': { sentence: "The address is no longer this client's static address." },
  'left-range': { sentence: "The client's lease is no longer in a range of the scope." },
  'not-its-range': { sentence: "The scope's rules do not give this client that range." },
  equipment: { sentence: 'The address belongs to a node, relay, router or server.' },
  'in-use': { sentence: 'Another device answered a probe of the address.' },
  refused: { sentence: 'The ledger refused the address: it was taken or changed meanwhile.' },
  // RELEASE and DECLINE
  released: { sentence: 'The client gave the address back.' },
  declined: { sentence: 'The client found the address in use by another device.' },
  'declined-often': {
    sentence: 'The client has declined too many addresses in an hour, so this one is not held.',
  },
  'nothing-to-end': { sentence: 'The client has no lease or promise of the address.' },
  late: { sentence: 'The node stood still, so the message may be out of date.' },
  // Silence
  'other-server': { sentence: 'The message is for another node or server.' },
  'not-ours': { sentence: "The address is in no range, and may be another server's to give." },
  'no-scope': {
    sentence: 'The network from which the client asks has no scope.',
    drop: 'no-scope',
  },
  'scope-off': {
    sentence: 'The scope of the network from which the client asks is switched off.',
    drop: 'no-scope',
  },
  'no-range': {
    sentence: 'The scope has no range, and the client no static address.',
    drop: 'no-address',
  },
  denied: { sentence: 'A rule of the scope denies this client.', drop: 'denied' },
  'no-open-range': {
    sentence: 'Every range belongs to a rule, and this client matches none of those.',
    drop: 'no-address',
  },
  'its-range-full': {
    sentence: 'The ranges that the rules leave this client have no free address.',
    drop: 'no-address',
  },
  'range-full': { sentence: "The scope's ranges have no free address.", drop: 'no-address' },
  'full-after-outage': {
    sentence:
      "The scope's ranges are full, and leases were extended by an outage of all nodes. If the clocks are right, ipam clock count ends those that ran out.",
    drop: 'no-address',
  },
  'full-without-effects': {
    sentence:
      "The scope's ranges are full, and background jobs are off, as after a restore. No lease ends until ipam effects on; ipam clock count then ends those that ran out in an outage.",
    drop: 'no-address',
  },
  'all-in-use': {
    sentence:
      'Devices answered at the free addresses that were probed. If a router or firewall answers for them, use ipam dhcp set --no-ping-check, and after a restore ipam dhcp resume.',
    drop: 'no-address',
  },
  'all-referenced': {
    sentence:
      'A DNS record, a DHCP setting or a recent scan shows that the remaining free addresses are in use. Use ipam who to see what refers to one, and delete stale records or enlarge the range.',
    drop: 'no-address',
  },
  'all-declined': {
    sentence: 'The client has declined the addresses that are free.',
    drop: 'no-address',
  },
  unsure: {
    sentence:
      'The ledger may have lost leases, and this node cannot probe. New clients wait for `ipam dhcp resume`.',
    drop: 'no-address',
  },
  'probes-busy': {
    sentence:
      'The ledger may have lost leases, and the probe has no result yet. The client will ask again.',
    drop: 'overloaded',
  },
  expiring: { sentence: "The client's static address is about to expire.", drop: 'no-address' },
  damaged: { sentence: 'The request names no address.', drop: 'damaged' },
  busy: { sentence: "The client's last message is still being recorded.", drop: 'busy' },
  overloaded: { sentence: 'The node has too much to do.', drop: 'overloaded' },
  'no-majority': {
    sentence: 'The node could not reach a majority of the cluster in time.',
    drop: 'no-majority',
  },
  failed: { sentence: "The message met a bug: see the node's log.", drop: 'failed' },
  // Silence that the responder has no part in
  'unknown-relay': {
    sentence:
      "The relay is not trusted: dhcp.relays must have its address in the client's network, and the one that it sends from.",
    drop: 'unknown-relay',
  },
  'wrong-source': {
    sentence: 'It was sent straight to this node, but not from the address that it names.',
    drop: 'wrong-source',
  },
  'too-often': {
    sentence: 'The client sends too often, and is ignored for some seconds.',
    drop: 'too-often',
  },
  starting: {
    sentence: 'The node was still starting, or waiting for its cluster.',
    drop: 'no-majority',
  },
  'not-in-service': {
    sentence:
      'The node is out of service: it is stopping, was removed, waits to be added, or has diverged.',
    drop: 'no-majority',
  },
  'no-interface': {
    sentence: 'No interface of dhcp.interfaces is up with an IPv4 address on this node.',
  },
  'send-failed': { sentence: 'The answer could not be sent.', drop: 'send-failed' },
  // Packets that cannot be read. For most, wire.ts has a sentence with the numbers.
  'too-short': { sentence: 'The packet is cut short.', drop: 'damaged' },
  'too-long': { sentence: 'The packet does not fit an Ethernet frame.', drop: 'damaged' },
  'not-a-request': {
    sentence: "The packet is no request: it is a server's reply, or not DHCP at all.",
    drop: 'damaged',
  },
  'other-hardware': { sentence: 'Only Ethernet clients are served.', drop: 'damaged' },
  bootp: {
    sentence:
      'The packet has no DHCP message type (option 53), so it is BOOTP, which is not served.',
    drop: 'damaged',
  },
  'unknown-message': { sentence: 'The message type is not served.', drop: 'damaged' },
  'bad-option': { sentence: 'An option is malformed.', drop: 'damaged' },
} as const

export type Reason = keyof typeof table
export const reasons: { readonly [reason in Reason]: Explanation } = table
