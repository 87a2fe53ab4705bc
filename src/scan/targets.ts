// The CIDRs to scan, and the pieces in which they are pinged.
import { networkInterfaces } from 'node:os'
import {
  type AddressRange,
  type Cidr,
  formatCidr,
  lastAddress,
  networkRange,
  networkSize,
  parseCidr,
  rangeContains,
  rangesOverlap,
  usableRange,
} from '../ledger/index.js'

export type Target = Cidr & { readonly text: string }
/** IPv4 addresses for one run of fping. Attached: on a wire of this machine, at least in part. */
export type Piece = AddressRange & { readonly isAttached: boolean }

const PINGED_PREFIX_MIN = 16
/** Each pinged neighbour takes an entry of the kernel's table, which holds 1,024 by default. */
const ATTACHED_PREFIX = 23

/** @returns them in order, less those that another contains @throws Error for one that cannot be scanned */
export function parseTargets(texts: readonly string[], hasRouters: boolean): Target[] {
  const targets = texts.map(text => {
    const cidr = parseCidr(text)
    if ('reason' in cidr) throw new Error(`${text} is not a CIDR: ${cidr.reason.text}`)
    if (cidr.family === 4 && cidr.prefixLength < PINGED_PREFIX_MIN)
      throw new Error(`${text} is too large to ping: name its parts, each a /16 at most`)
    if (cidr.family === 6 && !hasRouters && !isAttached(cidr))
      throw new Error(`${text} needs a --router: IPv6 is not pinged, and this machine is not on it`)
    return { ...cidr, text: formatCidr(cidr) }
  })
  return targets
    .sort(
      (a, b) => a.family - b.family || Number(a.first - b.first) || a.prefixLength - b.prefixLength,
    )
    .filter((target, position) => !targets.slice(0, position).some(one => overlap(one, target)))
}

export function piecesOf(target: Cidr): Piece[] {
  if (target.family === 6) return []
  // Only the target's own first and last address are left out, not those of each piece.
  const usable = usableRange(target)
  return split(target).map(part => {
    const { first, last } = networkRange(part)
    return {
      first: first === target.first ? usable.first : first,
      last: last === lastAddress(target) ? usable.last : last,
      isAttached: isAttached(part),
    }
  })
}

function split(cidr: Cidr): Cidr[] {
  if (cidr.prefixLength >= ATTACHED_PREFIX || !isAttached(cidr)) return [cidr]
  const lower = { ...cidr, prefixLength: cidr.prefixLength + 1 }
  return [lower, { ...lower, first: lower.first + networkSize(lower) }].flatMap(split)
}

export function isAttached(cidr: Cidr): boolean {
  return ownAddresses().some(own => own.cidr !== null && isOverlapping(cidr, own.cidr))
}

export function ownAddresses(): { address: string; mac: string; cidr: string | null }[] {
  return Object.values(networkInterfaces()).flatMap(
    list => list?.filter(one => !one.internal) ?? [],
  )
}

function isOverlapping(cidr: Cidr, text: string): boolean {
  const other = parseCidr(text)
  return !('reason' in other) && overlap(cidr, other)
}

export function contains(cidr: Cidr, family: number, value: bigint): boolean {
  return cidr.family === family && rangeContains(networkRange(cidr), { first: value, last: value })
}

function overlap(a: Cidr, b: Cidr): boolean {
  return a.family === b.family && rangesOverlap(networkRange(a), networkRange(b))
}
