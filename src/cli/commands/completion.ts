// ipam completion bash|zsh|fish: generates a completion script for commands, options and values from the command tree.
import { Argument, Command } from 'commander'
import type { ProcessIo } from '../context.js'
import { bashScript, fishScript } from './completion-scripts.js'

/** Completions after a command or option: fixed words, or names that `ipam __names` looks up. */
export type Place = {
  readonly words: readonly string[]
  readonly names: string | null
  /** Offered once a `-` is typed. */
  readonly flags: readonly string[]
}
/** Completions for an option's value, which can differ between commands. */
export type OptionPlace = Place & {
  /** `--network` or `-n` */
  readonly flag: string
  /** The commands in which the option takes these values. */
  readonly paths: readonly string[]
  /** Whether the option takes the same values in every command. */
  readonly isSame: boolean
}
export type Places = {
  /** `ipam network show` → what may follow. */
  readonly commands: ReadonlyMap<string, Place>
  readonly options: readonly OptionPlace[]
}

export function completionCommand({ stdout }: ProcessIo, tree: () => Promise<Command>): Command {
  return new Command('completion')
    .addArgument(new Argument('<shell>').choices(['bash', 'zsh', 'fish']))
    .addHelpText(
      'after',
      '\nbash, zsh: eval "$(ipam completion bash)" in ~/.bashrc, or with zsh in ~/.zshrc\nfish:      ipam completion fish > ~/.config/fish/completions/ipam.fish',
    )
    .action(async (shell: string) => {
      const places = placesOf(await tree())
      if (shell === 'fish') stdout(fishScript(places))
      else stdout(`${shell === 'zsh' ? ZSH_START : ''}${bashScript(places)}`)
    })
}

/** zsh understands bash's scripts once its own completion is loaded. */
const ZSH_START = `(( $+functions[compdef] )) || { autoload -U compinit && compinit; }
autoload -U +X bashcompinit && bashcompinit
`

const optionNames: { readonly [option: string]: string } = {
  '--network': 'networks',
  '--parent': 'networks',
  '--vrf': 'vrfs',
  '--profile': 'profiles',
}

/** What an argument completes to, by command. */
const argumentNames: readonly (readonly [RegExp, string])[] = [
  [/^ipam network (show|stats|resize|split|merge|move|delete)$/, 'networks'],
  [/^ipam release$/, 'allocations'],
  [/^ipam pool (list|show|delete|allocate|release)$/, 'pool'],
  [/^ipam rtrd (list|show|delete|allocate|release)$/, 'rtrd'],
  [/^ipam number (list|show|delete|allocate|release)$/, 'number'],
  [/^ipam user (passwd|role|activate|deactivate|delete)$/, 'users'],
  [/^ipam token revoke$/, 'tokens'],
  [/^ipam cluster (remove|replace|keep|transfer)$/, 'nodes'],
  [/^ipam (logout|profile use)$/, 'profiles'],
]

function placesOf(program: Command): Places {
  const commands = new Map<string, Place>()
  const options = new Map<string, { flag: string; place: Place; paths: string[] }>()
  const visit = (command: Command, path: string): void => {
    const names = argumentNames.find(([pattern]) => pattern.test(path))?.[1] ?? null
    const flags = command.options.map(option => option.long).filter(flag => flag !== undefined)
    const children = command.commands.map(child => child.name()).filter(name => name[0] !== '_')
    const choices = command.registeredArguments.flatMap(({ argChoices }) => argChoices ?? [])
    commands.set(path, { words: [...children, ...choices], names, flags: [...flags, '--help'] })
    for (const { long, short, required, argChoices = [] } of command.options) {
      if (!required) continue
      const place = { words: argChoices, names: optionNames[long ?? ''] ?? null, flags: [] }
      for (const flag of [long, short]) {
        if (flag === undefined) continue
        const key = `${flag} ${place.names} ${argChoices}`
        const known = options.get(key) ?? { flag, place, paths: [] }
        known.paths.push(path)
        options.set(key, known)
      }
    }
    for (const child of command.commands) visit(child, `${path} ${child.name()}`)
  }
  visit(program, program.name())
  const all = [...options.values()]
  const isSame = (flag: string) => all.filter(other => other.flag === flag).length === 1
  return {
    commands,
    options: all.map(({ flag, place, paths }) => ({ ...place, flag, paths, isSame: isSame(flag) })),
  }
}
