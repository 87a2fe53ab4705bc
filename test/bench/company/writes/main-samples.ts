// Sample writes to /api/v1. Most are in 10.0.40.0/21, a free part of the first site, which its zones and grants cover.
// In a generated company, net-1 is 10.0.0.0/8, net-22 is the first site, and net-46 is one of its server subnets.
import { until } from '../../../system/until.js'
import type { Context, Scenario, Step, Variation } from './steps.js'

const SUBNET = '10.0.40.0/24'
const SITE_ZONE = 'site000.corp.example'

const createSubnet: Step = ['createNetwork', { fields: { cidr: SUBNET } }]
const deleteSubnet: Step = ['deleteNetwork with its contents', { query: 'with_contents=true' }]
const inSubnet =
  (fields: object = {}) =>
  ({ made }: Context): Variation => ({
    fields: { network_id: made.createNetwork.id, ...fields },
  })
const edit =
  (at: string) =>
  ({ round }: Context): Variation => ({
    at,
    body: { description: `Edit ${round}` },
  })
const lastRevision = ({ revision }: Context): Variation => ({ at: revision })

const networks: Scenario = [
  createSubnet,
  ['updateNetwork', { body: { gateway: '10.0.40.1', location: 'Hall 2', role: 'servers' } }],
  ['createAllocation', inSubnet()],
  ['resizeNetwork', { body: { cidr: '10.0.40.0/23' } }],
  'splitNetwork',
  [
    'mergeNetworks',
    async ({ api }) => {
      const [other] = await api('GET', '/api/v1/networks?cidr=10.0.41.0/24')
      return { body: { with: [other.id] } }
    },
  ],
  ['moveNetwork', { body: { vrf: 'lab', leave_zones: true } }],
  deleteSubnet,
  createSubnet,
  'deleteNetwork',
  ['undoChanges of a deleted network', lastRevision],
  'deleteNetwork',
  ['createNetwork as a member', { fields: { cidr: SUBNET }, user: 'local' }],
  ['updateNetwork as a member', { body: { description: 'Edited' }, user: 'local' }],
  ['deleteNetwork as a member', { user: 'local' }],
  ['createNetwork at the top', { fields: { cidr: '172.16.0.0/24' } }],
  'deleteNetwork at the top',
  ['createNetwork below the company', { fields: { cidr: '10.200.0.0/24' } }],
  'deleteNetwork below the company',
  ['updateNetwork of a subnet', edit('net-46')],
  ['updateNetwork of a site', edit('net-22')],
  ['updateNetwork of the company', edit('net-1')],
]

const sites: Scenario = [
  ['createNetwork of a site', { fields: { cidr: '10.200.0.0/24', site: 'berlin' } }],
  ['createAllocation', inSubnet()],
  ['renameSite', { at: 'berlin' }],
  ['deleteSite', { at: 'potsdam', query: 'with_contents=true' }],
  ['undoAction of a deleted site', lastRevision],
  ['deleteSite', { at: 'potsdam', query: 'with_contents=true' }],
]

/** This only stores a plan, so nothing has to be removed. */
const copies: Scenario = [
  ['copyNetworks', { body: { pairs: [{ from: '10.0.6.0/24', to: '10.200.1.0/24' }] } }],
]

const addresses: Scenario = [
  createSubnet,
  ['createAllocation', inSubnet({ mac_address: '02:aa:00:00:00:01' })],
  'updateAllocation',
  ['undoChanges of an edit', lastRevision],
  'updateAllocation',
  ['undoAction of an edit', lastRevision],
  'releaseAllocation',
  'restoreAllocation',
  'renewAllocation',
  ['moveAllocation', { body: { network_id: 'net-46' } }],
  ['deleteAllocation', ({ made }) => ({ at: made.moveAllocation.id })],
  ['createAllocation as a member', { fields: { network_id: 'net-46' }, user: 'local' }],
  ['updateAllocation as a member', { user: 'local' }],
  ['releaseAllocation as a member', { user: 'local' }],
  [
    'createAllocation by labels',
    { body: { network_filter: { site: 'site001', role: 'servers' } } },
  ],
  'releaseAllocation',
  ['createAllocation for a holder', inSubnet({ holder: 'prod/web-1' })],
  'releaseHolder',
  ['createAllocation for a holder', inSubnet({ holder: 'ci/job-80' })],
  ['keepHolders', ({ revision }) => ({ fields: { revision: Number(revision) } })],
  [
    'bulkAllocations',
    ({ made }) => ({
      body: { steps: [{ allocate: { network_id: made.createNetwork.id, hostname: 'db-1' } }] },
    }),
  ],
  ['reserve', { fields: { cidr: '10.0.40.99/32' } }],
  'updateReservation',
  'unreserve',
  ['reserve of a block', { fields: { cidr: '10.0.44.0/22' } }],
  'unreserve of a block',
  ['createRange', inSubnet({ first: '10.0.40.20', last: '10.0.40.49' })],
  ['updateRange', { body: { last: '10.0.40.59' } }],
  'deleteRange',
  [
    'createAllocation of a run',
    ({ made }) => ({ body: { network_id: made.createNetwork.id, count: 2 } }),
  ],
  'openRun',
  deleteSubnet,
  [
    'transact',
    {
      body: {
        steps: [
          { create_network: { cidr: SUBNET } },
          { allocate: { network_id: { step: 0 }, hostname: 'router-1' } },
        ],
      },
    },
  ],
  ['undoAction of a transaction', lastRevision],
]

const dhcp: Scenario = [
  createSubnet,
  ['createAllocation', inSubnet({ mac_address: '02:aa:00:00:00:02' })],
  'setDhcpScope',
  'setDhcpHost',
  'updateDhcpHost',
  'deleteDhcpHost',
  'makeStatic',
  'updateDhcpScope',
  'resumeDhcp',
  'deleteDhcpScope',
  deleteSubnet,
]

const seen = (ip: string, mac: number): Step => [
  'reportSightings',
  { body: { sightings: [{ ip, mac_address: `02:00:5e:10:00:0${mac}`, source: 'neighbor' }] } },
]
const sightings: Scenario = [
  createSubnet,
  seen('10.0.40.240', 1),
  ['adoptSighting', { at: '10.0.40.240' }],
  seen('10.0.40.240', 2),
  ['acceptSighting', { at: '10.0.40.240' }],
  seen('10.0.40.241', 3),
  ['ignoreSighting', { at: '10.0.40.241' }],
  'forgetSightings',
  deleteSubnet,
]

const vrfs: Scenario = ['createVrf', 'updateVrf', 'deleteVrf', ['updateVrf in use', edit('vrf-2')]]

const records = (note: string, zone: string): Step[] => [
  [`createRecord ${note}`, { at: zone, fields: { name: 'shop' } }],
  [`updateRecord ${note}`, ({ made }) => ({ at: [zone, made.createRecord.id] })],
  [`deleteRecord ${note}`, ({ made }) => ({ at: [zone, made.createRecord.id] })],
]
const zones: Scenario = [
  ['createZone', { fields: { networks: ['10.0.6.0/24'] } }],
  'updateZone',
  'createZoneKey',
  ['deleteZoneKey', { at: 'certs' }],
  'deleteZone',
  ...records("in a site's zone", SITE_ZONE),
  ...records("in the company's zone", 'corp.example'),
  ['updateZone of a site', ({ round }) => ({ at: SITE_ZONE, body: { ttl: 400 + round } })],
  [
    'updateZone of the company',
    ({ round }) => ({ at: 'corp.example', body: { ttl: 400 + round } }),
  ],
]

/** Waits until the import's job has ended, because the next step would be refused before. */
const onceEnded =
  (idOf: (made: Context['made']) => string, at?: string) =>
  async ({ made, api }: Context): Promise<Variation> => {
    const hasEnded = async () =>
      (await api('GET', `/api/v1/imports/${idOf(made)}`)).ended_at !== null
    await until('the import has ended', hasEnded)
    return { at: at ?? idOf(made) }
  }
const importId = (made: Context['made']): string => made.createImport.id
const runId = (made: Context['made']): string => made.runSource.import.id
const imports: Scenario = [
  createSubnet,
  ['createImport', { body: 'IP address,Hostname\n10.0.40.50,printer-1\n' }],
  'applyImport',
  ['freeImportKeptAddresses', onceEnded(importId)],
  'undoImport',
  ['deleteImport', onceEnded(importId)],
  ['runSource', { at: 'builds', body: 'IP address,Hostname\n10.0.40.60,build-1\n' }],
  ['applyImport of a source', ({ made }) => ({ at: runId(made) })],
  ['forgetSource', onceEnded(runId, 'builds')],
  ['deleteImport', onceEnded(runId)],
  deleteSubnet,
]

const webhooks: Scenario = [
  ['createChangeWebhook', ({ receiver }) => ({ fields: { url: receiver } })],
  'updateChangeWebhook',
  'testChangeWebhook',
  'deleteChangeWebhook',
]

const pools: Scenario = [
  ['createIpPool', { fields: { cidr: SUBNET } }],
  'updateIpPool',
  'allocateBlock',
  ['releaseBlock', { body: { allocated_cidr: '10.0.40.0/30' } }],
  'deleteIpPool',
  // NetBox's API creates a pool with the example's name.
  ['createNumberPool', { fields: { name: 'offices' } }],
  'updateNumberPool',
  'allocateNumber',
  'updateNumber',
  'releaseNumber',
  'deleteNumberPool',
  ['updateNumberPool of a site', edit('site000')],
  [
    'updateNumber of a VLAN in use',
    ({ round }) => ({ at: 'site000', fields: { name: `clients-${round}` } }),
  ],
  'createRtrdPool',
  'updateRtrdPool',
  'allocateValue',
  'releaseValue',
  'deleteRtrdPool',
]

const access: Scenario = [
  ['createTeam', { fields: { users: ['regional'] } }],
  ['createGrant', { fields: { scope: { cidr: '10.0.0.0/18' } } }],
  'updateTeam',
  'deleteGrant',
  'deleteTeam',
  ['createToken', { fields: { scopes: [{ cidr: '10.0.6.0/24' }] } }],
  'revokeToken',
  ['createServiceAccount', ({ round }) => ({ body: { name: `pipeline-${round}` } })],
  'beginLogin',
  [
    'confirmLogin',
    ({ made }) => {
      const { link, code } = made.beginLogin
      return { fields: { request: new URL(link).searchParams.get('request'), code } }
    },
  ],
]

const cluster: Scenario = [
  'switchEffects',
  'confirmData',
  'settleClock',
  [
    'noteCheckedBackup',
    async ({ api, revision }) => {
      const { cluster_uuid } = await api('GET', '/api/v1/cluster/status')
      return {
        fields: { cluster_uuid, index: Number(revision), taken_at: new Date().toISOString() },
      }
    },
  ],
]

export const MAIN_SCENARIOS: readonly Scenario[] = [
  networks,
  sites,
  copies,
  addresses,
  dhcp,
  sightings,
  vrfs,
  zones,
  imports,
  webhooks,
  pools,
  access,
  cluster,
]
