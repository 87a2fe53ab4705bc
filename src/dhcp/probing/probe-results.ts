// Interprets the result of a probe: is the address clear for the requesting client, or does another device use it?
import { hasMac } from '../../ledger/index.js'
import { type Exchange, endedAt, hasPlainKey } from '../protocol/exchange.js'
import { isUnsure, sinceRestoreMs } from '../protocol/unconfirmed-addresses.js'
import { shortKeyOf } from '../recent-map.js'
import type { Echo } from './prober.js'

export type Finding = { readonly untilMs: number } & (
  | {
      readonly type: 'in-use'
      readonly mac: string | null
      readonly isPinged: boolean
      readonly sinceMs: number
    }
  /** The address is clear for `client` only. `isClients` means that this client itself answered the probe. */
  | { readonly type: 'clear'; readonly client: string; readonly isClients: boolean }
  /** A client has just been given the address, by this node or another server. */
  | { readonly type: 'taken' }
  /** The kernel is revalidating a stale neighbour entry. */
  | { readonly type: 'asking' }
)

export const IN_USE_MS = 3_600_000
/** Long enough for the kernel to revalidate a stale neighbour entry: it waits 5 s, and then sends three requests. */
export const DOUBT_MS = 10_000
/** Longer than the time from an OFFER to its REQUEST, so that one probe serves both. */
const CLEAR_MS = 30_000
/** A neighbour entry that is older than this is stale, and the kernel revalidates it when it is used. */
const FRESH_MS = 60_000

/**
 * Whether a stale neighbour entry from before the restore sent the ping to the client's own MAC address. Another device
 * that now uses the IP address would not have received that ping.
 */
export function isMisdirected(exchange: Exchange, { mac, macAgeMs }: Echo): boolean {
  return (
    mac === exchange.client.mac &&
    isUnsure(exchange) &&
    macAgeMs > Math.max(FRESH_MS, sinceRestoreMs(exchange))
  )
}

/** @param isProxy whether the MAC address in `echo` belongs to a router that does proxy ARP */
export function findingOf(
  exchange: Exchange,
  address: number,
  echo: Echo,
  isProxy: boolean,
): Finding {
  const { client, nowMs } = exchange
  const { isAnswered, isPinged, mac, routerMac } = echo
  const isSure = !isUnsure(exchange)
  const clear = {
    type: 'clear',
    client: nameOf(exchange),
    isClients: false,
    untilMs: nowMs + CLEAR_MS,
  } as const
  const inUse = {
    type: 'in-use',
    mac,
    isPinged,
    sinceMs: nowMs,
    untilMs: nowMs + IN_USE_MS,
  } as const
  // A client that sends a DISCOVER rarely answers pings, and a neighbour entry from before the restore does not prove
  // that the reply came from it. The address is therefore avoided for a short time.
  if (
    mac === client.mac &&
    !isSure &&
    isPinged &&
    exchange.request.type === 'discover' &&
    echo.macAgeMs > sinceRestoreMs(exchange)
  )
    return { ...inUse, mac: null, untilMs: nowMs + DOUBT_MS }
  if (mac === client.mac)
    return isAnswered && !isSure && mayShareMac(exchange, address)
      ? { ...inUse, mac: null }
      : { ...clear, isClients: isAnswered }
  // A reply that is attributed to proxy ARP is not a conflict.
  if (mac !== null && (mac === routerMac ? isSure || !isPinged : isProxy && !isPinged)) return clear
  if (isAnswered) return inUse
  // Nothing replied. A leftover neighbour entry may belong to a device that has left, or to one that drops pings and
  // has not been sent a new ARP request. Unless that device released the address, it is avoided for a short time.
  if (mac === null || (isSure && hasReleased(exchange, address, mac))) return clear
  return { ...inUse, untilMs: nowMs + DOUBT_MS }
}

/**
 * Whether the device with this MAC gave up the address. Expiry does not count, because the device may have been
 * configured with the address manually since.
 */
function hasReleased(exchange: Exchange, address: number, mac: string): boolean {
  const ended = endedAt(exchange, address)
  return (
    ended !== null &&
    hasMac(ended, mac) &&
    ended.status === 'released' &&
    (ended.expiresMs ?? Infinity) <= Number(ended.releasedMs)
  )
}

/** Whether a reply from the client's MAC address may come from another device, as it can behind a Wi-Fi repeater. */
function mayShareMac(exchange: Exchange, address: number): boolean {
  const { reads, network, client, request } = exchange
  const { lease, withMac } = reads.plan.claimsOfClient(network, client)
  if (withMac.some(({ id, details }) => id !== lease?.id && !details?.isPxe)) return true
  const namesOtherMac = /^01.{12}$/.test(client.key)
  return !hasPlainKey(exchange) && (namesOtherMac || request.requested !== address)
}

export const nameOf = ({ client }: Exchange): string => `${client.mac} ${shortKeyOf(client.key)}`
