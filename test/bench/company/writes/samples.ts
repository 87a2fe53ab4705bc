// All sample writes, and the routes that have none. This file has the samples of /api, /ipam and NetBox's API.
import { inventoryStubRoutes } from '../../../../src/http/surfaces/netbox/inventory/inventory-stubs.js'
import { netboxAvailable, netboxBodies } from '../../../http/netbox/netbox-bodies.js'
import { COMPANY_PASSWORD } from '../../../support/company.js'
import { until } from '../../../system/until.js'
import { MAIN_SCENARIOS } from './main-samples.js'
import {
  type Context,
  type Json,
  routeOf,
  type Scenario,
  type Step,
  type Variation,
} from './steps.js'

/** The operationIds of the routes that are not timed, by reason. */
export const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  'it concerns the members of a cluster, which the benchmark "membership" measures': [
    ...['addNode', 'removeNode', 'replaceNode', 'keepNode', 'promoteNode', 'demoteNode'],
    ...['transferLeadership', 'createInvitations', 'revokeInvitation', 'joinCluster'],
  ],
  'it needs an address that has been silent for a day': ['releaseSighting'],
  'it needs a mail server, and does not read the plan': ['testMail'],
  'it is always refused': [
    'ipam_ip_ranges_available_ips_create',
    ...inventoryStubRoutes.filter(({ method }) => method === 'POST').map(({ id }) => id),
  ],
}

const subnets: Scenario = [
  ['validateSubnet', { body: { network: '10.0.40.0/24' } }],
  ['createSubnet', { fields: { network: '10.0.40.0/24', gateway: '10.0.40.1' } }],
  'updateSubnet',
  ['allocateIp', ({ made }) => ({ fields: { subnet_id: made.createSubnet.id } })],
  ['checkIpConflicts', { body: { ip_addresses: ['10.0.40.2', '10.0.40.50'] } }],
  ['reserveIp', { at: '10.0.40.50' }],
  ['releaseIp of a reservation', { at: '10.0.40.50' }],
  ['releaseIp', { at: '10.0.40.2' }],
  'deleteSubnet',
  'createTag',
  'updateTag',
  'deleteTag',
  'createCustomField',
  'updateCustomField',
  'deleteCustomField',
  'updateSystemConfig',
]

const reports: Scenario = ['exportReport']

const inRegion = ({ made }: Context): Variation => ({
  fields: { region_id: made.ipamCreateRegion.region_id },
})
const reserveRegion: Step = ['ipamCreateReservation', { fields: { x_octet: 228 } }]
/** The company takes up the addresses of most predefined countries, so the regions are in the example's country. */
const regions: Scenario = [
  'ipamCreateCountry',
  ['ipamUpdateCountry', { at: 'IS' }],
  ['ipamCreateRegion', { fields: { cidr: '10.228.23.0/24' } }],
  'ipamUpdateRegion',
  'ipamCommentOnRegion',
  ['ipamCreateHost', inRegion],
  ['ipamInterpret', { body: { ip_address: '10.228.23.1' } }],
  ['ipamLookUpHosts', { body: { ip_addresses: ['10.228.23.1', '10.228.23.2'] } }],
  'ipamUpdateHost',
  'ipamCommentOnHost',
  ['bulkTags', ({ made }) => ({ fields: { resource_ids: [made.ipamCreateRegion.region_id] } })],
  ['ipamCreateHosts', inRegion],
  'createRule',
  'updateRule',
  ['markNotification', firstNotification],
  ['deleteNotification', firstNotification],
  'deleteRule',
  ['ipamReleaseHost', { query: 'reason=test' }],
  [
    'ipamReleaseHosts',
    ({ made }) => ({ fields: { host_ids: [made.ipamCreateHosts.hosts[0].host_id] } }),
  ],
  ['ipamRetireRegion', { query: 'reason=test&cascade=true' }],
  reserveRegion,
  'ipamDeleteReservation',
  reserveRegion,
  'ipamConvertReservation',
  [
    'ipamRetireRegion',
    ({ made }) => ({ at: made.ipamConvertReservation.resource_id, query: 'reason=test' }),
  ],
  ['ipamDeleteCountry', { at: 'IS' }],
]

async function firstNotification({ api }: Context): Promise<Variation> {
  const first = async () => (await api('GET', '/ipam/notifications')).notifications[0] ?? null
  return { at: (await until<Json>('the rule has raised a notification', first)).notification_id }
}

const personal: Scenario = [
  'createShare',
  'revokeShare',
  'changePreferences',
  'createFilter',
  'deleteFilter',
  ['createWebhook', ({ receiver }) => ({ fields: { webhook_url: receiver } })],
  'updateWebhook',
  'testWebhook',
  'deleteWebhook',
  'createPermanentToken',
  'revokePermanentToken',
  'updateProfile',
]

const asNewUser = ({ round }: Context): Variation => ({
  fields: { username: `anna${round}`, password: COMPANY_PASSWORD },
})
const withTokenOf =
  (route: string) =>
  ({ made }: Context): Variation => ({ token: made[route].access_token })
const users: Scenario = [
  [
    'createUser',
    context => ({
      fields: { ...asNewUser(context).fields, email: `anna${context.round}@example.com` },
    }),
  ],
  ['updateUser', ({ round }) => ({ body: { email: `smith${round}@example.com` } })],
  'updateUserRole',
  ['users_tokens_provision_create', asNewUser],
  ['beginSession', asNewUser],
  ['login', asNewUser],
  ['refresh', withTokenOf('login')],
  ['logout', withTokenOf('refresh')],
  ['login', asNewUser],
  ['endSession', withTokenOf('login')],
  ['login', asNewUser],
  [
    'changePassword',
    context => ({ ...withTokenOf('login')(context), fields: { old_password: COMPANY_PASSWORD } }),
  ],
  ['linkUser', ({ made }) => ({ at: made.createUser.username })],
  ['unlinkUser', ({ made }) => ({ at: made.createUser.username })],
  'deleteUser',
]

const idOf = (list: string, action: string): string => `${list}_${action}`.replace(/[/-]/g, '_')

/** The shared bodies refer to the first object of other lists, and use 192.168.N.0/24, which moves into the site. */
function netboxBody(list: string, n: number, { made }: Context): object {
  const ids = { 'ipam/rirs': [made.ipam_rirs_create?.id] }
  const text = JSON.stringify(netboxBodies[list]?.(n, ids))
  return JSON.parse(text.replaceAll('192.168.', '10.0.4'))
}

function netboxEdits(list: string): Step[] {
  const edited = (description: string, context: Context) => ({
    ...netboxBody(list, 1, context),
    description,
  })
  const inBulk =
    (description: string) =>
    (context: Context): Variation => ({
      body: [{ ...edited(description, context), id: context.made[idOf(list, 'create')].id }],
    })
  return [
    [idOf(list, 'create'), context => ({ body: netboxBody(list, 2, context) })],
    [idOf(list, 'bulk_destroy'), ({ made }) => ({ body: [{ id: made[idOf(list, 'create')].id }] })],
    [idOf(list, 'create'), context => ({ body: netboxBody(list, 1, context) })],
    [idOf(list, 'partial_update'), { body: { description: 'First' } }],
    [idOf(list, 'update'), context => ({ body: edited('Second', context) })],
    [idOf(list, 'bulk_partial_update'), inBulk('Third')],
    [idOf(list, 'bulk_update'), inBulk('Fourth')],
  ]
}

const netbox: Scenario = [
  ...Object.keys(netboxBodies).flatMap(netboxEdits),
  ...netboxAvailable.flatMap(([parent, action, list, body]): Step[] => {
    const route = idOf(`${parent}/${action}`, 'create')
    return [
      [route, { body }],
      [`${idOf(list, 'destroy')} after ${action}`, ({ made }) => ({ at: made[route].id })],
    ]
  }),
  ...Object.keys(netboxBodies)
    .reverse()
    .map(list => idOf(list, 'destroy')),
]

/** These objects are in use, so their answers count what refers to them. */
const netboxInUse: Scenario = Object.entries({
  'extras/tags': 'slug=prod',
  'tenancy/tenants': 'slug=region0',
  'dcim/sites': 'slug=site000',
  'ipam/roles': 'slug=servers',
  'ipam/vrfs': 'name=guest',
  'ipam/prefixes': 'prefix=10.0.0.0/12',
  'ipam/ip-addresses': 'address=10.0.6.2',
  'ipam/vlan-groups': 'name=site000',
  'ipam/vlans': 'vid=106&group=site000',
}).map(([list, query]) => [
  `${idOf(list, 'partial_update')} of ${query}`,
  async ({ api, round }) => ({
    at: (await api('GET', `/api/${list}/?${query}`)).results[0].id,
    body: { description: `Edit ${round}` },
  }),
])

export const SCENARIOS: readonly Scenario[] = [
  ...MAIN_SCENARIOS,
  subnets,
  reports,
  regions,
  personal,
  users,
  netbox,
  netboxInUse,
]

/** @param routes the operationIds of all write routes @returns those with neither a sample nor a reason */
export function withoutSample(routes: readonly string[]): string[] {
  const known = new Set([...SCENARIOS.flat().map(routeOf), ...Object.values(LEFT_OUT).flat()])
  return routes.filter(route => !known.has(route))
}
