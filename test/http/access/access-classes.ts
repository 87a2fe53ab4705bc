// Who may use each operation, written down from docs/reference/permissions.md and not from the routes. An
// operation that is missing here fails access-matrix.long.test.ts. A scoped one has a request that succeeds, which
// access-two-worlds.long.test.ts sends too.

import { PASSWORD } from '../subnet/office.js'
import {
  type AccessClass,
  about,
  all,
  allocate,
  ask,
  type Classes,
  list,
  makeKey,
  manage,
  manageAt,
  newNetwork,
  note,
  ungranted,
  view,
} from './access-class.js'
import { netboxClasses } from './access-classes-netbox.js'
import type { Request } from './access-world.js'

const job = (line: string, body?: unknown, keeps?: string): AccessClass => ({
  kind: 'job',
  isChange: !line.startsWith('GET'),
  one: { request: ask(line, body), ...(keeps === undefined ? {} : { keeps }) },
})

const inNetwork = { network_id: 'net-{network}' }
const newNeighbour = ask('POST networks', { cidr: '10.{k}.{n}.128/25' })
const newAddress = ask('POST allocations', { ...inNetwork, ttl_hours: 1 })
const newHolder = ask('POST allocations', { ...inNetwork, holder: 'job/{n}' })
const release = ask('POST allocations/alloc-{it}/release', {})
const ends = { first: '10.{k}.{n}.10', last: '10.{k}.{n}.19' }
const newRange = [newNetwork, ask('POST ranges', ends)]
const newScope = ask('PUT networks/net-{it}/dhcp', {})
const device = { ip: '10.{k}.{n}.9', mac_address: '02:00:00:00:00:09', source: 'neighbor' }
const sighting = ask('POST sightings', { sightings: [device] })
const act = (action: string, ...given: Request[]) =>
  allocate(`POST networks/net-{first}/sightings/${device.ip}/${action}`, {}, newNetwork, ...given)
const reservation = { cidr: '10.{k}.{n}.8/30', reason: 'Later' }
const pool = { name: '{side}-{n}', pool_type: 'ipv4', cidr: '10.{k}.{n}.0/24' }
const newVlan = ask('POST number-pools/{side}-vlans/allocate', { value: '4000' })
const record = { name: 'note-{n}', type: 'TXT', data: 'web' }
const zoneKey = { name: '{side}-{n}', names: ['*'], types: ['TXT'] }
const webhook = { url: 'https://example.com/{n}', vrf: 'default', cidr: '10.{k}.0.0/16' }
const file = 'IP address,Hostname\n10.{k}.3.{n},imported-{n}\n'

const open = all(
  `service databaseHealth livez readyz version health officeHealth session beginSession endSession login
  beginProviderSignIn finishProviderSignIn joinCluster
  beginLogin openShare users_tokens_provision_create api_root core_root dcim_root extras_root ipam_root plugins_root
  tenancy_root virtualization_root status_retrieve schema_retrieve`,
  { kind: 'open' },
)

const closed: Classes = {
  ...all(
    `metrics effects clusterStatus clock
    ipamListHosts ipamPreviewNextHost ipamReadHostByIp ipamLookUpHosts ipamReadHost ipamListHostComments
    ipamListRegions ipamPreviewNextRegion ipamReadRegion ipamReadRegionUtilization ipamListRegionComments
    ipamListReservations ipamReadReservation ipamSearch ipamReadDashboard ipamReadForecast ipamReadTrends
    ipamListCountries ipamReadCountryUtilization ipamReadCountry ipamInterpret createShare listShares revokeShare
    createFilter listFilters deleteFilter readPreferences changePreferences createRule listRules updateRule
    deleteRule readUnread listNotifications markNotification deleteNotification listWebhooks listDeliveries
    readBulkJob readQuotas listIps searchIps readIp readIpHistory checkIpConflicts listSubnets validateSubnet
    readSubnet listSubnetIps listTags readTag listCustomFields readCustomField
    readDashboard
    listPermanentTokens createPermanentToken revokePermanentToken readUtilizationReport readInventoryReport listAlerts plugins_prometheus_sd_ip_addresses_list`,
    { kind: 'closed', role: 'user' },
  ),
  ...all(
    `ipamCreateHost ipamCreateHosts ipamCreateRegion ipamCreateReservation ipamConvertReservation
    ipamReleaseHosts ipamReleaseHost ipamRetireRegion ipamDeleteReservation ipamCommentOnHost ipamUpdateHost
    ipamUpdateRegion ipamCommentOnRegion createWebhook updateWebhook testWebhook deleteWebhook bulkTags
    allocateIp reserveIp releaseIp createSubnet updateSubnet deleteSubnet createTag updateTag deleteTag
    createCustomField updateCustomField deleteCustomField exportReport listAuditLogs`,
    { kind: 'closed', role: 'manager' },
  ),
  ...all(
    `backup noteCheckedBackup switchEffects confirmData stateHash settleClock addNode removeNode replaceNode keepNode transferLeadership
    promoteNode demoteNode
    createInvitations listInvitations revokeInvitation
    ipamCreateCountry ipamUpdateCountry ipamDeleteCountry listUsers createUser readUser readUserPermissions
    updateUser updateUserRole deleteUser readSystemConfig updateSystemConfig testMail
    listTeams createTeam readTeam updateTeam deleteTeam listGrants createGrant readGrant deleteGrant
    createServiceAccount linkUser unlinkUser`,
    { kind: 'closed', role: 'admin' },
  ),
}

const ownChange = (line: string, body?: object, keeps?: string): AccessClass => ({
  kind: 'own',
  isChange: true,
  one: { request: ask(line, body), ...(keeps === undefined ? {} : { keeps }) },
})

const own: Classes = {
  ...all('readProfile readAccess clusterServers listTokens users_tokens_retrieve logout', {
    kind: 'own',
    isChange: false,
  }),
  ...all('refresh confirmLogin', { kind: 'own', isChange: true }),
  updateProfile: ownChange('PUT /api/auth/profile', { theme: 'dark' }),
  createToken: ownChange('POST tokens', {}, 'token'),
  revokeToken: ownChange('DELETE tokens/{token}'),
  // Last, since nobody signs in with the old password after it.
  changePassword: ownChange('PUT /api/auth/password', {
    old_password: PASSWORD,
    new_password: 'staple battery horse',
  }),
}

const native: Classes = {
  listVrfs: list('vrfs'),
  readVrf: view('vrfs/vrf-{vrf}'),
  createVrf: ungranted('POST vrfs', { name: 'new-{k}{n}' }),
  updateVrf: ungranted('PATCH vrfs/vrf-{vrf}', note),
  deleteVrf: ungranted('DELETE vrfs/vrf-{it}', undefined, ask('POST vrfs', { name: 'new-{k}{n}' })),

  listNetworks: list('networks'),
  networkTree: list('networks/tree'),
  listOutsideNetworks: list('networks/outside'),
  listSites: list('sites'),
  readSite: view('sites/{side}-site'),
  deleteSite: manage(
    'DELETE sites/{side}-closed-{n}',
    undefined,
    ask('POST networks', { cidr: '10.{k}.{n}.0/25', site: '{side}-closed-{n}' }),
  ),
  renameSite: manage(
    'POST sites/{side}-old-{n}/rename',
    { name: '{side}-new-{n}' },
    ask('POST networks', { cidr: '10.{k}.{n}.0/25', site: '{side}-old-{n}' }),
  ),
  listNetworkLabels: list('networks/labels'),
  networkForecast: view('networks/forecast?ids=net-{network}'),
  readNetwork: view('networks/net-{network}'),
  readNetworkStatistics: view('networks/net-{parent}/stats'),
  listNetworkAddresses: view('networks/net-{network}/address-list'),
  countNetworkAddresses: view('networks/net-{network}/address-counts'),
  networkAddresses: view('networks/net-{network}/addresses'),
  listFreeBlocks: view('networks/net-{parent}/free-blocks'),
  createNetwork: manageAt('POST networks', { cidr: '10.{k}.{n}.0/24' }),
  updateNetwork: manage('PATCH networks/net-{network}', note),
  deleteNetwork: manage('DELETE networks/net-{it}', undefined, newNetwork),
  resizeNetwork: manage('POST networks/net-{it}/resize', { cidr: '10.{k}.{n}.0/24' }, newNetwork),
  splitNetwork: manage('POST networks/net-{it}/split', { prefix_length: 26 }, newNetwork),
  mergeNetworks: manage(
    'POST networks/net-{first}/merge',
    { with: ['net-{it}'] },
    newNetwork,
    newNeighbour,
  ),
  moveNetwork: manage('POST networks/net-{it}/move', { vrf: '{side}' }, newNetwork),

  listRanges: list('ranges'),
  readRange: view('ranges/range-{range}'),
  listFreeAddresses: view('ranges/range-{range}/free-addresses'),
  createRange: manageAt('POST ranges', ends, newNetwork),
  updateRange: manage('PATCH ranges/range-{range}', note),
  deleteRange: manage('DELETE ranges/range-{it}', undefined, ...newRange),
  openRun: manage(
    'POST allocations/alloc-{it}/open',
    undefined,
    ask('POST allocations', { ...inNetwork, count: 4 }),
  ),

  listAllocations: list('allocations'),
  listOtherFamilyAddresses: view('allocations/alloc-{address}/other-family'),
  listOtherFamilyNetworks: view('networks/net-{network}/other-family'),
  listAddresses: list('addresses'),
  exportAddresses: list('addresses/export'),
  readAllocation: view('allocations/alloc-{address}'),
  createAllocation: allocate('POST allocations', inNetwork),
  updateAllocation: allocate('PATCH allocations/alloc-{address}', note),
  renewAllocation: allocate('POST allocations/alloc-{address}/renew', { ttl_hours: 9 }),
  releaseAllocation: allocate('POST allocations/alloc-{it}/release', {}, newAddress),
  deleteAllocation: allocate('DELETE allocations/alloc-{it}', undefined, newAddress),
  restoreAllocation: allocate('POST allocations/alloc-{it}/restore', {}, newAddress, release),
  moveAllocation: allocate('POST allocations/alloc-{it}/move', inNetwork, newAddress),
  bulkAllocations: allocate('POST allocations/bulk', { steps: [{ allocate: inNetwork }] }),
  transact: allocate('POST transactions', { steps: [{ allocate: inNetwork }] }),

  listHolders: list('holders'),
  releaseHolder: allocate('POST holders/release', { name: 'job/{n}', ...inNetwork }, newHolder),
  keepHolders: allocate('POST holders/keep', {
    prefix: 'job/',
    keep: [],
    revision: 1,
    network_ids: [inNetwork.network_id],
  }),

  listReservations: list('reservations'),
  readReservation: view('reservations/reservation-{reservation}'),
  // Only its maker or an admin changes a reservation.
  reserve: {
    kind: 'place',
    level: 'allocate',
    one: { request: ask('POST reservations', reservation), given: [newNetwork], keeps: 'mine' },
  },
  updateReservation: allocate('PATCH reservations/reservation-{mine}', note),
  unreserve: allocate('DELETE reservations/reservation-{mine}'),

  listIpPools: list('ip-pools'),
  readIpPool: view('ip-pools/{side}-links'),
  listBlocks: view('ip-pools/{side}-links/allocations'),
  nextBlock: view('ip-pools/{side}-links/next?prefix_length=30'),
  createIpPool: manageAt('POST ip-pools', pool),
  updateIpPool: manage('PATCH ip-pools/{side}-links', note),
  deleteIpPool: manage('DELETE ip-pools/{side}-{n}', undefined, ask('POST ip-pools', pool)),
  allocateBlock: allocate('POST ip-pools/{side}-links/allocate', { prefix_length: 30 }),
  releaseBlock: allocate('POST ip-pools/{side}-links/release', { allocated_cidr: '10.{k}.8.0/30' }),

  listVlans: list('vlans'),
  listNumberPools: list('number-pools'),
  readNumberPool: view('number-pools/{side}-vlans'),
  listNumbers: view('number-pools/{side}-vlans/allocations'),
  createNumberPool: ungranted('POST number-pools', {
    name: 'new-{k}{n}',
    kind: 'vlan',
    range_start: 1,
    range_end: 9,
  }),
  updateNumberPool: ungranted('PATCH number-pools/{side}-vlans', note),
  deleteNumberPool: ungranted(
    'DELETE number-pools/new-{k}{n}',
    undefined,
    ask('POST number-pools', { name: 'new-{k}{n}', kind: 'vlan', range_start: 1, range_end: 9 }),
  ),
  allocateNumber: allocate('POST number-pools/{side}-vlans/allocate', {}),
  updateNumber: allocate('POST number-pools/{side}-vlans/update', { value: '1', ...note }),
  releaseNumber: allocate('POST number-pools/{side}-vlans/release', { value: '4000' }, newVlan),

  listRtrdPools: list('rtrd-pools'),
  readRtrdPool: view('rtrd-pools/{side}-targets'),
  listValues: view('rtrd-pools/{side}-targets/allocations'),
  createRtrdPool: ungranted('POST rtrd-pools', {
    name: 'new-{k}{n}',
    pool_type: 'rd',
    format_type: 0,
    admin_value: '{k}{n}',
    range_start: 1,
    range_end: 9,
  }),
  updateRtrdPool: ungranted('PATCH rtrd-pools/{side}-targets', note),
  deleteRtrdPool: ungranted(
    'DELETE rtrd-pools/new-{k}{n}',
    undefined,
    ask('POST rtrd-pools', {
      name: 'new-{k}{n}',
      pool_type: 'rd',
      format_type: 0,
      admin_value: '{k}{n}',
      range_start: 1,
      range_end: 9,
    }),
  ),
  allocateValue: allocate('POST rtrd-pools/{side}-targets/allocate', {}),
  releaseValue: allocate(
    'POST rtrd-pools/{side}-targets/release',
    { value: '6500{k}:{n}' },
    ask('POST number-pools/{side}-targets/allocate', { value: '6500{k}:{n}' }),
  ),

  listZones: list('zones'),
  readZone: view('zones/{side}.example'),
  createZone: ungranted('POST zones', { name: 'new-{k}{n}.example' }),
  updateZone: ungranted('PATCH zones/{side}.example', { ttl: 30 }),
  deleteZone: ungranted(
    'DELETE zones/new-{k}{n}.example',
    undefined,
    ask('POST zones', { name: 'new-{k}{n}.example' }),
  ),
  listPublishedNames: view('zones/{side}.example/names'),
  listRecordSets: view('zones/{side}.example/record-sets'),
  listRecordSetChanges: view('record-set-changes?zones={side}.example'),
  listZoneKeys: view('zones/{side}.example/keys'),
  createZoneKey: makeKey('POST zones/{side}.example/keys', zoneKey),
  deleteZoneKey: manage(
    'DELETE zones/{side}.example/keys/{side}-{n}',
    undefined,
    ask('POST zones/{side}.example/keys', zoneKey),
  ),
  listRecords: view('zones/{side}.example/records'),
  createRecord: manage('POST zones/{side}.example/records', record),
  readRecord: view('zones/{side}.example/records/record-{record}'),
  updateRecord: manage('PATCH zones/{side}.example/records/record-{record}', { ttl: 30 }),
  deleteRecord: manage(
    'DELETE zones/{side}.example/records/record-{it}',
    undefined,
    ask('POST zones/{side}.example/records', record),
  ),

  readDhcpScope: view('networks/net-{network}/dhcp'),
  previewNetworkTakeOver: view('networks/net-{network}/dhcp/take-over'),
  previewSiteTakeOver: list('dhcp/take-over'),
  listDhcpScopes: list('dhcp/scopes'),
  listDhcpDecisions: view('dhcp/decisions?network_id=net-{network}'),
  explainDhcpClient: view('dhcp/explain?client=02:00:00:00:00:01&network_id=net-{network}'),
  listDhcpLeases: view('networks/net-{network}/dhcp/leases'),
  setDhcpScope: manage('PUT networks/net-{it}/dhcp', { lease_time: 600 }, newNetwork),
  updateDhcpScope: manage('PATCH networks/net-{it}/dhcp', { enabled: false }, newNetwork, newScope),
  resumeDhcp: manage('POST dhcp/resume', inNetwork),
  deleteDhcpScope: manage('DELETE networks/net-{it}/dhcp', undefined, newNetwork, newScope),
  readDhcpHost: view('allocations/alloc-{address}/dhcp'),
  listDhcpHosts: view('networks/net-{network}/dhcp/hosts'),
  setDhcpHost: manage('PUT allocations/alloc-{it}/dhcp', { lease_time: 600 }, newAddress),
  updateDhcpHost: manage('PATCH allocations/alloc-{it}/dhcp', { lease_time: 600 }, newAddress),
  deleteDhcpHost: manage(
    'DELETE allocations/alloc-{it}/dhcp',
    undefined,
    newAddress,
    ask('PUT allocations/alloc-{it}/dhcp', { lease_time: 600 }),
  ),
  makeStatic: allocate('POST allocations/alloc-{it}/make-static', undefined, newAddress),

  reportSightings: job('POST sightings', {
    sightings: ['10.{k}.17.{n}', '10.2.17.{n}', '10.9.9.9'].map(ip => ({ ...device, ip })),
    scanned: ['10.0.0.0/8'],
  }),
  summarizeSightings: list('sightings/summary'),
  listSightings: view('networks/net-{scanned}/sightings'),
  forgetSightings: manage('DELETE networks/net-{it}/sightings', undefined, newNetwork, sighting),
  adoptSighting: act('adopt', sighting),
  ignoreSighting: act('ignore', sighting),
  acceptSighting: act('accept', ask('POST allocations', { ip: device.ip }), sighting),
  releaseSighting: allocate('POST networks/net-{scanned}/sightings/10.{k}.17.5/release'),

  listChangeable: list('access/changeable?ids=net-{network},alloc-{address},range-{range}'),
  listFieldDefinitions: list('custom-fields'),
  search: list('search?q=web'),
  audit: list('audit'),
  listChanges: list('changes'),
  listActions: list('actions'),
  getAction: about('object', 'view')('GET actions/{revision}', undefined, newAddress),
  addressRelations: list('addresses/10.{k}.1.6/related'),
  hostHistory: list('host-history?q=web-{side}'),
  addressHistory: list('addresses/10.{k}.1.6/history'),
  watch: list('watch'),
  listVrfAlerts: list('alerts'),
  export: list('export?format=json'),
  exportWarnings: list('export/warnings?format=json'),
  undoAction: allocate('POST actions/{revision}/undo', {}, newAddress),
  undoChanges: allocate('POST changes/{revision}/undo', {}, newAddress),

  listImports: job('GET imports'),
  createImport: job('POST imports', file, 'import'),
  runSource: job('POST sources/team-{k}-{n}/runs', file),
  copyNetworks: manage(
    'POST networks/copy',
    { pairs: [{ from: '10.{k}.{n}.0/25', to: '10.{k}.{n}.128/25' }] },
    newNetwork,
  ),
  readImport: job('GET imports/{import}'),
  listImportLeftBehind: job('GET imports/{import}/left-behind'),
  listImportRows: job('GET imports/{import}/rows'),
  listImportKeptAddresses: job('GET imports/{import}/kept-addresses'),
  applyImport: job('POST imports/{import}/apply'),
  undoImport: job('POST imports/{import}/undo'),
  deleteImport: job('DELETE imports/{import}'),
  // A kept address is nobody's, so the import may be another's.
  freeImportKeptAddresses: allocate(
    'POST imports/{it}/free',
    undefined,
    ask('POST imports', 'Subnet,Core A\n10.{k}.{n}.0/24,10.{k}.{n}.1\n'),
    ask('POST imports/{it}/apply'),
  ),
  listSources: list('sources'),
  // Who sees which source depends on its owner; see sources.long.test.ts.
  ...all('readSource listSourceEntries', { kind: 'own', isChange: false }),
  forgetSource: job('DELETE sources/listing'),
  listChangeWebhooks: job('GET webhooks'),
  createChangeWebhook: job('POST webhooks', webhook, 'webhook'),
  readChangeWebhook: job('GET webhooks/webhook-{webhook}'),
  listChangeDeliveries: job('GET webhooks/webhook-{webhook}/deliveries'),
  updateChangeWebhook: job('PATCH webhooks/webhook-{webhook}', note),
  testChangeWebhook: job('POST webhooks/webhook-{webhook}/test'),
  deleteChangeWebhook: job('DELETE webhooks/webhook-{webhook}'),
}

export const accessClasses: Classes = { ...open, ...closed, ...native, ...netboxClasses, ...own }
