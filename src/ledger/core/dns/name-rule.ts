// The one rule on what DHCP clients and members may publish in DNS: nothing that changes somebody else's answer, and
// no name that other programs trust. It reads a bounded number of rows, however many have the name.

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

/** Browsers, mail programs and Windows trust whoever has a name that begins so. */
const TRUSTED_LABELS = ['localhost', 'wpad', 'isatap', 'autodiscover']

/** These only say something about a name. */
const DESCRIBING_TYPES = 'TXT CAA SSHFP TLSA HINFO LOC RP SPF DHCID'.split(' ')

/** What a full name is in use for. */
export type NameUse = {
  readonly name: string
  /** One that draws traffic. */
  readonly hasRecord: boolean
  /** The allocations that publish it. */
  readonly namesakes: readonly Allocation[]
  /** If not, rows were left unread. */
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

/** An allocation has a full name as it is, or as its first label. */
export function keysOf(name: string): string[] {
  return name.includes('.') ? [keyOfName(name), name.slice(0, name.indexOf('.'))] : [name]
}

/** @param mayJoin whether the asker may have the name although that allocation has it */
export function obstacleTo(
  context: CommandContext,
  use: NameUse,
  mayJoin: (other: Allocation) => boolean,
): NameObstacle | null {
  const { name } = use
  if (isReserved(context, name)) return 'reserved'
  if (isTaken(use, mayJoin)) return 'taken'
  if (!use.isComplete) return 'crowded'
  return use.namesakes.length === 0 && isUnderWildcard(context, name) ? 'wildcard' : null
}

export function isTaken(use: NameUse, mayJoin: (other: Allocation) => boolean): boolean {
  return use.hasRecord || !use.namesakes.every(mayJoin)
}

export function drawsTraffic(type: string): boolean {
  return !DESCRIBING_TYPES.includes(type)
}

export function isTrustedLabel(label: string): boolean {
  return TRUSTED_LABELS.includes(label)
}

/** The IPv4 and the IPv6 address of one device. */
export function areTwins(a: Publisher, b: Publisher): boolean {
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

/** A wildcard at the zone's top does not count, as it would leave no name to anybody. */
function isUnderWildcard(context: CommandContext, name: string): boolean {
  const topLength = (context.state.zones.longestFor(name)?.name ?? name).length
  for (let rest = name; rest.length > topLength; rest = rest.slice(rest.indexOf('.') + 1))
    if (rest !== name && hasRecordAt(context, `*.${rest}`) !== false) return true
  return false
}

/** null if there are too many other records to tell. */
function hasRecordAt({ rows, nameCache }: CommandContext, name: string): boolean | null {
  let readCount = 0
  for (const { type } of (nameCache ?? rows.names).recordsNamed(keyOfName(name))) {
    if (drawsTraffic(type)) return true
    if (++readCount === NAMESAKES_MAX) return null
  }
  return false
}
