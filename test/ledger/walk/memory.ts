// Describes what a ledger keeps in memory, as lines that can be compared: free space, counters and cached entities.
import { inspect } from 'node:util'
import type { LedgerState } from '../../../src/ledger/core/command-context.js'
import { tagSubsets } from '../../../src/ledger/features/catalogue/tag-subsets.js'
import {
  type AddressRange,
  addressBits,
  formatCidr,
  Ledger,
  type LedgerRows,
} from '../../../src/ledger/index.js'

import { readLedgerImage } from '../../../src/store/ledger-image.js'
import type { Database } from '../../../src/store/open.js'

const RANGES_MAX = 200
const TAGS = ['red', 'site=a', 'site=b']
const VLAN_IDS = [1, 2, 3, 4, 5]
const inFull = { depth: null, sorted: true, breakLength: Infinity, maxArrayLength: null }

export function toJson(value: unknown): string {
  return JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? String(part) : part))
}

export function spansText(spans: Iterable<AddressRange>): string {
  return Array.from(spans, ({ first, last }) => `${first}-${last}`).join()
}

/** A new ledger from the same rows, as after a restart. */
export function loadLedger(db: Database, rows: LedgerRows): Ledger {
  const ledger = new Ledger(rows)
  Array.from(ledger.load(readLedgerImage(db)))
  return ledger
}

/** The part that a refused transaction has to roll back. Each line begins with its subject. */
export function spaceLines(ledger: Ledger): string[] {
  // Some counters show in no query until a later command trips over them.
  const { space, identities } = Reflect.get(ledger, 'state') as LedgerState
  // A hidden network that holds nothing is kept, and must be empty.
  const hidden = ledger.vrfs().flatMap(({ id }) => space.outside.ofVrf(id))
  const nodes = [...space.allNodes(), ...hidden].sort((a, b) => a.network.id - b.network.id)
  const networks = nodes.map(node => {
    const { network, parent, allocated, childUsableCount, reservations } = node
    const { id, revision } = network
    const claims = [
      node.liveClaims,
      node.liveBlocks,
      node.liveRangeCount,
      node.gatewayCountsAsAllocated,
    ]
    const free = spansText(node.space.intervals(0n, RANGES_MAX))
    const ranges = ledger.plan.rangesOf(id).map(range => {
      const place = space.ranges.get(range.id)
      const isListed = place?.node === node && place.range === range
      return `${range.id} at ${range.revision} ${spansText([range])} ${node.ranges?.freeCountOf(range)} ${isListed}`
    })
    const rest = node.ranges && spansText(node.ranges.rest.intervals(0n, RANGES_MAX))
    const tags = [...(ledger.tagUses().inNetwork(id) ?? [])].sort()
    const runTags = [...(ledger.tagUses().onRunsAndBlocksIn(id) ?? [])].sort()
    const blocks =
      network.pool &&
      [0, 1, 2, 3].map(bits => ledger.nextBlock(id, addressBits(network.family) - bits)?.first)
    return `network ${id} ${formatCidr(network)} at ${revision} in ${parent?.network.id}: allocated ${allocated}, in children ${childUsableCount}, reservations ${reservations}, claims ${claims}, free ${free}, usable ${spansText([node.usable])} ${node.usableSize}, ranges ${ranges}, free beside them ${rest}, next blocks ${blocks}, tags ${tags}, on runs and blocks ${runTags}`
  })
  const numbers = ledger
    .numberPools()
    .map(
      ({ id, revision }) =>
        `numbers ${id} at ${revision}: ${toJson([ledger.numberFigures(id), ledger.freeNumbers(id, RANGES_MAX)])}`,
    )
  const vrfs = ledger
    .vrfs()
    .map(
      ({ id, name, revision }) =>
        `vrf ${id} ${name} at ${revision}: ${space.networkCount(id)} networks`,
    )
  const tags = TAGS.map(tag => {
    const inSubsets = tagSubsets.map(subset => ledger.tagUses().countIn(tag, subset))
    return `tag ${tag}: ${ledger.tagUses().count(tag)}, in subsets ${inSubsets}`
  })
  const defined = ledger
    .catalogue()
    .tags()
    .map(({ id, revision }) => `definition ${id} at ${revision}`)
  const vlans = VLAN_IDS.map(vlanId => {
    const users = ledger.plan.networksWithVlanNumber(vlanId)
    return `vlan ${vlanId}: ${users.map(user => `${user.id} at ${user.revision} in ${ledger.plan.vlanOf(user)?.claim.id}`)}`
  })
  const tokens: string[] = identities
    .apiTokens()
    .map(({ id, revision, isLogin }) => `token ${id} at ${revision}: login ${isLogin}`)
  return [...networks, ...vlans, ...numbers, ...vrfs, ...tags, ...defined, ...tokens]
}

/** All of it but the cluster's identity and the zones' serials, which a restore changes. */
export function memoryLines(ledger: Ledger): string[] {
  const [identities, catalogue, regions] = [
    ledger.identities(),
    ledger.catalogue(),
    ledger.regions(),
  ]
  const cached = {
    networks: ledger.vrfs().flatMap(({ id }) => [...ledger.networksInTreeOrder(id)]),
    outside: ledger.vrfs().flatMap(({ id }) => ledger.plan.outsideNetworks(id)),
    ranges: ledger.rows.ranges.all().map(({ id }) => ledger.plan.range(id)),
    vrfs: ledger.vrfs(),
    numberPools: ledger.numberPools(),
    users: identities.users(),
    apiTokens: identities.users().map(({ id }) => identities.apiTokensOf(id)),
    teams: [identities.teams(), identities.users().map(({ id }) => identities.teamsOf(id))],
    grants: identities.grants(),
    rights: identities.users().map(({ id }) => identities.rightsOf(id, null).allowances('view')),
    catalogue: [catalogue.tags(), catalogue.customFields(), catalogue.settings()],
    regions: [regions.countries(), regions.regionTotals()],
    zones: ledger
      .zones()
      .all()
      .map(({ changed: _, floor: __, serialOffset: ___, ...zone }) => zone),
    zoneKeys: ledger.zones().keys(),
    deletions: ledger.hasPendingDeletions(),
  }
  const lines = Object.entries(cached).map(([what, value]) => `${what} ${inspect(value, inFull)}`)
  return [...spaceLines(ledger), ...lines]
}

/** Describes the first line in which they differ; null if there is none. */
export function differenceOf(
  actual: readonly string[],
  expected: readonly string[],
): string | null {
  const longer = actual.length > expected.length ? actual : expected
  const index = longer.findIndex((_, at) => actual[at] !== expected[at])
  if (index < 0) return null
  return `${longer[index]?.split(' ')[0]}\n  is:        ${actual[index]}\n  should be: ${expected[index]}`
}
