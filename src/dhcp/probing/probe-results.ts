// What the answer to a probe means for the client that asks.
import { hasMac } from '../../ledger/index.js'
import { type Exchange, endedAt, hasPlainKey } from '../protocol/exchange.js'
import { isUnsure, sinceRestoreMs } from '../protocol/unconfirmed-addresses.js'
import type { Echo } from './prober.js'

export type Finding = { readonly untilMs: number } & (
  | {
      readonly type: 'in-use'
      readonly mac: string | null
      readonly isPinged: boolean
      readonly sinceMs: number
    }
  /** For that client. `isClients`: it answered there itself. */
  | { readonly type: 'clear'; readonly client: string; readonly isClients: boolean }
  | { readonly type: 'taken' }
  /** The kernel is asking a neighbour again. */
  | { readonly type: 'asking' }
)

export const IN_USE_MS = 3_600_000
/** By then the kernel has asked a neighbour that it only remembered: it waits 5 s, and asks 3 times. */
export const DOUBT_MS = 10_000
/** Outlasts the way from an offer to its REQUEST. */
const CLEAR_MS = 30_000
/** An older entry of the neighbour table is asked again when it is used. */
const FRESH_MS = 60_000

/** Whether the ping went to the MAC that the client had before the restore, and so could reach no other device. */
export function isMisdirected(exchange: Exchange, { mac, macAgeMs }: Echo): boolean {
  return (
    mac === exchange.client.mac &&
    isUnsure(exchange) &&
    macAgeMs > Math.max(FRESH_MS, sinceRestoreMs(exchange))
  )
}

/** @param isProxy its MAC answers ARP for all addresses */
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
  // A client that looks for an address seldom answers at one, and a MAC from before the restore does not prove it.
  if (
    mac === client.mac &&
    !isSure &&
    isPinged &&
    exchange.request.type === 'discover' &&
    echo.macAgeMs > sinceRestoreMs(exchange)
  )
    return { ...inUse, mac: null, untilMs: nowMs + DOUBT_MS }
  if (mac === client.mac)
    return isAnswered && !isSure && maySpeakForOthers(exchange, address)
      ? { ...inUse, mac: null }
      : { ...clear, isClients: isAnswered }
  if (mac !== null && (mac === routerMac ? isSure || !isPinged : isProxy && !isPinged)) return clear
  if (isAnswered) return inUse
  // The table remembers a device that has left, and also one that drops pings and was not asked again.
  if (mac === null || (isSure && hasReleased(exchange, address, mac))) return clear
  return { ...inUse, untilMs: nowMs + DOUBT_MS }
}

/** A lease that merely ran out may have been set by hand since. */
function hasReleased(exchange: Exchange, address: number, mac: string): boolean {
  const ended = endedAt(exchange, address)
  return (
    ended !== null &&
    hasMac(ended, mac) &&
    ended.status === 'released' &&
    (ended.expiresMs ?? Infinity) <= Number(ended.releasedMs)
  )
}

/** Whether an answer with the client's MAC may be that of another device, as behind a repeater. */
function maySpeakForOthers(exchange: Exchange, address: number): boolean {
  const { reads, network, client, request } = exchange
  const { lease, withMac } = reads.plan.claimsOfClient(network, client)
  if (withMac.some(({ id, details }) => id !== lease?.id && !details?.isPxe)) return true
  const namesOtherMac = /^01.{12}$/.test(client.key)
  return !hasPlainKey(exchange) && (namesOtherMac || request.requested !== address)
}

export const nameOf = ({ client }: Exchange): string => `${client.mac} ${client.key}`
