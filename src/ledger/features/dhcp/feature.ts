// Maps each DHCP command to the function that applies it, and to the permission that a grant must give for it.

import type { Feature } from '../../core/feature.js'
import { dhcpCommands } from './commands.js'
import { endLease, giveLease } from './dhcp-leases.js'
import { resumeDhcp } from './dhcp-resume.js'
import { setDhcp, switchDhcpOff } from './dhcp-scopes.js'
import { recordWires } from './dhcp-wires.js'
import { ofDhcp, ofResume } from './grants.js'
import { giveUpPromise, promiseAddress } from './promise-rules.js'

export const dhcp: Feature<typeof dhcpCommands> = {
  commands: dhcpCommands,
  rules: {
    'dhcp.set': [setDhcp, 'manage', ofDhcp],
    'dhcp.off': [switchDhcpOff, 'manage', ofDhcp],
    'dhcp.lease': [giveLease],
    'dhcp.end': [endLease],
    'dhcp.promise': [promiseAddress],
    'dhcp.give-up': [giveUpPromise],
    'dhcp.wires': [recordWires],
    'dhcp.resume': [resumeDhcp, 'manage', ofResume],
  },
}
