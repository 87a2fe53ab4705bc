// Which imports' lists hold for which networks: a corrected file replaces the earlier one, and a file of hosts adds to it.
import { DEFAULT_VRF_ID, type Import } from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import type { Ipv4Places } from '../../imports/ipv4-places.js'
import type { ImportMetadata } from '../../imports/store-plan.js'
import { StoredLosses } from '../../imports/stored-losses.js'
import { visitInSlices } from '../../time-slicer.js'
import { allowsAt } from './loss-as-seen.js'

/** What one file has in one network. */
type Share = {
  isServed: boolean
  /** The first address of each. */
  readonly ranges: string[]
  readonly hosts: Set<string>
}
type File = {
  readonly list: StoredLosses
  readonly shares: ReadonlyMap<string, Share>
  readonly hasOnlyHosts: boolean
}
/** `cidrs` are the networks for which it holds. */
export type CurrentList = File & { readonly cidrs: ReadonlySet<string> }

const countedStates: readonly Import['state'][] = ['applying', 'applied', 'stopped']

/** Whoever made them. The newest is first. */
export async function currentLists(access: Access, places: Ipv4Places): Promise<CurrentList[]> {
  const current: CurrentList[] = []
  for (const list of appliedLists(access)) {
    const file = await readShares(access, list, places)
    const cidrs = managedBy(access, list, places.cidrs).filter(
      cidr =>
        !current.some(newer => newer.cidrs.has(cidr) && replaces({ newer, older: file }, cidr)),
    )
    current.push({ ...file, cidrs: new Set(cidrs) })
  }
  return current
}

function appliedLists({ view }: Access): StoredLosses[] {
  return view.reads.imports
    .newest()
    .filter(({ state }) => countedStates.includes(state))
    .sort((a, b) => b.revision - a.revision)
    .flatMap(stored => {
      const { dhcp } = JSON.parse(stored.about) as ImportMetadata
      const isServable = dhcp && view.reads.vrfNamed(dhcp.vrf)?.id === DEFAULT_VRF_ID
      return isServable ? new StoredLosses(view, stored, dhcp) : []
    })
}

/** A member's file has no say about the networks of others. */
function managedBy(
  { service }: Access,
  { stored, dhcp }: StoredLosses,
  cidrs: readonly string[],
): readonly string[] {
  if (!dhcp.needsGrants || stored.userId === null) return cidrs
  const rights = service.internal.store.reads.identities().rightsOf(stored.userId, stored.narrowing)
  return cidrs.filter(cidr => allowsAt(rights, 'manage', cidr))
}

async function readShares(access: Access, list: StoredLosses, places: Ipv4Places): Promise<File> {
  const shares = new Map<string, Share>()
  let hasOnlyHosts = true
  await visitInSlices(access, list.served(), ([what, place]) => {
    hasOnlyHosts &&= what === 'host'
    for (const cidr of places.overlapping(place)) {
      const share = shares.get(cidr) ?? { isServed: false, ranges: [], hosts: new Set() }
      shares.set(cidr, share)
      if (what === 'host') share.hosts.add(place)
      else share.isServed = true
      if (what === 'range') share.ranges.push(place)
    }
  })
  return { list, shares, hasOnlyHosts }
}

/** In doubt both lists stay. A name alone does not tell, as every server's file is called dhcpd.conf. */
function replaces({ newer, older }: Record<'newer' | 'older', File>, cidr: string): boolean {
  const [now, before] = [newer.shares.get(cidr), older.shares.get(cidr)]
  const { name } = newer.list.stored
  const isSameName = name !== null && name === older.list.stored.name
  if (before === undefined) return isSameName
  if (now === undefined || (before.isServed && !now.isServed)) return false
  if (isSameName) return true
  const hasRange = now.ranges.length > 0
  if (before.ranges.length > 0) return hasRange
  // Settings without a host of their own were for the hosts of another file.
  return before.hosts.size === 0
    ? now.hosts.size === 0 || hasRange
    : [...before.hosts].every(ip => now.hosts.has(ip))
}
