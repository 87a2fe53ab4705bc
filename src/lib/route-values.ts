// Route distinguishers (RDs) and route targets (RTs) as people and routers write them, and those that a VRF has.
import { rdIn } from './markers.js'

export type RouteKind = 'rd' | 'rt'
export type TargetDirection = 'import' | 'export'

/** `administrator` is an AS number in decimal or an IPv4 address, without leading zeros. */
export type RouteValue = { readonly administrator: string; readonly number: number }

type Fields = { readonly [name: string]: unknown } | undefined

/** Junos writes `target:65000:100`, and marks a four-octet AS number with `L`. */
const ROUTE_VALUE = /^(?:(?:target|rt):)?(\d+(?:\.\d+)*)l?:(\d+)$/i
const TWO_OCTETS = 65_536

/** Reads `065000:7` as `65000:7`, and the dotted AS number of `1.10:5` (RFC 5396) as `65546:5`. @returns null for other text */
export function parseRouteValue(text: string): RouteValue | null {
  const [, left, right] = ROUTE_VALUE.exec(text.trim()) ?? []
  const administrator = left === undefined ? null : administratorOf(left.split('.').map(Number))
  if (administrator === null) return null
  // The two parts share six octets, so only a two-octet AS number leaves four for the number.
  const limit = Number(administrator) < TWO_OCTETS ? TWO_OCTETS ** 2 : TWO_OCTETS
  return Number(right) < limit ? { administrator, number: Number(right) } : null
}

function administratorOf(parts: readonly number[]): string | null {
  const [first = 0, second = 0] = parts
  const areBelow = (limit: number): boolean => parts.every(part => part < limit)
  if (parts.length === 1) return areBelow(TWO_OCTETS ** 2) ? String(first) : null
  if (parts.length === 2) return areBelow(TWO_OCTETS) ? String(first * TWO_OCTETS + second) : null
  return parts.length === 4 && areBelow(256) ? parts.join('.') : null
}

/** The spelling that pools use, by which two values are compared. NetBox accepts any text, which stays as it is. */
export function canonicalRouteValue(text: string): string {
  const value = parseRouteValue(text)
  return value === null ? text : `${value.administrator}:${value.number}`
}

/** A VRF's route targets, as they were written. @param fields its custom fields, which store them */
export function targetsIn(fields: Fields, direction: TargetDirection): string[] {
  const list = fields?.[`${direction}_targets`]
  return typeof list === 'string' ? list.split(/[\s,]+/).filter(target => target !== '') : []
}

/** The RD of a VRF, or all of its route targets, each once and in the canonical spelling. */
export function routeValuesIn(fields: Fields, kind: RouteKind): string[] {
  const written =
    kind === 'rd'
      ? [rdIn(fields) ?? '']
      : [...targetsIn(fields, 'import'), ...targetsIn(fields, 'export')]
  return [...new Set(written.filter(text => text !== '').map(canonicalRouteValue))]
}
