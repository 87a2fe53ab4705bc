// ipam completion bash|zsh|fish: generates a completion script for commands, options and values from the command tree.
import { Argument, Command } from 'commander'
import { spellingsOf } from '../aliases.js'
import type { ProcessIo } from '../context.js'
import { NamedArgument, type NameKind } from '../named-argument.js'
import { bashScript, fishScript } from './completion-scripts.js'

/** Completions after a command or option: fixed words, or names that `ipam __names` looks up. */
export type Completions = {
  readonly words: readonly string[]
  /** The kind of name to look up, such as `networks`; null if none. */
  readonly names: string | null
  /** Offered once a `-` is typed. */
  readonly flags: readonly string[]
}
/** Completions for an option's value, which can differ between commands. */
export type OptionCompletions = Completions & {
  /** `--network` or `-n` */
  readonly flag: string
  /** The commands in which the option takes these values. */
  readonly paths: readonly string[]
  /** Whether the option takes the same values in every command. */
  readonly isSameEverywhere: boolean
}
export type CompletionTable = {
  /** `ipam network show` → what may follow. */
  readonly commands: ReadonlyMap<string, Completions>
  readonly options: readonly OptionCompletions[]
}

export function completionCommand(
  { stdout }: ProcessIo,
  loadProgram: () => Promise<Command>,
): Command {
  return new Command('completion')
    .addArgument(new Argument('<shell>').choices(['bash', 'zsh', 'fish']))
    .addHelpText(
      'after',
      '\nbash, zsh: eval "$(ipam completion bash)" in ~/.bashrc, or with zsh in ~/.zshrc\nfish:      ipam completion fish > ~/.config/fish/completions/ipam.fish',
    )
    .action(async (shell: string) => {
      const table = completionTableOf(await loadProgram())
      if (shell === 'fish') stdout(fishScript(table))
      else stdout(`${shell === 'zsh' ? ZSH_START : ''}${bashScript(table)}`)
    })
}

/** zsh understands bash's scripts once its own completion is loaded. */
const ZSH_START = `(( $+functions[compdef] )) || { autoload -U compinit && compinit; }
autoload -U +X bashcompinit && bashcompinit
`

/** The kind of name (see `ipam __names`) that an option's value completes to. */
const optionNames: { readonly [option: string]: NameKind } = {
  '--network': 'networks',
  '--parent': 'networks',
  '--parent-within': 'networks',
  '--vrf': 'vrfs',
  '--to-vrf': 'vrfs',
  '--range': 'ranges',
  '--vlan': 'vlans',
  '--profile': 'profiles',
  '--source': 'sources',
  '--team': 'teams',
  '--user': 'users',
  '--for': 'users',
}

/** The kind of name that a command's arguments complete to. */
function argumentKindOf({ registeredArguments }: Command): NameKind | null {
  return registeredArguments.find(one => one instanceof NamedArgument)?.kind ?? null
}

function completionTableOf(program: Command): CompletionTable {
  const commands = new Map<string, Completions>()
  const options = new Map<string, { flag: string; completions: Completions; paths: string[] }>()
  const visit = (command: Command, path: string): void => {
    const names = argumentKindOf(command)
    const flags = command.options.map(option => option.long).filter(flag => flag !== undefined)
    const children = command.commands.flatMap(spellingsOf).filter(name => name[0] !== '_')
    const choices = command.registeredArguments.flatMap(({ argChoices }) => argChoices ?? [])
    commands.set(path, { words: [...children, ...choices], names, flags: [...flags, '--help'] })
    for (const { long, short, flags: usage, required, argChoices = [] } of command.options) {
      // In commander, `required` means that the option takes a value.
      if (!required) continue
      const kind = usage.endsWith('<number>') ? null : optionNames[long ?? '']
      const completions = { words: argChoices, names: kind ?? null, flags: [] }
      for (const flag of [long, short]) {
        if (flag === undefined) continue
        const key = `${flag} ${completions.names} ${argChoices}`
        const entry = options.get(key) ?? { flag, completions, paths: [] }
        entry.paths.push(path)
        options.set(key, entry)
      }
    }
    for (const child of command.commands)
      for (const word of spellingsOf(child)) visit(child, `${path} ${word}`)
  }
  visit(program, program.name())
  const all = [...options.values()]
  const isSameEverywhere = (flag: string) => all.filter(other => other.flag === flag).length === 1
  return {
    commands,
    options: all.map(({ flag, completions, paths }) => ({
      ...completions,
      flag,
      paths,
      isSameEverywhere: isSameEverywhere(flag),
    })),
  }
}
