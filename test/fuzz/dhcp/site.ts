// A DHCP responder whose scopes use every setting that depends on what a client sends.
import { openDesk } from '../../dhcp/desk.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { zone } from '../../ledger/zone-commands.js'

export type Site = Awaited<ReturnType<typeof openSite>>

/** Networks 1 and 2 share the node's segment, and network 3 is behind a relay. Client 9 has a static address. */
export async function openSite() {
  // The caller closes the store.
  const desk = await openDesk({ teardown: () => {} })
  const small = desk.addRange(1, '10.1.0.20', '10.1.0.23')
  const rules = [
    rule('phones', { match: { vendor_class: ['phone*'] }, ranges: [small] }),
    rule('lab', { match: { user_class: ['lab'] }, settings: { lease_time: 600 } }),
    rule('tills', { match: { hostname: ['till*'], not_arch: [7] }, settings: { domain: 'shop' } }),
    rule('port', { match: { circuit_id: ['port7'], known: false }, ranges: [small] }),
    rule('switch', { match: { remote_id: ['aa:bb'] }, deny: true }),
    rule('bells', { match: { client_id: ['*bell*'] }, deny: true }),
  ]
  const boot = {
    server: '10.1.0.5',
    ipxe: 'menu.ipxe',
    bios: 'pxelinux.0',
    uefi: 'boot.efi',
    arm64: 'arm.efi',
    http: 'http://10.1.0.5/boot.efi',
  }
  // Together these options overflow a reply of the usual size.
  const options = [
    { code: 43, hex: 'ab'.repeat(200) },
    { code: 224, hex: 'cd'.repeat(100) },
    { code: 225, hex: 'ef'.repeat(40) },
  ]
  desk.setScope({ rangeIds: [1, small], rules, boot, options, dnsServers: ['10.1.0.53'] })
  desk.setScope({ rangeIds: [desk.addNetwork(2)], sharesWireWith: ['10.1.0.0/24'] }, 2)
  desk.setScope({ rangeIds: [desk.addNetwork(3)], ignoreClientId: true, pingCheck: false }, 3)
  desk.apply(zone('corp.example', { networks: ['10.1.0.0/24'] }))
  desk.allocate('10.1.0.99', { mac: '02:00:00:00:00:09' })
  desk.prober.devices.set('10.1.0.150', '02:00:00:00:00:08')
  return desk
}
