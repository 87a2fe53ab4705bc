// Asks `decideOffer` about a DISCOVER that nobody has sent. Where the server would act, it supposes that all goes well.

import {
  DHCP_HOLDER_PREFIX,
  holderOfMac,
  holdersOf,
  isDhcpLease,
  lastAddress,
  parseIpv4,
} from '../../ledger/index.js'
import {
  type ExplainedOffer,
  type SupposedClient,
  type SupposedState,
  supposedReads,
} from '../../service/index.js'
import {
  decideOffer,
  type Memory,
  mustBeProbed,
  NOT_PROBED,
  shouldTryNextScope,
} from '../protocol/decide-offer.js'
import { Declines } from '../protocol/declines.js'
import type { Exchange, Verdict } from '../protocol/exchange.js'
import { isFree, Offers } from '../protocol/offers.js'
import { type Candidate, exchangesIn, inOrderOfOffer } from '../protocol/scope-selection.js'
import { Spares } from '../protocol/spare-leases.js'
import type { Arrival } from '../transport/limits.js'
import { codes, type Option, type Request } from '../transport/message-codec.js'
import { subOptions } from '../transport/relay-options.js'
import { explainReply } from './explain-reply.js'
import { type Reason, reasons } from './reasons.js'

const HEAD_BYTES = 240
/** A decision's sentence tells what has happened. */
const sentences: { readonly [reason in Reason]?: string } = { free: 'The address is free.' }

/** @param remembered null on a node that serves no DHCP */
export function explainOffer(
  client: SupposedClient,
  state: SupposedState,
  remembered: Memory | null,
): ExplainedOffer {
  const { scopes, wire, nowMs } = state
  const home = scopes[0] as Candidate
  const recorded = () => scopes.map(one => recordedId(client, one)).find(id => id !== null) ?? null
  const clientId = client.clientId === undefined ? recorded() : client.clientId
  const [request, arrival] = [discoverOf(client, clientId), arrivalOf(client, home)]
  const memory = remembered ?? emptyMemory(home)
  const tried = inOrderOfOffer(
    exchangesIn(scopes, { request, arrival, wire, nowMs, senders: null }),
  ).map(exchange => ({ exchange, ...suppose(memory, exchange) }))
  const { exchange, verdict, isProbedFirst } =
    tried.find(one => !shouldTryNextScope(one.verdict)) ?? (tried[0] as (typeof tried)[number])
  const { reason, reply, own = null } = verdict
  const address = reply?.yiaddr ?? null
  const range =
    address === null || reason === 'static'
      ? undefined
      : exchange.ranges.find(({ first, last }) => first <= address && address <= last)
  const sentence = sentences[reason] ?? reasons[reason].sentence
  return {
    clientId,
    address,
    reason,
    sentence,
    isProbedFirst,
    own,
    range: range ?? null,
    network: exchange.network,
    rules: exchange.ruling?.matched.map(({ name }) => name) ?? [],
    rule: exchange.ruling?.decider?.name ?? null,
    ...explainReply(exchange, verdict),
  }
}

function suppose(
  memory: Memory,
  exchange: Exchange,
  probed = NOT_PROBED,
): { readonly verdict: Verdict; readonly isProbedFirst: boolean } {
  const { canProbe } = memory.probes
  const step = decideOffer(memory, exchange, probed)
  if (step.type === 'end-lease') return suppose(memory, withoutLease(exchange))
  if (step.type !== 'probe')
    return { verdict: step.verdict, isProbedFirst: canProbe && probed.passed !== null }
  const { address } = step
  if (!canProbe && mustBeProbed(memory, exchange, address))
    return { verdict: { reason: 'unsure' }, isProbedFirst: false }
  const reason = isFree(exchange, address) ? 'free' : 'former-address'
  return suppose(memory, exchange, {
    tried: [...probed.tried, address],
    passed: { address, reason },
  })
}

function withoutLease(exchange: Exchange): Exchange {
  const { reads, network, client } = exchange
  const claims = { ...reads.plan.claimsOfClient(network, client), lease: null }
  return { ...exchange, reads: supposedReads(reads, { claimsOfClient: () => claims }) }
}

/** Until a node serves DHCP, it is taken to be able to probe. */
function emptyMemory({ reads }: Candidate): Memory {
  const servers = (reads.cluster()?.members ?? []).flatMap(({ dhcp }) => dhcp ?? [])
  const canProbe = servers.length === 0 || servers.some(server => server.canProbe)
  const probes = { canProbe, isInUse: () => false, isJustFound: () => false }
  return { probes, offers: new Offers(), declines: new Declines(), spares: new Spares() }
}

/** Few people know a client's identifier, and without it the client would not be given its own lease. */
function recordedId({ mac }: SupposedClient, { reads, network }: Candidate): string | null {
  const key = holderOfMac(mac).slice(DHCP_HOLDER_PREFIX.length)
  const { lease, withMac } = reads.plan.claimsOfClient(network, { key, mac })
  const [holder, ...others] = withMac.filter(isDhcpLease).flatMap(claim => holdersOf(claim))
  const id = holder?.slice(DHCP_HOLDER_PREFIX.length) ?? ''
  return lease === null && others.length === 0 && /^[\da-f]+$/.test(id) ? id : null
}

function discoverOf(client: SupposedClient, clientId: string | null): Request {
  const { mac, requested = 0, relay: giaddr = 0 } = client
  const text = (value?: string) => value && Buffer.from(value)
  const short = (value?: number) => value !== undefined && Buffer.of(value >> 8, value)
  const subOption = (code: number, value?: Buffer) => (value ? [code, value.length, ...value] : [])
  const agent = [
    ...subOption(subOptions.circuitId, client.circuitId),
    ...subOption(subOptions.remoteId, client.remoteId),
  ]
  const sent = [
    [codes.clientId, clientId && Buffer.from(clientId, 'hex')],
    [codes.hostname, text(client.hostname)],
    [codes.vendorClass, text(client.vendorClass)],
    [codes.userClass, text(client.userClass)],
    [codes.architecture, short(client.architecture)],
    [codes.sizeMax, short(client.sizeMax)],
    [codes.wanted, client.wanted && Buffer.from(client.wanted)],
    [codes.relayAgent, agent.length > 0 && Buffer.from(agent)],
  ] as const
  const options = new Map(sent.flatMap(([code, value]): Option[] => (value ? [[code, value]] : [])))
  const unused = { packetId: 0, ciaddr: 0, link: 0, serverId: 0, bytes: Buffer.alloc(HEAD_BYTES) }
  return { type: 'discover', mac, clientId, requested, giaddr, options, ...unused }
}

/** By a node's interface in the network, if there is one, as the ends of its wire are not leased. */
function arrivalOf({ relay = 0 }: SupposedClient, { reads, network }: Candidate): Arrival {
  const wire = (reads.cluster()?.members ?? [])
    .flatMap(({ dhcp }) => dhcp?.wires ?? [])
    .map(text => text.split('/'))
    .map(([ip = '', length]) => ({
      local: parseIpv4(ip),
      mask: 2 ** 32 - 2 ** (32 - Number(length)),
    }))
    .find(({ local }) => network.first <= local && local <= lastAddress(network))
  return { local: 0, source: relay, isBroadcast: relay === 0, ...wire }
}
