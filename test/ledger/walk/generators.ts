// One generator for each type of command. A command without a generator does not compile.

import {
  type Command,
  DEFAULT_VRF_ID,
  MODEL_VERSION,
  type TransactionStep,
} from '../../../src/ledger/index.js'
import { commandTable } from '../../../src/ledger/registry.js'
import { accessGenerators } from './access-generators.js'
import { addressGenerators } from './address-generators.js'
import { dualStackLike } from './choices.js'
import { clusterGenerators } from './cluster-generators.js'
import { deletionGenerators } from './deletion-generators.js'
import { dhcpGenerators } from './dhcp-generators.js'
import type { Draw, Generators } from './draw.js'
import { holderGenerators } from './holder-generators.js'
import { importGenerators } from './import-generators.js'
import { numberGenerators } from './number-generators.js'
import { officeGenerators } from './office-generators.js'
import { rangeGenerators } from './range-generators.js'
import { sightingGenerators } from './sighting-generators.js'
import { zoneGenerators } from './zone-generators.js'

const generators: Generators = {
  ...addressGenerators,
  ...rangeGenerators,
  ...holderGenerators,
  ...zoneGenerators,
  ...deletionGenerators,
  ...dhcpGenerators,
  ...sightingGenerators,
  ...numberGenerators,
  ...importGenerators,
  ...officeGenerators,
  ...clusterGenerators,
  ...accessGenerators,
  bulk: draw => ({
    steps: draw.list(1, 4, () =>
      drawCommand(draw, draw.oneOf('allocation.create', 'allocation.release')),
    ),
  }),
  transaction: draw => {
    const drawn = draw.list(1, 4, index => draw.sensible(() => drawStep(draw, index)))
    const steps = [...drawn, ...drawn.flatMap(dualStackLike)]
    // With a last step that is refused, whatever the others did must be rolled back.
    const refused = { type: 'vrf.delete', id: DEFAULT_VRF_ID, ifRevision: null } as const
    return { steps: draw.chance(0.3) ? [...steps, refused] : steps }
  },
}

export const commandTypes = Object.keys(generators) as readonly Command['type'][]

export function drawCommand<Type extends Command['type']>(draw: Draw, type: Type): Command<Type> {
  return { type, ...generators[type](draw) } as Command<Type>
}

/** Every type of step, with the field that may refer to an earlier step, if it has one. */
const referringFields: {
  readonly [Type in TransactionStep['type']]: keyof Command<Type> | null
} = {
  'network.create': 'place',
  'network.update': null,
  'grant.create': null,
  'grant.delete': null,
  'subnet.update': 'id',
  'allocation.create': 'networkId',
  'allocation.update': null,
  'allocation.renew': null,
  'allocation.release': 'id',
  'allocation.restore': null,
  'allocation.move': null,
  'allocation.relink': null,
  'reservation.add': 'networkId',
  'reservation.drop': null,
  'zone.create': null,
  'zone.update': null,
  'zone.delete': null,
  'record.create': null,
  'record.update': null,
  'record.delete': null,
  'dhcp.set': null,
  'dhcp.off': null,
  'pool.create': 'cidr',
  'block.allocate': 'pool',
  'block.release': null,
  'number-pool.create': null,
  'number.allocate': 'pool',
  'number.release': null,
  'vrf.create': null,
  'vrf.update': null,
  'vrf.delete': null,
  'network.resize': null,
  'network.move': null,
  'network.delete': null,
  'subnet.create': null,
  'number-pool.update': null,
  'number-pool.delete': null,
  'number.update': null,
  'range.create': 'networkId',
  'range.update': null,
  'range.delete': null,
  'range.open': null,
  'holder.release': null,
  'reservation.update': null,
  'reservation.place': null,
  'reservation.cancel': null,
  'network.merge': null,
  'creation.undo': null,
  'merge.undo': null,
  'user.update': null,
  'team.update': null,
  'team.delete': null,
  'settings.update': null,
  'pool.update': null,
  'region.update': null,
  'tag.create': null,
  'tag.update': null,
  'tag.delete': null,
  'custom-field.create': null,
  'custom-field.update': null,
  'custom-field.delete': null,
}
const stepTypes = Object.keys(referringFields) as readonly TransactionStep['type'][]
const olderStepTypes = stepTypes.filter(
  type => Number(commandTable[type].stepSince) < MODEL_VERSION,
)
/** With the older steps that have new things to roll back. */
const newerStepTypes = stepTypes.filter(
  type =>
    !olderStepTypes.includes(type) ||
    /^(allocation\.create|network\.(create|resize)|subnet\.update|number\.update)/.test(type),
)

function drawStep(draw: Draw, index: number): TransactionStep {
  const isNewer = draw.hasModel() && draw.chance(0.5)
  const type = draw.oneOf(...(isNewer ? newerStepTypes : olderStepTypes))
  const [command, field] = [drawCommand(draw, type), referringFields[type]]
  if (field === null || index === 0 || draw.chance(0.6)) return command
  const earlier = { step: draw.rarely(index, draw.integer(0, index - 1)) }
  if (command.type === 'allocation.create' && 'rangeId' in command.place)
    return { ...command, place: { rangeId: earlier } }
  const inEarlier = { parentId: earlier, prefixLength: draw.lengthIn(draw.network()) }
  const reference = field === 'place' ? draw.oneOf({ cidr: earlier }, inEarlier) : earlier
  return { ...command, [field]: reference }
}
