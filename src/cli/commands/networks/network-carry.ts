// Which zones and grants follow a reshaped network: the option, and the questions that stand in for it.
import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { saysYes } from '../../confirm.js'
import type { ProcessIo } from '../../context.js'
import { type CarryKind, carriedText, carryKinds } from './network-impact.js'

export function withCarryOption(command: Command): Command {
  return command
    .addOption(
      new Option(
        '--carry [kinds]',
        'also update the grants and zones that refer to the old CIDR, or only the given kind; zones follow a network that grows or moves anyway',
      )
        .preset(carryKinds.join(','))
        .argParser(parseKinds),
    )
    .option('--leave-zones', 'update zones only with --carry, even if hosts lose their DNS names')
}

function parseKinds(text: string, previous: readonly CarryKind[] = []): CarryKind[] {
  const words = [...previous, ...text.split(',').map(word => word.trim())]
  if (!words.every(word => carryKinds.some(kind => kind === word)))
    throw new InvalidArgumentError(
      'It takes zones, grants or zones,grants. Without a value, put --carry last.',
    )
  return carryKinds.filter(kind => words.includes(kind))
}

/** Asks about each kind that can follow, but does not by default. */
export async function askWhatFollows(io: ProcessIo, { carry }: Api.DryRun): Promise<CarryKind[]> {
  const chosen: CarryKind[] = []
  for (const kind of carryKinds) {
    if (!carry || carry[kind].count === 0 || carry[kind].obstacle !== null) continue
    if (carry[kind].follows) continue
    io.stderr(`The network can take along ${escapeControls(carriedText(carry, kind))}\n`)
    if (await saysYes(io, `Shall the ${kind} follow?`)) chosen.push(kind)
  }
  return chosen
}
