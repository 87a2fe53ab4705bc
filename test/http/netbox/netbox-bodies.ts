// Bodies for tests that send every write of NetBox's API.

/** The ids in each list. */
type Made = Record<string, ReturnType<typeof JSON.parse>>

/** For each kind of NetBox object, the body of its first and second object. Each is made after those above it. */
export const netboxBodies: { readonly [list: string]: (n: number, made: Made) => object } = {
  'extras/tags': n => ({ name: `tag${n}`, slug: `tag${n}` }),
  'extras/custom-fields': n => ({
    name: `field${n}`,
    type: 'text',
    object_types: ['ipam.ipaddress'],
  }),
  'tenancy/tenants': n => ({ name: `tenant${n}`, slug: `tenant${n}` }),
  'dcim/sites': n => ({ name: `site${n}`, slug: `site${n}` }),
  'ipam/roles': n => ({ name: `role${n}`, slug: `role${n}` }),
  'ipam/rirs': n => ({ name: `rir${n}`, slug: `rir${n}` }),
  'ipam/vrfs': n => ({ name: `vrf${n}` }),
  'ipam/route-targets': n => ({ name: `65000:${n}` }),
  'ipam/aggregates': (n, made) => ({ prefix: `172.2${n}.0.0/16`, rir: made['ipam/rirs'][0] }),
  'ipam/prefixes': n => ({ prefix: `192.168.${n}.0/24` }),
  'ipam/ip-addresses': n => ({ address: `192.168.1.20${n}/24` }),
  'ipam/ip-ranges': n => ({
    start_address: `192.168.1.1${n}0/24`,
    end_address: `192.168.1.1${n}9/24`,
  }),
  'ipam/vlan-groups': n => ({ name: `group${n}`, slug: `group${n}` }),
  'ipam/vlans': n => ({ name: `vlan${n}`, vid: 100 + n }),
  'ipam/asn-ranges': (n, made) => ({
    name: `range${n}`,
    slug: `range${n}`,
    start: n * 100,
    end: n * 100 + 9,
    rir: made['ipam/rirs'][0],
  }),
  'ipam/asns': (n, made) => ({ asn: 65000 + n, rir: made['ipam/rirs'][0] }),
}
/** The routes that hand out the next free object of another list. */
export const netboxAvailable = [
  ['ipam/prefixes', 'available-prefixes', 'ipam/prefixes', { prefix_length: 28 }],
  ['ipam/prefixes', 'available-ips', 'ipam/ip-addresses', {}],
  ['ipam/vlan-groups', 'available-vlans', 'ipam/vlans', { name: 'next' }],
  ['ipam/asn-ranges', 'available-asns', 'ipam/asns', {}],
] as const
