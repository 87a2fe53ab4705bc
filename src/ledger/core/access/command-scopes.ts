// Checks a command against the caller's grants. Each feature declares the level that its commands need, and a function
// that lists their targets (see `Touch`).

import type { CommandContext } from '../command-context.js'
import type { Command } from '../commands.js'
import { type Refused, refuse } from '../decision.js'
import { isAtLeast, type Level } from './entities.js'
import { type GrantCheckContext, refuseTouches, type Touches } from './touch.js'

/** A command's grant check: the level that it needs, and a function that lists its targets. */
export type Scoped<C> = readonly [
  level: Level,
  touches: (context: GrantCheckContext, command: C) => Touches,
]

/**
 * A grant check that accepts a grant of this level in any scope. It is for commands that have no target of their own,
 * such as those for imports and webhooks, whose steps and deliveries are checked individually.
 */
export function anywhere(level: Level): Scoped<unknown> {
  const refused = refuse({ code: 'not-granted', level, what: 'any scope' })
  return [level, ({ rights }) => (isAtLeast(rights.levelMax, level) ? [] : refused)]
}

/**
 * Checks one command or step against the caller's grants. A command without a grant check passes, because
 * `refuseCommand` has already checked it against the caller's role.
 */
export function refuseUngranted(context: CommandContext, command: Command): Refused | null {
  if (context.rights === null) return null
  const { grant: check } = context.commands[command.type]
  if (typeof check === 'string') return null
  // `force` declares that a device is gone. If that is wrong, two devices can end up with the same address, so it needs
  // the `manage` level.
  const level = 'force' in command && command.force === true ? 'manage' : check[0]
  return refuseTouches(
    context as GrantCheckContext,
    level,
    check[1](context as GrantCheckContext, command),
  )
}
