// What a feature gives the ledger: its commands, and for each the rule and what a grant must allow.

import type { CommandDescription, CommandOf } from '../declarations/command.js'
import type { Scoped } from './access/command-scopes.js'
import type { CommandContext } from './command-context.js'
import type { Command } from './commands.js'
import type { Decision } from './decision.js'

type Rule<C> = (context: CommandContext, command: C) => Decision

/**
 * With the rule alone, no grant allows the command. `account`: a confined user may do it to their own account, as far
 * as `refuseByToken` allows. Changing the line of a released command needs a new command version.
 */
type Line<C> = readonly [Rule<C>] | readonly [Rule<C>, 'account'] | readonly [Rule<C>, ...Scoped<C>]

/** A command without a line does not compile. */
export type Feature<Descriptions> = {
  readonly commands: Descriptions
  readonly rules: { readonly [Type in keyof Descriptions]: Line<CommandOf<Descriptions, Type>> }
}

export type KnownCommand = CommandDescription<unknown> & {
  readonly rule: Rule<Command>
  /** `role`: no grant allows it. `steps`: each step is checked when its turn comes. */
  readonly grant: Scoped<Command> | 'role' | 'account' | 'steps'
}

export type CommandTable = { readonly [Type in Command['type']]: KnownCommand }
