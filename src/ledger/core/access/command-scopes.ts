// Checks a command against the caller's grants: the level and the touches that its feature declares.

import type { CommandContext } from '../command-context.js'
import type { Command } from '../commands.js'
import { type Refused, refuse } from '../decision.js'
import { isAtLeast, type Level } from './entities.js'
import { type Guarded, refuseTouches, type Touches } from './touch.js'

export type Scoped<C> = readonly [level: Level, touches: (context: Guarded, command: C) => Touches]

/** For what touches nothing by itself, such as imports and webhooks. Their steps and deliveries are checked. */
export function anywhere(level: Level): Scoped<unknown> {
  const refused = refuse({ code: 'not-granted', level, what: 'any scope' })
  return [level, ({ rights }) => (isAtLeast(rights.levelMax, level) ? [] : refused)]
}

/** Checks one command or step against the caller's grants. `refuseCommand` has decided on the unscoped ones. */
export function refuseUngranted(context: CommandContext, command: Command): Refused | null {
  if (context.rights === null) return null
  const { grant: line } = context.commands[command.type]
  if (typeof line === 'string') return null
  // To say that a device is gone can give its address to a second one.
  const level = 'force' in command && command.force === true ? 'manage' : line[0]
  return refuseTouches(context as Guarded, level, line[1](context as Guarded, command))
}
