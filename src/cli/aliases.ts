// Lets add, list, show, edit and delete work wherever a noun has that action under another verb, and --tag for --tags.
import type { EventEmitter } from 'node:events'
import { type Command, Option } from 'commander'

type Verb = 'add' | 'list' | 'show' | 'edit' | 'delete'

/**
 * Without a noun, a command is about an address. There is no `delete` where it could mean two things:
 * `seen release` or `seen forget`; a node, an invitation or the whole `cluster`.
 */
export const ALIASES: ReadonlyMap<string, readonly Verb[]> = new Map<string, Verb[]>([
  ['allocate', ['add']],
  ['who', ['show']],
  ['release', ['delete']],
  ['reservation cancel', ['delete']],
  ['site rename', ['edit']],
  ['zone set', ['edit']],
  ['dhcp set', ['add', 'edit']],
  ['dhcp off', ['delete']],
  ['source forget', ['delete']],
  ['pool create', ['add']],
  ['rtrd create', ['add']],
  ['number create', ['add']],
  ['access check', ['show']],
  ['token create', ['add']],
  ['token revoke', ['delete']],
  ['cluster status', ['list', 'show']],
])

/** @param path the command's words after `ipam` */
export function withAliases(command: Command, path: string = command.name()): Command {
  for (const child of command.commands) withAliases(child, `${path} ${child.name()}`)
  acceptSingularTag(command)
  return command.aliases(ALIASES.get(path) ?? [])
}

/** In a command that edits, `--tag` would read as adding one tag, although `--tags` replaces them all. */
const SINGULAR_TAG_COMMANDS: readonly string[] = ['list', 'export', 'add', 'allocate']

function acceptSingularTag(command: Command): void {
  const has = (flag: string): boolean => command.options.some(({ long }) => long === flag)
  if (!SINGULAR_TAG_COMMANDS.includes(command.name()) || !has('--tags') || has('--tag')) return
  command.addOption(new Option('--tag <tag>').hideHelp())
  // Commander's types omit that a command is an EventEmitter.
  const emitter = command as Command & EventEmitter
  command.on('option:tag', (value: string) => emitter.emit('option:tags', value))
}

export function spellingsOf(command: Command): string[] {
  return [command.name(), ...command.aliases()]
}
