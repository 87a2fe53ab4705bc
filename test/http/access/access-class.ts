// The classes of access that an operation can have, and short ways to write them.
import type { Level } from '../../../src/ledger/index.js'
import type { Case, Request } from './access-world.js'

export type AccessClass =
  /** Needs no token. */
  | { readonly kind: 'open' }
  /** For this role and those above it, never for a confined caller. */
  | { readonly kind: 'closed'; readonly role: 'user' | 'manager' | 'admin'; readonly one?: Case }
  /** About the caller's own account. A narrowed token does not change it. */
  | { readonly kind: 'own'; readonly isChange: boolean; readonly one?: Case }
  /** Everybody gets an answer, cut to what they may see. */
  | { readonly kind: 'list'; readonly one: Case }
  /** About an object, which is 404 outside the scope; or about a place, which is 403 or 404 there. */
  | {
      readonly kind: 'object' | 'place'
      readonly level: Level
      readonly one: Case
      readonly makesKey?: true
    }
  /** Imports and webhooks: they need `manage` somewhere, and belong to their maker. */
  | { readonly kind: 'job'; readonly isChange: boolean; readonly one: Case }

export type Classes = { readonly [operationId: string]: AccessClass }

export const all = (ids: string, accessClass: AccessClass): Classes =>
  Object.fromEntries(ids.split(/\s+/).map(id => [id, accessClass]))
/** A path without a leading slash is under /api/v1. */
export const ask = (line: string, body?: unknown): Request => [
  line.replace(/ (?!\/)/, ' /api/v1/'),
  body,
]
export const list = (path: string): AccessClass => ({
  kind: 'list',
  one: { request: ask(`GET ${path}`) },
})
export const about =
  (kind: 'object' | 'place', level: Level) =>
  (line: string, body?: unknown, ...given: Request[]): AccessClass => ({
    kind,
    level,
    one: { request: ask(line, body), given },
  })
export const view = (path: string) => about('object', 'view')(`GET ${path}`)
export const [allocate, manage] = [about('object', 'allocate'), about('object', 'manage')]
/** A narrowed token makes no key, which would outlive it. */
export const makeKey = (line: string, body: unknown): AccessClass => ({
  kind: 'object',
  level: 'manage',
  one: { request: ask(line, body) },
  makesKey: true,
})
export const manageAt = about('place', 'manage')
export const ungranted = (line: string, body?: unknown, ...given: Request[]): AccessClass => ({
  kind: 'closed',
  role: 'manager',
  one: { request: ask(line, body), given },
})

export const note = { description: 'Changed {n}' }
export const newNetwork = ask('POST networks', { cidr: '10.{k}.{n}.0/25' })
