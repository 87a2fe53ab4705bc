// The rule for which names DHCP clients and members may publish in DNS. They may not publish a name that would change
// the answers for somebody else, or one that other programs trust, such as `wpad`. The rule reads a bounded number of
// rows, however many allocations have the name.

import type { CommandContext } from '../command-context.js'
import { shareMac } from '../dhcp/host.js'
import type { Allocation } from '../entities.js'
import { spendReads } from '../read-budget.js'
import { keyOfName } from './names.js'
import {
  fqdnOf,
  NAMESAKES_MAX,
  type NameObstacle,
  type Publisher,
  withBothRecords,
} from './published.js'

/** Browsers, mail clients and Windows trust any host whose name starts with one of these labels. */
const TRUSTED_LABELS = ['localhost', 'wpad', 'isatap', 'autodiscover']

/** These record types only describe a name, and do not direct traffic anywhere. */
const DESCRIBING_TYPES = 'TXT CAA SSHFP TLSA HINFO LOC RP SPF DHCID'.split(' ')

/** The records and allocations that currently use a fully qualified name. */
export type NameUse = {
  readonly name: string
  /** Whether the name has a record that directs traffic, which is any type except the `DESCRIBING_TYPES`. */
  readonly hasRecord: boolean
  /** The allocations that publish it. */
  readonly namesakes: readonly Allocation[]
  /** False if the read limit was reached, so that the name may have further uses. */
  readonly isComplete: boolean
}

export function readNameUse(context: CommandContext, name: string): NameUse {
  const hasRecord = hasRecordAt(context, name)
  const use = { name, hasRecord: hasRecord === true, namesakes: [] as Allocation[] }
  let readCount = 0
  for (const key of keysOf(name))
    for (const other of (context.nameCache ?? context.rows.names).claimsNamed(key)) {
      spendReads(context, 'names', 1)
      if (fqdnOf(withBothRecords(other), context.state.zones) === name) use.namesakes.push(other)
      if (++readCount === NAMESAKES_MAX) return { ...use, isComplete: false }
    }
  return { ...use, isComplete: hasRecord !== null }
}

/** The index keys to search for a name. A host name may be stored fully qualified, or as only its first label. */
export function keysOf(name: string): string[] {
  return name.includes('.') ? [keyOfName(name), name.slice(0, name.indexOf('.'))] : [name]
}

/**
 * Returns the reason why the name may not be published, or null if it may.
 * @param mayShareName whether the requester may use the name even though the given allocation has it too
 */
export function obstacleTo(
  context: CommandContext,
  use: NameUse,
  mayShareName: (other: Allocation) => boolean,
): NameObstacle | null {
  const { name } = use
  if (isReserved(context, name)) return 'reserved'
  if (isTaken(use, mayShareName)) return 'taken'
  if (!use.isComplete) return 'crowded'
  return use.namesakes.length === 0 && isUnderWildcard(context, name) ? 'wildcard' : null
}

export function isTaken(use: NameUse, mayShareName: (other: Allocation) => boolean): boolean {
  return use.hasRecord || !use.namesakes.every(mayShareName)
}

export function drawsTraffic(type: string): boolean {
  return !DESCRIBING_TYPES.includes(type)
}

export function isTrustedLabel(label: string): boolean {
  return TRUSTED_LABELS.includes(label)
}

/** Whether the two allocations are the IPv4 and the IPv6 address of one device, as shown by a shared MAC address. */
export function areDualStackPair(a: Publisher, b: Publisher): boolean {
  return a.family !== b.family && shareMac(a, b)
}

function isReserved({ rows, state: { zones } }: CommandContext, name: string): boolean {
  return (
    isTrustedLabel(name.split('.', 1)[0] ?? '') ||
    zones.byName(name) !== null ||
    zones.isNameServer(name) ||
    (zones.hasType(rows.names, 'NS') && rows.names.recordsTo('NS', name, 1).length > 0)
  )
}

/**
 * Whether a wildcard record may cover the name. A wildcard directly below the zone's apex is ignored, because it would
 * otherwise block every name in the zone.
 */
function isUnderWildcard(context: CommandContext, name: string): boolean {
  const apexLength = (context.state.zones.longestFor(name)?.name ?? name).length
  for (let rest = name; rest.length > apexLength; rest = rest.slice(rest.indexOf('.') + 1))
    if (rest !== name && hasRecordAt(context, `*.${rest}`) !== false) return true
  return false
}

/** Whether the name has a record that directs traffic; null if the read limit was reached before one was found. */
function hasRecordAt({ rows, nameCache }: CommandContext, name: string): boolean | null {
  let readCount = 0
  for (const { type } of (nameCache ?? rows.names).recordsNamed(keyOfName(name))) {
    if (drawsTraffic(type)) return true
    if (++readCount === NAMESAKES_MAX) return null
  }
  return false
}
