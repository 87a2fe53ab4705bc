// The rules that every run of a source must keep. Each function returns what is wrong, one line for each fault.
import {
  addressesIn,
  addressRowsOf,
  at,
  contains,
  type HostRow,
  hostsOf,
  ip,
  isBlank,
  isSameSpan,
  isUsableIn,
  networksOf,
  overlaps,
  type Row,
  rowText,
  type Span,
} from './listing.js'
import type { Memory } from './memory.js'
import { hasObstacle, isSameHost, isSecured, type Situation } from './securing.js'
import { differences, gatewayOf, isManual, type Seen, type Snapshot, seenText } from './snapshot.js'

export const rules = {
  'frees-listed': 'No run frees a listed address, or a network that it still lists in any size.',
  'frees-midway': 'A listed address that was taken is not free between the batches of a run.',
  'frees-shared': 'No run frees what another source has listed and secured in its last run.',
  'frees-early': "Without immediate pruning, a host's address stays taken when it goes missing.",
  'offers-listed': 'Automatic choice never picks a listed address that the grants cover.',
  unsecured: 'A run that exits with 0 has secured every row that it lists.',
  'needless-failure': 'A run exits with 0 unless a grant, a hold or somebody else is in its way.',
  'differs-from-import': 'Immediate pruning gives the same plan as importing the last listing.',
  'loses-fields': 'A host or network keeps what people have added when it moves or changes.',
  'inherits-fields': 'A host inherits nothing from another host.',
  'repeat-changes': 'Repeating a run changes nothing.',
  'preview-differs': 'The result of a run equals its preview.',
  'undo-differs': 'Undoing the newest run restores the earlier plan, apart from holds.',
  'touches-foreign': 'A run changes no entry of a person or of another source.',
  throws: 'No run ends with an error.',
} as const

export type Rule = keyof typeof rules
export type Result = Situation & {
  readonly after: Snapshot
  readonly isSuccess: boolean
  readonly memory: Memory
}

/** The rules that are judged from the plan before and after a run. */
export const resultRules: readonly (readonly [Rule, (result: Result) => string[]])[] = [
  ['frees-listed', result => [...freedAddresses(result, result.after), ...freedNetworks(result)]],
  ['frees-shared', freedSharedRows],
  ['frees-early', freedEarly],
  ['offers-listed', offeredAddresses],
  ['unsecured', unsecuredRows],
  ['needless-failure', result => (result.isSuccess || hasObstacle(result) ? [] : ['it failed'])],
  ['loses-fields', result => [...lostHostFields(result), ...lostNetworkFields(result)]],
  ['inherits-fields', inheritedFields],
  ['touches-foreign', touchedForeignEntries],
]

/** A listing also names its gateways, and the source's hosts whose rows have lost their addresses. */
export function freedAddresses(
  { run, before }: Situation,
  now: Snapshot,
  isMidway = false,
): string[] {
  const { listing, source } = run
  const addressesOf = (row: Row): number[] => {
    if (row.kind === 'network') {
      // A gateway that another owner's network lacks is allocated as a router, after the networks have been deleted.
      const isLate = before.networks.some(one => isSameSpan(one, row) && one.source !== source)
      return row.gateway === null || (isMidway && isLate) ? [] : [row.gateway]
    }
    if (row.kind !== 'host' || !row.isBlank) return addressesIn(row)
    const named = before.contents.filter(one => one.fields.hostname === row.hostname)
    const isUnique = hostsOf(listing).filter(one => one.hostname === row.hostname).length === 1
    return named.filter(one => isUnique && one.source === source).map(one => one.first)
  }
  return listing.flatMap(row =>
    addressesOf(row)
      .filter(address => before.isTaken(address) && !now.isTaken(address))
      // A former gateway is reserved, although the export does not show that.
      .filter(address => !(before.isGateway(address) && now.kept.has(address)))
      .map(address => `${ip(address)} of ${rowText(row)} is no longer taken`),
  )
}

function freedNetworks({ run, before, after }: Result): string[] {
  const isInNetwork = ({ networks }: Snapshot, address: number): boolean =>
    networks.some(network => contains(network, at(address)))
  const isFreed = (address: number): boolean =>
    isInNetwork(before, address) && !isInNetwork(after, address) && !after.isTaken(address)
  return networksOf(run.listing)
    .filter(row => addressesIn(row).some(isFreed))
    .map(row => `a part of ${rowText(row)} is no longer in any network`)
}

function freedSharedRows(result: Result): string[] {
  const { run, memory, after } = result
  const listing = memory.secured[run.source === 'first' ? 'second' : 'first']
  const shared = { ...result, run: { ...run, listing: addressRowsOf(listing) } }
  const networks = { ...result, run: { ...run, listing: networksOf(listing) } }
  return [...freedAddresses(shared, after), ...freedNetworks(networks)]
}

function freedEarly({ run, before, after }: Result): string[] {
  if (run.pruning === 'immediate') return []
  const mustStay = (entry: Seen): boolean =>
    entry.source === run.source &&
    entry.fields.hostname !== undefined &&
    (run.pruning === 'off' || !entry.isMissing) &&
    networksOf(run.listing).some(network => isUsableIn(network, entry))
  const freed = before.contents.filter(entry => mustStay(entry) && !after.isTaken(entry.first))
  return freed.map(entry => `${seenText(entry)} is no longer taken`)
}

function offeredAddresses({ run, grants, after }: Result): string[] {
  return addressRowsOf(run.listing).flatMap(row =>
    addressesIn(row)
      .filter(address => after.isOffered(address))
      // A grant on a part of a network allows no reservation in it.
      .filter(address => grants.some(one => contains(one, after.networkAt(address) ?? at(address))))
      .map(address => `${ip(address)} of ${rowText(row)} is free`),
  )
}

function unsecuredRows({ run, after, isSuccess, isDhcp }: Result): string[] {
  if (!isSuccess) return []
  const isAsListed = (row: Row): boolean => {
    const own = after.entries.filter(one => one.source === run.source)
    if (row.kind === 'network')
      return own
        .filter(one => one.kind === 'network' && isSameSpan(one, row))
        .every(one => !one.isMissing && gatewayOf(one) === row.gateway)
    const there = own.filter(one => one.kind !== 'network' && overlaps(one, row))
    const hasFields = (one: Seen): boolean => row.kind !== 'host' || hasFieldsOf(row, one)
    return there.every(one => !one.isMissing && hasFields(one))
  }
  return run.listing
    .filter(
      row => !isBlank(row) && !(isSecured(row, run.listing, after, isDhcp) && isAsListed(row)),
    )
    .map(row => {
      const isNetwork = row.kind === 'network'
      const there = (isNetwork ? after.networks : after.contents).filter(one => overlaps(one, row))
      return `${rowText(row)} meets: ${there.map(one => seenText(one)).join('; ') || 'nothing'}`
    })
}

function hasFieldsOf(row: HostRow, entry: Seen): boolean {
  const { fields } = entry
  return (
    fields.hostname === row.hostname &&
    (row.mac ?? fields.mac) === fields.mac &&
    (row.expires_at ?? fields.expires_at) === fields.expires_at &&
    (row.tags ?? []).every(tag => tagsOf(entry).includes(tag))
  )
}

/** Each row whose host the source has afterwards, with that host. */
function followedHosts({ run, after }: Result): (readonly [HostRow, Seen])[] {
  return hostsOf(run.listing).flatMap(row => {
    const entry = row.isBlank ? undefined : after.hostAt(row.first)
    const isFollowed = entry?.source === run.source && entry.fields.hostname === row.hostname
    return isFollowed && isSameHost(row, entry) ? [[row, entry] as const] : []
  })
}

/** @returns the source's earlier entry for the row's host, null if the host is new, or undefined if that is debatable */
function predecessorOf(row: HostRow, result: Result): Seen | null | undefined {
  const { run, before, otherListing } = result
  const hosts = before.contents.filter(one => one.source === run.source && one.fields.hostname)
  const rows = hostsOf(run.listing)
  const isRelated = (one: HostRow, { fields }: Seen): boolean =>
    one.hostname === fields.hostname || (one.mac !== undefined && one.mac === fields.mac)
  const [related, ...others] = hosts.filter(entry => isRelated(row, entry))
  if (related !== undefined) {
    const isUnique = others.length === 0 && rows.filter(one => isRelated(one, related)).length === 1
    const isShared = addressRowsOf(otherListing).some(one => overlaps(one, related))
    return isUnique && !isShared && isSameHost(row, related) ? related : undefined
  }
  const there = hosts.find(entry => entry.first === row.first)
  if (there === undefined) return null
  const owner = rows.find(one => isRelated(one, there))
  if (owner !== undefined) return predecessorOf(owner, result) === there ? null : undefined
  if (row.mac === undefined) return there
  return there.fields.mac === undefined ? undefined : null
}

function lostHostFields(result: Result): string[] {
  return followedHosts(result).flatMap(([row, entry]) => {
    const added = predecessorOf(row, result)?.fields.owner
    const isLost = added !== undefined && entry.fields.owner !== added
    return isLost ? [`${seenText(entry)} has lost owner=${added}`] : []
  })
}

function lostNetworkFields({ run, before, after, otherListing }: Result): string[] {
  const rows = networksOf(run.listing)
  return rows.flatMap(row => {
    const [old, ...others] = before.networks.filter(one => overlaps(one, row))
    if (old?.source !== run.source || !old.fields.hold_hours || others.length > 0) return []
    const successors = [...rows, ...networksOf(otherListing)].filter(one => overlaps(one, old))
    const entry = after.networks.find(one => isSameSpan(one, row))
    const isLost = successors.length === 1 && entry !== undefined && !entry.fields.hold_hours
    return isLost ? [`${seenText(entry)} has lost its hold time`] : []
  })
}

function inheritedFields(result: Result): string[] {
  const { before, memory } = result
  return followedHosts(result).flatMap(([row, entry]) => {
    const { mac, expires_at } = entry.fields
    // The reader of a DHCP server's configuration gives each fixed address a tag of its own.
    const tags = tagsOf(entry).filter(tag => tag.startsWith('group-') && !row.tags?.includes(tag))
    const unlisted = [
      ...(mac && !row.mac ? ['mac'] : []),
      ...(expires_at && !row.expires_at ? ['expires_at'] : []),
      ...tags,
    ]
    const inherited = unlisted.filter(name => !memory.removedKeys(row).includes(name))
    const { owner } = entry.fields
    const donor = before.contents.find(one => one.kind === 'address' && one.fields.owner === owner)
    const predecessor = predecessorOf(row, result)
    const isFromOther =
      predecessor !== undefined && donor?.source === result.run.source && donor !== predecessor
    if (owner !== undefined && isFromOther) inherited.push('owner')
    return inherited.map(name => `${seenText(entry)} has inherited ${name}`)
  })
}

function tagsOf({ fields }: Seen): readonly string[] {
  return (fields.tags ?? []) as readonly string[]
}

/** The network around an address may change, and the export then shows the mask that the address keeps. */
function touchedForeignEntries({ run, before, after }: Result): string[] {
  const textOf = (one: Seen): string =>
    one.kind === 'network' ? seenText(one) : seenText(one, 'network', 'custom_fields', 'outside')
  const foreign = before.entries.filter(
    one => isManual(one) || (one.source ?? run.source) !== run.source,
  )
  // A source takes over what another source has already lost from its listing, or leaves it as it is.
  const isHandedOver = (one: Seen): boolean =>
    one.isMissing && after.entries.some(now => isSameSpan(now, one) && now.source === run.source)
  const expected = foreign.filter(one => !isHandedOver(one)).map(textOf)
  return differences(expected, after.entries.map(textOf)).filter(line => line.startsWith('-'))
}

/**
 * Compares the source's entries, apart from holds, what people have added, and fields whose key was removed. It skips
 * the places where people or the other source have had a say.
 * @param imported the plan of an empty cluster after one run with the same listing
 */
export function differencesFromImport(result: Result, imported: Snapshot): string[] {
  const { run, after, memory, otherListing } = result
  const rows = addressRowsOf(run.listing)
  const other = [
    ...otherListing,
    ...after.entries.filter(one => (one.source ?? run.source) !== run.source),
  ]
  const isShared = (span: Span): boolean => other.some(one => overlaps(one, span))
  const isAroundManual = (span: Span): boolean =>
    rows.some(row => overlaps(row, span) && memory.wasManual(row))
  const hasHold = (span: Span): boolean =>
    after.contents.some(one => one.kind === 'hold' && overlaps(one, span))
  // A range stays whole if a gateway is set inside it later, whereas a new range is cut around the gateway.
  const isAroundGateway = (span: Span): boolean =>
    rows.some(
      row =>
        row.kind === 'range' &&
        overlaps(row, span) &&
        addressesIn(row).some(one => after.isGateway(one)),
    )
  const isKeptForOthers = (one: Seen): boolean =>
    one.kind === 'network' && one.isMissing && (memory.wasManual(one) || hasHold(one))
  const keptNetworks = after.entries.filter(isKeptForOthers)
  const isCompared = (one: Seen): boolean => {
    if (one.kind === 'hold' || isManual(one) || isShared(one) || isKeptForOthers(one)) return false
    // A run that had to refuse a network has allocated its router, which stays as the gateway's host.
    if (one.fields.description === 'Gateway' && after.isGateway(one.first)) return false
    return one.kind === 'network' || !(isAroundManual(one) || isAroundGateway(one))
  }
  const textOf = (one: Seen): string => {
    // The reader of a DHCP server's configuration gives a lease time only to a subnet that has addresses.
    if (one.kind === 'network') return seenText(one, 'hold_hours', 'custom_fields')
    const row = rows.find(listed => listed.kind !== 'range' && isSameSpan(listed, one))
    const isInKept = keptNetworks.some(network => contains(network, one))
    const ofNetwork = isInKept ? ['network', 'custom_fields'] : []
    // An entry that was handed over keeps the tags of its former source, like those whose key was removed.
    const isUntagged = row?.kind === 'host' ? row.tags === undefined : run.source === 'second'
    return seenText(
      one,
      'owner',
      ...(isUntagged ? ['tags'] : []),
      ...ofNetwork,
      ...(row ? memory.removedKeys(row) : []),
    )
  }
  const linesOf = ({ entries }: Snapshot): string[] => entries.filter(isCompared).map(textOf)
  return differences(linesOf(imported), linesOf(after))
}
