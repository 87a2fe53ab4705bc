// Test users, and command builders for what each user owns: share links, notification rules and preferences.
import {
  COMMAND_VERSION,
  type Command,
  type Network,
  type Outcome,
  type Refusal,
  type Result,
} from '../../src/ledger/index.js'
import { asUser, refusalOf } from './office.js'
import { World } from './world.js'

export const ADMIN = 1
export const ANNA = 2
export const BEN = 3
/** A share token of minimum length: 128 bits in base64url. */
export const SHARE_TOKEN = 'AAAAAAAAAAAAAAAAAAAAA-'

/** A test ledger with one admin and two read-only users. */
export function worldOfUsers(version = COMMAND_VERSION): World {
  const world = new World(true, version)
  for (const [username, role] of [
    ['admin', 'admin'],
    ['anna', 'user'],
    ['ben', 'user'],
  ] as const) {
    world.result({
      ...({ type: 'user.create', username, role, theme: 'light' } as const),
      ...{ email: `${username}@example.com`, passwordHash: 'hash' },
    })
  }
  return world
}

export function region(world: World, cidr: string): Network {
  const facts = { owner: null, description: null, tags: [] }
  return world.network({
    ...{ type: 'region.create', place: { cidr }, region: { name: `of ${cidr}`, ...facts } },
  })
}

export function share(overrides: Partial<Command<'share.create'>> = {}): Command<'share.create'> {
  const about = { resourceType: 'region', resourceId: 1, description: null } as const
  return { type: 'share.create', token: SHARE_TOKEN, ...about, ttlMs: 60_000, ...overrides }
}

/** By default, a rule with a utilization threshold of 85 %. */
export function rule(overrides: Partial<Command<'rule.create'>> = {}): Command<'rule.create'> {
  const facts = { name: 'nearly full', threshold: 8500, severity: 'warning' } as const
  const watched = { resourceType: null, resourceIds: [], channels: ['in_app'] } as const
  return { type: 'rule.create', ...facts, ...watched, ...overrides }
}

/** The command that merges a patch into a user's preferences. */
export function mergePreferences(patch: unknown): Command {
  return { type: 'preferences.merge', patch: JSON.stringify(patch) }
}

/** Runs the command as the user and returns its result; throws if it is refused. */
export function resultAsUser<Type extends Result['type']>(
  world: World,
  userId: number,
  command: Command,
  type: Type,
): Extract<Result, { readonly type: Type }> {
  const outcome: Outcome = asUser(world, userId, command)
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.refusal)}`)
  const { result } = outcome
  if (result.type !== type) throw new Error(`a ${result.type} is no ${type}`)
  return result as Extract<Result, { readonly type: Type }>
}

export function refusalAsUser(world: World, userId: number, command: Command): Refusal {
  return refusalOf(asUser(world, userId, command))
}
