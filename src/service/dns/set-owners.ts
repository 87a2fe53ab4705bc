// Tells the push what it needs to apply the rule for members' names on another server: whether a manager of the zone
// chose a set's name and, if not, which other addresses the same hosts have.
import {
  type Allocation,
  formatAddress,
  fqdnOf,
  fullNameOf,
  type HostNameRule,
  isClientNamed,
  keyOfName,
  keysOf,
  NAMESAKES_MAX,
  PUBLISHERS_MAX,
  withBothRecords,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

export type SetOwner = {
  /** Whether a manager of the zone entered one of the records, or named one of the hosts. */
  readonly isByManager: boolean
  /** Addresses of the other family that the same owner has under this name. The zone need not publish them. */
  readonly otherAddresses: readonly string[]
}

export type OwnerTerms = {
  readonly rule: HostNameRule
  /** The caller can view all that the zone covers, but perhaps not a host's address outside it. */
  readonly isVisible: (address: Allocation) => boolean
}

const BY_MANAGER: SetOwner = { isByManager: true, otherAddresses: [] }

/** If the name has more hosts than are read, the set may wrongly count as a member's, which is the safe mistake. */
export function ownerOfSet(
  reads: Reads,
  name: string,
  type: string,
  { rule, isVisible }: OwnerTerms,
): SetOwner {
  // A CNAME is always entered by a manager, and a PTR record belongs to whoever has the address.
  if (type !== 'A' && type !== 'AAAA') return { ...BY_MANAGER, isByManager: type === 'CNAME' }
  for (const record of reads.names.recordsNamed(keyOfName(name)))
    if (record.type === type) return BY_MANAGER
  const zones = reads.zones()
  const family = type === 'A' ? 4 : 6
  const namesakes = namesakesOf(reads, name)
  const hosts = namesakes.filter(one => one.family === family && fqdnOf(one, zones) === name)
  if (hosts.some(host => rule.isChosenByManager(name, host))) return BY_MANAGER
  // A DHCP client has no rights over other addresses, and the ledger has already paired it with its own.
  const isOwn = (other: Allocation): boolean =>
    hosts.every(host => !isClientNamed(host) && rule.belongsToAuthor(host, other))
  const others = namesakes.filter(one => one.family !== family && isOwn(one) && isVisible(one))
  const otherAddresses = others.map(one => formatAddress(one.family, one.first)).sort()
  return { isByManager: false, otherAddresses }
}

function namesakesOf(reads: Reads, name: string): Allocation[] {
  const namesakes: Allocation[] = []
  let readCount = 0
  for (const key of keysOf(name))
    for (const host of reads.names.claimsNamed(key)) {
      const fullName = fqdnOf(withBothRecords(host), reads.zones()) ?? fullNameOf(host, reads)
      if (fullName === name) namesakes.push(host)
      if (namesakes.length === NAMESAKES_MAX || ++readCount === PUBLISHERS_MAX) return namesakes
    }
  return namesakes
}
