// The rule of each command, and what a grant must allow for it.

import {
  ofMerge,
  ofMove,
  ofNetworkEdit,
  ofNewNetwork,
  ofResize,
  ofSubnetOrPool,
  ofWholeNetwork,
} from '../access/touch-networks.js'
import { networkCommands } from '../network-commands.js'
import type { Feature } from '../rules/feature.js'
import { createNetwork } from '../rules/network-creation.js'
import {
  mergeNetworks,
  moveNetwork,
  resizeNetwork,
  splitNetwork,
} from '../rules/network-reshaping.js'
import { deleteNetwork, updateNetwork } from '../rules/networks.js'
import { createSubnet, updateSubnet } from '../rules/subnets.js'
import { createVrf, deleteVrf, updateVrf } from '../rules/vrfs.js'
import { reshapeCommands } from './commands.js'

export const networks: Feature<typeof networkCommands & typeof reshapeCommands> = {
  commands: { ...networkCommands, ...reshapeCommands },
  rules: {
    'vrf.create': [createVrf],
    'vrf.update': [updateVrf],
    'vrf.delete': [deleteVrf],
    'network.create': [createNetwork, 'manage', ofNewNetwork],
    'network.update': [updateNetwork, 'manage', ofNetworkEdit],
    'network.delete': [deleteNetwork, 'manage', ofWholeNetwork],
    'subnet.create': [createSubnet, 'manage', ofSubnetOrPool],
    'subnet.update': [updateSubnet, 'manage', ofNetworkEdit],
    'network.resize': [resizeNetwork, 'manage', ofResize],
    'network.split': [splitNetwork, 'manage', ofWholeNetwork],
    'network.merge': [mergeNetworks, 'manage', ofMerge],
    'network.move': [moveNetwork, 'manage', ofMove],
  },
}
