// Warns of options that have no effect in the chosen mode of a command. Refusing them would break existing scripts.
import type { Command, Option } from 'commander'
import { type ProcessIo, SHARED_GROUP } from './context.js'

type Mode = {
  /** Completes the sentence "--force is ignored with …". */
  readonly name: string
  readonly isActive: (command: Command) => boolean
  readonly ignores: (option: Option) => boolean
}

const ID = /^(net|alloc|range|reservation)-\d+$/
/** The arguments that are looked up with --vrf and --network, unless they are ids. */
const LOOKUP_ARGUMENTS: readonly string[] = ['id|cidr', 'id-or-ip', 'range', 'others']

const idArgument: Mode = {
  name: 'an id',
  isActive: ({ registeredArguments, processedArgs }) =>
    areIds(
      registeredArguments.flatMap((argument, index) =>
        LOOKUP_ARGUMENTS.includes(argument.name()) ? processedArgs[index] : [],
      ),
    ),
  ignores: only('vrf', 'network'),
}

const networkId: Mode = {
  name: "a network's id",
  isActive: command => areIds([command.opts().network].flat()),
  ignores: only('vrf'),
}

const standardOutput: Mode = {
  name: 'standard output',
  isActive: ({ args: [file = '-'] }) => file === '-',
  ignores: only('force'),
}

const COMMON_MODES: readonly Mode[] = [flagMode('dry-run', only('yes')), idArgument]

/** Where several active modes ignore an option, the warning names the first. */
const MODES: { readonly [command: string]: readonly Mode[] } = {
  allocate: [networkId],
  backup: [standardOutput],
  check: [
    { name: 'a backup', isActive: ({ args }) => args.length > 0, ignores: only('config') },
    flagMode('data-dir', only('config')),
  ],
  'cluster recover': [flagMode('dry-run', only('force'))],
  'dhcp rule edit': [flagMode('before', only('last'))],
  export: [flagMode('watch', only('force')), standardOutput, networkId],
  'holder list': [networkId],
  import: [
    flagMode('undo', allExcept('undo', 'dry-run', 'yes', 'columns')),
    flagMode('free', allExcept('free', 'dry-run', 'yes', 'columns')),
    flagMode('apply', allExcept('apply', 'yes', 'columns')),
    flagMode('check', only('yes')),
    flagMode('from-netbox', only('root')),
  ],
  list: [{ ...networkId, isActive: list => networkId.isActive(list) && !isGiven(list, 'ip') }],
  login: [flagMode('token', only('user', 'days'))],
  'range list': [networkId],
  serve: [flagMode('listen', only('port'))],
  'zone push': [flagMode('dry-run', only('metrics-file'))],
}

export function warnOfIgnoredOptions(command: Command, { stderr }: ProcessIo): void {
  const modes = [...(MODES[pathOf(command)] ?? []), ...COMMON_MODES]
  const active = modes.filter(mode => mode.isActive(command))
  for (const option of command.options) {
    const mode = active.find(({ ignores }) => ignores(option))
    if (mode !== undefined && isGiven(command, option.name()))
      stderr(`warning: ${option.long} is ignored with ${mode.name}\n`)
  }
}

function flagMode(name: string, ignores: Mode['ignores']): Mode {
  return { name: `--${name}`, isActive: command => isGiven(command, name), ignores }
}

function only(...names: string[]): Mode['ignores'] {
  return option => names.includes(option.name())
}

function allExcept(...names: string[]): Mode['ignores'] {
  return option => option.helpGroupHeading !== SHARED_GROUP && !names.includes(option.name())
}

function isGiven(command: Command, name: string): boolean {
  const key = command.options.find(option => option.name() === name)?.attributeName()
  return key !== undefined && command.getOptionValueSourceWithGlobals(key) === 'cli'
}

function areIds(values: readonly unknown[]): boolean {
  return values.length > 0 && values.every(value => ID.test(String(value)))
}

export function pathOf(command: Command): string {
  return command.parent?.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name()
}
