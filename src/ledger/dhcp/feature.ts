// The rule of each command, and what a grant must allow for it.

import { endLease, giveLease } from '../rules/dhcp-leases.js'
import { giveUpPromise, promiseAddress } from '../rules/dhcp-promises.js'
import { resumeDhcp } from '../rules/dhcp-resume.js'
import { setDhcp, switchDhcpOff } from '../rules/dhcp-scopes.js'
import { recordWires } from '../rules/dhcp-wires.js'
import type { Feature } from '../rules/feature.js'
import { dhcpCommands } from './commands.js'
import { ofDhcp, ofResume } from './grants.js'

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
