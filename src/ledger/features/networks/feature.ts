// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { networkCommands } from './commands.js'
import {
  ofDeletion,
  ofMerge,
  ofMove,
  ofNetworkEdit,
  ofNewNetwork,
  ofResize,
  ofSubnetOrPool,
  ofWholeNetwork,
} from './grants.js'
import { createNetwork } from './network-creation.js'
import { deleteOrHandOver } from './network-deletion.js'
import { mergeNetworks, moveNetwork, resizeNetwork, splitNetwork } from './network-reshaping.js'
import { updateNetwork } from './networks.js'
import { reshapeCommands } from './reshape-commands.js'
import { createSubnet, updateSubnet } from './subnets.js'
import { createVrf, deleteVrf, updateVrf } from './vrfs.js'

export const networks: Feature<typeof networkCommands & typeof reshapeCommands> = {
  commands: { ...networkCommands, ...reshapeCommands },
  rules: {
    'vrf.create': [createVrf],
    'vrf.update': [updateVrf],
    'vrf.delete': [deleteVrf],
    'network.create': [createNetwork, 'manage', ofNewNetwork],
    'network.update': [updateNetwork, 'manage', ofNetworkEdit],
    'network.delete': [deleteOrHandOver, 'manage', ofDeletion],
    'subnet.create': [createSubnet, 'manage', ofSubnetOrPool],
    'subnet.update': [updateSubnet, 'manage', ofNetworkEdit],
    'network.resize': [resizeNetwork, 'manage', ofResize],
    'network.split': [splitNetwork, 'manage', ofWholeNetwork],
    'network.merge': [mergeNetworks, 'manage', ofMerge],
    'network.move': [moveNetwork, 'manage', ofMove],
  },
}
