// The address plan as an export shows it, with the source and the missing mark of each entry.
import type { Entry } from '../../../../../src/export/index.js'
import { at, CONTAINER, contains, isSameSpan, isUsableIn, type Span, spanFrom } from './listing.js'

export const seenKinds = [
  'network',
  'address',
  'range',
  'named-range',
  'reservation',
  'hold',
] as const

export type Ownership = { readonly source: string | null; readonly isMissing: boolean }
export type Seen = Span &
  Ownership & {
    readonly kind: (typeof seenKinds)[number]
    readonly fields: Entry
  }

export class Snapshot {
  /** Without the container. */
  readonly networks: readonly Seen[]
  /** All entries but the networks. */
  readonly contents: readonly Seen[]

  /** @param kept the addresses of import reservations, which an export lacks */
  constructor(
    readonly entries: readonly Seen[],
    readonly kept: ReadonlySet<number> = new Set(),
  ) {
    this.networks = entries.filter(one => one.kind === 'network' && !isSameSpan(one, CONTAINER))
    this.contents = entries.filter(one => one.kind !== 'network')
  }

  at(address: number): Seen[] {
    return this.contents.filter(({ first, last }) => first <= address && address <= last)
  }

  hostAt(address: number): Seen | undefined {
    return this.at(address).find(({ kind }) => kind === 'address')
  }

  /** The most specific one, which may be the container. */
  networkAt(address: number): Seen | undefined {
    return this.entries.findLast(one => one.kind === 'network' && contains(one, at(address)))
  }

  isGateway(address: number): boolean {
    return this.networks.some(network => gatewayOf(network) === address)
  }

  /** A hold does not count, because it ends by itself. */
  isTaken(address: number): boolean {
    return this.isGateway(address) || this.at(address).some(({ kind }) => kind !== 'hold')
  }

  /** Whether automatic choice may pick the address now. */
  isOffered(address: number): boolean {
    const network = this.networkAt(address)
    const isUsable = network !== undefined && isUsableIn(network, at(address))
    const isKept = this.isGateway(address) || this.kept.has(address)
    return isUsable && !isKept && this.at(address).length === 0
  }
}

export function gatewayOf({ fields }: Seen): number | null {
  return fields.gateway === undefined ? null : spanFrom(String(fields.gateway)).first
}

export function isManual({ fields }: Seen): boolean {
  return String(fields.hostname ?? fields.description).startsWith('manual-')
}

/** @param ignored fields that do not count */
export function seenText({ fields, source, isMissing }: Seen, ...ignored: string[]): string {
  const shown = Object.entries(fields)
    .filter(([name, value]) => value !== undefined && name !== 'vrf' && !ignored.includes(name))
    .map(([name, value]) => `${name}=${typeof value === 'object' ? JSON.stringify(value) : value}`)
  if (source !== null) shown.push(`source=${source}`)
  return [...shown, ...(isMissing ? ['missing'] : [])].join(' ')
}

/** The lines that only `expected` has, with a minus, and those that only `actual` has, with a plus. */
export function differences(expected: readonly string[], actual: readonly string[]): string[] {
  const only = (lines: readonly string[], others: readonly string[], sign: string): string[] => {
    const known = new Set(others)
    return lines.filter(line => !known.has(line)).map(line => `${sign} ${line}`)
  }
  return [...only(expected, actual, '-'), ...only(actual, expected, '+')]
}
