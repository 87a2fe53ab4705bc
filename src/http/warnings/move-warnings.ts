// Sentences for the warnings about a host that gets another address or is released.
import type { MoveWarning, ServerRole } from '../../ledger/index.js'
import { equipment } from './scope-warnings.js'
import type { Sentences } from './sentences.js'

const roles: { readonly [Role in ServerRole]: string } = {
  router: 'a router',
  'dns-server': 'a DNS server',
  'ntp-server': 'an NTP server',
  'boot-server': 'the boot server',
}

export const moveWarnings: Sentences<MoveWarning> = {
  'name-stays-behind': ({ ip, name }) =>
    `${name} does not follow the host, as ${ip} is in another DNS zone, or in none.`,
  'host-keeps-site': ({ ip, site }) =>
    `${ip} keeps its own site, ${site}, although its new network is not in that site. It stays on that site's firewall lists until you change the host's site.`,
  'client-leaves-scope': ({ ip, mac }) =>
    `${ip} is not in the DHCP scope that serves ${mac}. The device loses its old address at its next renewal, so connect it to the new network.`,
  'setting-stays-behind': ({ ip, what, scope, rule, host }) => {
    if (what === 'gateway' || what === 'node' || (scope ?? host) === undefined)
      return `${ip} is still ${equipment[what]}. If that moved with the host, change it too.`
    const owner = host === undefined ? `the DHCP scope ${scope}` : `the DHCP settings of ${host}`
    const place = rule === undefined ? owner : `the rule ${rule} of ${owner}`
    return `${ip} is still ${roles[what]} in ${place}, so clients are told to use it. Change that setting, and check for others with: ipam who ${ip}`
  },
}
