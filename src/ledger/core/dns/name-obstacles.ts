// The rule for whether somebody who does not manage a zone may publish a name in it. The ledger applies it to the
// cluster's own records and hosts, and `ipam zone push` to the records of another server.
import { parentNameOf } from './names.js'
import type { NameObstacle } from './published.js'

/** These record types only describe a name, and do not direct traffic anywhere. */
const DESCRIBING_TYPES = 'TXT CAA SSHFP TLSA HINFO LOC RP SPF DHCID RRSIG NSEC'.split(' ')

/** What is known about a full name, from the point of view of the host that is to get it. */
export type NameFacts = {
  /** Whether it is the name of a zone or a name server, or one that other programs trust. */
  readonly isReserved: boolean
  /** Whether somebody else has a host with the name, or a record that directs traffic. */
  readonly hasOtherOwner: boolean
  /** False if the name has too many uses to read them all. */
  readonly isComplete: boolean
  /** Whether the name already leads to an address of the same owner, so that no wildcard answers for it. */
  readonly hasOwnAddress: boolean
  /** Whether one of the `wildcardsAbove` the name directs traffic. It is called only if the answer matters. */
  readonly isUnderWildcard: () => boolean
}

/** Returns the reason why the name may not be published, or null if it may. */
export function obstacleIn(facts: NameFacts): NameObstacle | null {
  if (facts.isReserved) return 'reserved'
  if (facts.hasOtherOwner) return 'taken'
  if (!facts.isComplete) return 'crowded'
  return !facts.hasOwnAddress && facts.isUnderWildcard() ? 'wildcard' : null
}

export function drawsTraffic(type: string): boolean {
  return !DESCRIBING_TYPES.includes(type)
}

/**
 * The wildcards that can own the name, the closest first. A wildcard directly below the apex is not among them, because
 * it would block every name in the zone.
 */
export function wildcardsAbove(name: string, apex: string): string[] {
  const wildcards: string[] = []
  for (let rest = parentNameOf(name); rest.length > apex.length; rest = parentNameOf(rest))
    wildcards.push(`*.${rest}`)
  return wildcards
}
