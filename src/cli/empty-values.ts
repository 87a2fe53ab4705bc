// Refuses an empty value where leaving the value out selects more, such as every address or another VRF. Otherwise, an
// unset variable in a script would widen a list, a clean-up or a permission.
import type { Command, Option } from 'commander'
import { SHARED_GROUP } from './context.js'
import { UsageError } from './errors.js'
import { pathOf } from './ignored-options.js'

/** The options that select objects or restrict something, in whichever command they appear. */
const SELECTING_OPTIONS: ReadonlySet<string> = new Set([
  ...['vrf', 'to-vrf', 'network', 'network-tags', 'range', 'pool', 'ip', 'cidr', 'parent'],
  ...['holder', 'user', 'team', 'for', 'since', 'at', 'source', 'actions', 'names', 'types'],
])
/** Every option of these commands is a filter, apart from `PRESENTATION_OPTIONS`. */
const LIST_COMMANDS: readonly string[] = ['list', 'export']
const PRESENTATION_OPTIONS: readonly string[] = ['search', 'columns', 'sort']
/** A DHCP rule without one of its conditions applies to more clients. */
const RULE_CONDITION = /^(not-)?(mac|hostname|arch|(vendor|user)-class|(circuit|remote|client)-id)$/

/** Where an empty value is the way to clear a setting. */
const CLEARING_OPTIONS: { readonly [command: string]: readonly string[] } = {
  'dhcp set': ['range'],
  'dhcp rule edit': ['range'],
  'webhook edit': ['vrf', 'cidr', 'actions'],
}

/** Checks the options of the command and its subcommands while they are parsed, because a parsed value has lost its text. */
export function refuseEmptyOptions(command: Command): void {
  for (const option of command.options.filter(one => isSelecting(command, one)))
    command.on(`option:${option.name()}`, (value?: string | null) => {
      if (typeof value === 'string' && isEmpty(value)) throw emptyValueError(option.long ?? '')
    })
  for (const subcommand of command.commands) refuseEmptyOptions(subcommand)
}

/** An optional argument, such as the network of `ipam dhcp leases`, defaults to everything. */
export function refuseEmptyArguments({ registeredArguments, args }: Command): void {
  for (const [index, argument] of registeredArguments.entries()) {
    const values = argument.variadic ? args.slice(index) : args.slice(index, index + 1)
    if (!argument.required && values.some(isEmpty)) throw emptyValueError(`[${argument.name()}]`)
  }
}

function isSelecting(command: Command, option: Option): boolean {
  const name = option.name()
  const path = pathOf(command)
  if (option.helpGroupHeading === SHARED_GROUP) return false
  if (CLEARING_OPTIONS[path]?.includes(name)) return false
  if (LIST_COMMANDS.includes(command.name())) return !PRESENTATION_OPTIONS.includes(name)
  if (path === 'dhcp rule add' && RULE_CONDITION.test(name)) return true
  return SELECTING_OPTIONS.has(name) || name.startsWith('parent-')
}

/** Commas alone are a list of unset variables. */
function isEmpty(text: string): boolean {
  return /^[\s,]*$/.test(text)
}

function emptyValueError(name: string): UsageError {
  return new UsageError(`${name} is empty; give it a value, or leave it out`)
}
