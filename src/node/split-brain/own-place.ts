// Tells whether a node runs at the address that a member of the old cluster had, or elsewhere, as in a drill.
import dns from 'node:dns'
import { connect } from 'node:net'
import { networkInterfaces } from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
import { type HostPort, isLoopbackHost, parseHostPort } from '../../config/index.js'
import type { PeerAddress } from '../../raft/index.js'
import type { Place } from '../../split-brain/index.js'
import type { LinkFacts } from '../raft-thread/link-messages.js'

const OWN_CALL_MS = 1_000
const POLL_MS = 20
const EVERY_ADDRESS = ['0.0.0.0', '::']

export type OwnPlace = {
  /** As the configuration gives it. A drill may have a copy of a member's configuration. */
  readonly raftAddress: string
  readonly links: { readonly facts: Pick<LinkFacts, 'addresses' | 'counters'> | null }
}

export async function findOwnPlace(former: readonly PeerAddress[], own: OwnPlace): Promise<Place> {
  const named = former.find(({ raftAddress }) => raftAddress === own.raftAddress)
  if (named !== undefined) return checkPlace(named, own)
  // The same place may have another name now.
  const verdicts = await Promise.all(former.map(member => checkPlace(member, own)))
  return verdicts.find(place => place !== null) ?? null
}

async function checkPlace(member: PeerAddress, own: OwnPlace): Promise<Place> {
  const { raftAddress } = member
  const address = parseHostPort(raftAddress)
  if (address === null) return null
  const isConfigured = raftAddress === own.raftAddress
  // `isolateLookups` replaces `dns.lookup`, but not the function in `dns/promises`.
  const found = await promisify(dns.lookup)(address.host, { all: true }).catch(() => null)
  // After an outage, the name server may be the last to return.
  if (found === null) return isConfigured ? member : null
  const localIps = found.map(each => each.address).filter(isOfThisMachine)
  if (localIps.length === 0 && isConfigured)
    return (await arrivesHere(address, own)) ? member : 'unconfirmed'
  if (localIps.length === 0) return null
  const isListening = own.links.facts?.addresses.some(
    ({ host, port }) =>
      port === address.port && (EVERY_ADDRESS.includes(host) || localIps.includes(host)),
  )
  return isListening ? member : null
}

function isOfThisMachine(ip: string): boolean {
  if (isLoopbackHost(ip)) return true
  try {
    const interfaces = Object.values(networkInterfaces()).flatMap(list => list ?? [])
    return interfaces.some(({ address }) => address === ip)
  } catch {
    // Some sandboxes do not let a process list the interfaces. The call to its own address tells then.
    return false
  }
}

/** Behind NAT, only a call to its own address tells. Nothing is sent, so another node there takes no notice. */
async function arrivesHere(address: HostPort, { links }: OwnPlace): Promise<boolean> {
  const socket = connect(address).on('error', () => {})
  const hasCall = (): boolean => (links.facts?.counters.connectionsAccepted ?? 0) > 0
  for (let waitedMs = 0; waitedMs < OWN_CALL_MS && !hasCall(); waitedMs += POLL_MS)
    await setTimeout(POLL_MS)
  socket.destroy()
  return hasCall()
}
