// The part of access-classes.ts for NetBox's API, whose operations come ten to a type of object.
import type { Level } from '../../../src/ledger/index.js'
import {
  about,
  all,
  ask,
  type Classes,
  list,
  newNetwork,
  note,
  ungranted,
  view,
} from './access-class.js'
import type { Request } from './access-world.js'

const netboxWrites =
  'create partial_update update bulk_partial_update bulk_update destroy bulk_destroy'
const netboxIds = (path: string, actions: string) =>
  actions.replaceAll(/\w+/g, action => `${path.replaceAll(/\W/g, '_')}_${action}`)

type NetBoxObject = {
  readonly path: string
  /** The name of one in the world's plan. */
  readonly one: string
  /** null if no grant allows a write. */
  readonly level: Level | null
  readonly body: object
  readonly given?: readonly Request[]
}

function netboxObject({ path, one, level, body, given = [] }: NetBoxObject): Classes {
  const url = `/api/${path}/`
  const write = level === null ? ungranted : about('object', level)
  const create = level === null ? ungranted : about('place', level)
  const made = [...given, ask(`POST ${url}`, body)]
  const edits = [{ id: `{#${one}}`, ...note }]
  const classes = {
    list: list(url),
    options: { kind: 'list', one: { request: ask(`OPTIONS ${url}`) } },
    retrieve: view(`${url}{${one}}/`),
    create: create(`POST ${url}`, body, ...given),
    partial_update: write(`PATCH ${url}{${one}}/`, note),
    update: write(`PUT ${url}{${one}}/`, note),
    bulk_partial_update: write(`PATCH ${url}`, edits),
    bulk_update: write(`PUT ${url}`, edits),
    destroy: write(`DELETE ${url}{it}/`, undefined, ...made),
    bulk_destroy: write(`DELETE ${url}`, [{ id: '{#it}' }], ...made),
  } as const
  return Object.fromEntries(
    Object.entries(classes).map(([id, value]) => [netboxIds(path, id), value]),
  )
}

/** Everybody reads these, and no grant changes them. */
function netboxCatalogue(path: string, body: object): Classes {
  const request = ask(`GET /api/${path}/{it}/`)
  return {
    ...all(netboxIds(path, netboxWrites), { kind: 'closed', role: 'manager' }),
    [netboxIds(path, 'list')]: list(`/api/${path}/`),
    [netboxIds(path, 'options')]: { kind: 'list', one: { request: ask(`OPTIONS /api/${path}/`) } },
    [netboxIds(path, 'retrieve')]: {
      kind: 'list',
      one: { request, given: [ask(`POST /api/${path}/`, body)] },
    },
  }
}

function netboxClosed(path: string): Classes {
  return {
    ...all(netboxIds(path, 'list retrieve options'), { kind: 'closed', role: 'user' }),
    ...all(netboxIds(path, netboxWrites), { kind: 'closed', role: 'manager' }),
  }
}

function netboxAvailable(
  path: string,
  one: string,
  what: string,
  level: Level,
  body = {},
): Classes {
  const url = `/api/${path}/{${one}}/available-${what}/`
  return {
    [netboxIds(path, `available_${what}_list`)]: view(`${url}?limit=5`),
    [netboxIds(path, `available_${what}_create`)]: about('object', level)(`POST ${url}`, body),
  }
}

const notKept =
  `dcim/devices dcim/interfaces dcim/device-roles dcim/device-types dcim/manufacturers dcim/platforms
  dcim/racks dcim/rack-groups dcim/regions dcim/site-groups dcim/locations virtualization/virtual-machines
  virtualization/clusters virtualization/interfaces ipam/services ipam/service-templates ipam/fhrp-groups
  ipam/fhrp-group-assignments ipam/vlan-translation-policies ipam/vlan-translation-rules
  extras/custom-field-choice-sets tenancy/tenant-groups tenancy/contacts`.split(/\s+/)
const named = { name: 'new-{k}{n}', slug: 'new-{k}{n}' }

export const netboxClasses: Classes = Object.assign(
  {},
  ...(
    [
      {
        path: 'ipam/prefixes',
        one: 'network',
        level: 'manage',
        body: { prefix: '10.{k}.{n}.0/24' },
      },
      {
        path: 'ipam/ip-addresses',
        one: 'address',
        level: 'allocate',
        body: { address: '10.{k}.4.{n}/21' },
      },
      {
        path: 'ipam/ip-ranges',
        one: 'run',
        level: 'allocate',
        body: { start_address: '10.{k}.{n}.10/25', end_address: '10.{k}.{n}.19/25' },
        given: [newNetwork],
      },
      {
        path: 'ipam/vlans',
        one: 'vlan',
        level: 'allocate',
        body: { vid: '{#n}', name: 'new', group: '{#vlans}' },
      },
      { path: 'ipam/asns', one: 'asn', level: 'allocate', body: { asn: '{k}{n}' } },
      {
        path: 'ipam/route-targets',
        one: 'target',
        level: 'allocate',
        body: { name: '6500{k}:{n}' },
      },
      { path: 'ipam/vrfs', one: 'vrf', level: null, body: { name: 'new-{k}{n}' } },
      { path: 'ipam/vlan-groups', one: 'vlans', level: null, body: named },
      {
        path: 'ipam/asn-ranges',
        one: 'asns',
        level: null,
        body: { ...named, start: '{k}{n}0000', end: '{k}{n}0009' },
      },
    ] as const
  ).map(netboxObject),
  netboxAvailable('ipam/prefixes', 'network', 'ips', 'allocate'),
  netboxAvailable('ipam/prefixes', 'parent', 'prefixes', 'manage', { prefix_length: 28 }),
  netboxAvailable('ipam/ip-ranges', 'range', 'ips', 'allocate'),
  netboxAvailable('ipam/vlan-groups', 'vlans', 'vlans', 'allocate', { name: 'next' }),
  netboxAvailable('ipam/asn-ranges', 'asns', 'asns', 'allocate'),
  ...['extras/tags', 'tenancy/tenants', 'dcim/sites', 'ipam/roles'].map(path =>
    netboxCatalogue(path, named),
  ),
  netboxCatalogue('extras/custom-fields', {
    name: 'new_{k}{n}',
    type: 'text',
    object_types: ['ipam.prefix'],
  }),
  ...['ipam/rirs', 'ipam/aggregates'].map(netboxClosed),
  ...notKept.map(path => ({
    ...all(netboxIds(path, 'create options'), { kind: 'closed', role: 'user' }),
    [netboxIds(path, 'list')]: list(`/api/${path}/`),
  })),
  {
    core_object_changes_list: list('/api/core/object-changes/'),
    core_object_changes_retrieve: about('object', 'view')(
      'GET /api/core/object-changes/{change}/',
      undefined,
      newNetwork,
    ),
    virtualization_virtual_machines_retrieve: view(
      '/api/virtualization/virtual-machines/{address}/',
    ),
    dcim_device_roles_retrieve: {
      kind: 'list',
      one: {
        request: ask('GET /api/dcim/device-roles/{it}/'),
        given: [ask('POST /api/ipam/roles/', named)],
      },
    },
  },
)
