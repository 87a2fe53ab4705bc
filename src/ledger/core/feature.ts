// The interface of a feature: its commands, and for each command the rule that applies it and its grant check.

import type { CommandDescription, CommandOf } from '../declarations/command.js'
import type { Scoped } from './access/command-scopes.js'
import type { CommandContext } from './command-context.js'
import type { Command } from './commands.js'
import type { Decision } from './decision.js'

type Rule<C> = (context: CommandContext, command: C) => Decision

/**
 * A command's rule, and how a caller whose role lacks the permission can be allowed to run it:
 * - `[rule]`: no grant allows the command.
 * - `[rule, 'account']`: a confined user may run it on their own account, unless `refuseByToken` forbids that.
 * - `[rule, level, touches]`: a grant of that level allows it, if the grant covers the command's targets.
 *
 * Changing the entry of a released command needs a new command version.
 */
type RuleEntry<C> =
  readonly [Rule<C>] | readonly [Rule<C>, 'account'] | readonly [Rule<C>, ...Scoped<C>]

/** Every command must have an entry in `rules`, or the feature does not compile. */
export type Feature<Descriptions> = {
  readonly commands: Descriptions
  readonly rules: {
    readonly [Type in keyof Descriptions]: RuleEntry<CommandOf<Descriptions, Type>>
  }
}

export type KnownCommand = CommandDescription<unknown> & {
  readonly rule: Rule<Command>
  /**
   * The command's grant check. `role` means that no grant allows the command, `account` that it concerns the caller's
   * own account, and `steps` that each step is checked just before it runs.
   */
  readonly grant: Scoped<Command> | 'role' | 'account' | 'steps'
}

export type CommandTable = { readonly [Type in Command['type']]: KnownCommand }
