// Declares every stored field that refers to something else, for the objects that a restore or an undo can write.
// `bringBack` checks each of them by its kind. test/ledger/features/restoring/stored-references.test.ts fails for a
// stored field that is neither declared here nor listed there as plain.
import { RD_FIELD } from '../../../lib/index.js'

/** What a value refers to, and so how it can come to mean something else. */
export type ReferenceKind =
  /** The id of a user, network, pool, range, zone, source or allocation. Ids are never given out again. */
  | 'id'
  /** A name or number that must be unique. The rule that writes it refuses a value that is taken. */
  | 'unique'
  /** A host name or MAC that has no effect until its reservation is converted, which checks it like a new one. */
  | 'pending'
  /** Labels such as the site and the tenant, and plain tags. They follow renames. */
  | 'tags'
  /** A VLAN id, or the link to its VLAN. */
  | 'vlan'
  /** Values that depend on the definitions of custom fields. */
  | 'custom-fields'
  /** Addresses in the object's VRF. */
  | 'address'
  /** A DHCP setting that names routers or servers by their addresses. */
  | 'servers'
  /** The CIDRs of other networks on the same segment. */
  | 'segment'
  /** The DNS name that a host publishes. */
  | 'host-name'
  /** The MACs by which the DHCP server recognizes a host. */
  | 'mac'
  /** The names of other hosts. */
  | 'dns-name'
  /** The data of a DNS record, which is an address or ends in a name, depending on its type. */
  | 'record-target'
  | 'route-target'
  | 'route-distinguisher'
  /** A number of a pool, which VRFs may use if it is a route target or distinguisher. */
  | 'pool-number'
  /** The name of a number pool, by which commands find it. */
  | 'pool-name'

/** A field has the name that its record and its commands give it. `customFields.NAME` is a built-in custom field. */
export type References = { readonly [field: string]: ReferenceKind }

const details: References = { tags: 'tags', customFields: 'custom-fields' }
const ownership: References = { creatorId: 'id', sourceId: 'id', holders: 'unique' }
const place: References = { vrfId: 'id', networkId: 'id' }

/** The settings that a scope and a static address have in common. */
const dhcpSettings: References = {
  router: 'servers',
  routes: 'servers',
  dnsServers: 'servers',
  ntpServers: 'servers',
  boot: 'servers',
}

export const storedReferences = {
  vrf: {
    ...details,
    name: 'unique',
    [`customFields.${RD_FIELD}`]: 'route-distinguisher',
    'customFields.import_targets': 'route-target',
    'customFields.export_targets': 'route-target',
  },
  network: {
    ...details,
    ...ownership,
    ...dhcpSettings,
    vrfId: 'id',
    createdBy: 'id',
    name: 'unique',
    gateway: 'address',
    vlanId: 'vlan',
    vlanClaimId: 'vlan',
    'customFields.vlan': 'vlan',
    aggregate: 'tags',
    rangeIds: 'id',
    rules: 'servers',
    sharesWireWith: 'segment',
  },
  allocation: {
    ...details,
    ...ownership,
    ...place,
    ...dhcpSettings,
    hostname: 'host-name',
    mac: 'mac',
    otherMacs: 'mac',
    allocatedBy: 'id',
    namedBy: 'id',
    ttlZoneId: 'id',
    movedFrom: 'id',
    movedTo: 'id',
    'customFields.nat_inside': 'id',
  },
  reservation: {
    ...details,
    ...place,
    hostname: 'pending',
    mac: 'pending',
    holderId: 'id',
    allocationId: 'id',
    madeNetworkId: 'id',
    sourceId: 'id',
  },
  range: { ...details, ...place },
  number: { ...details, ...ownership, poolId: 'id', pool: 'pool-name', value: 'pool-number' },
  'number-pool': { ...details, name: 'unique' },
  zone: { vrfId: 'id', name: 'unique', networks: 'unique', ns: 'dns-name', secondaries: 'address' },
  record: { zoneId: 'id', data: 'record-target' },
  tag: { ...details, name: 'unique' },
  'custom-field': { ...details, fieldName: 'unique' },
} satisfies { readonly [entity: string]: References }

export type ReferringEntity = keyof typeof storedReferences
