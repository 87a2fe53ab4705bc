// Tests that everything stored is either exported, or stands in the manual's list of what is not. A new table or field
// fails here until it is in one of the two.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type EntryKind, fieldsByEntryKind, hostDetailNames } from '../../src/export/index.js'
import * as ledger from '../../src/ledger/index.js'
import type { OpenStoreOptions } from '../../src/store/index.js'
import { IN_MEMORY, openState } from '../../src/store/open-state.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

/** An exported field, a line of the manual's list, or `parts` → the stored names that it stands for. */
type Fates = { readonly [fate: string]: string }

/** `parts` are listed field by field, below. */
const tables: Fates = {
  parts:
    'vrfs networks outside_networks claims ranges reservations number_pools number_claims holders other_macs host_servers tags custom_fields zones dns_records',
  history:
    'changes change_blocks network_changes past_allocations past_numbers past_reservations site_changes tag_renames action_revisions',
  scans: 'sightings scans',
  sources: 'sources',
  access: 'users api_tokens signing_keys revocations login_failures teams grants zone_keys',
  'personal things':
    'preferences saved_filters notifications notification_rules crossings comments shares',
  settings: 'settings webhooks pending_deliveries delivery_attempts countries',
  cluster:
    'state sessions outcomes idempotency key_blocks deletions ends alerts jobs imports import_parts',
}

/** For every record. A field that is exported under its own name needs no line. */
const common: Fates = {
  ids: 'id revision block_id uid strategy_revision',
  origins:
    'created_ms updated_ms allocated_ms creator_id created_by created_by_name allocated_by named_by holder_origin scope_site',
  parts: 'details',
  vrf: 'vrf_id',
  custom_fields: 'kept_mask',
  network: 'network_id',
  expires_at: 'expires_ms',
  sources: 'source_id missing_since_ms is_cloud',
}
const span = { address: 'family first', last_address: 'last' }

const records: readonly (readonly [keyof typeof ledger, EntryKind, Fates])[] = [
  ['Vrf', 'vrf', { vrf: 'name' }],
  ['Details', 'vrf', {}],
  [
    'Network',
    'network',
    { network: 'family first prefix_length', parts: 'pool subnet region dhcp' },
  ],
  ['OutsideNetwork', 'address', span],
  ['SubnetFacet', 'network', { vlan: 'vlan_id', vlan_pool: 'vlan_claim_id' }],
  ['PoolFacet', 'pool', { pool: 'name' }],
  ['RegionFacet', 'region', {}],
  [
    'AllocationDetails',
    'address',
    {
      history: 'former_macs release_reason moved_from moved_to',
      'DHCP clients': 'promises promises_at_ms is_named confirmed_at is_pxe',
      host_details: 'host',
      ttl_capped: 'ttl_zone_id',
      imports: 'name_from',
      dhcp_host_settings: 'dhcp_settings',
    },
  ],
  ['HostFacts', 'address', { host_details: Object.keys(hostDetailNames).join(' ') }],
  ['Range', 'named-range', span],
  [
    'Reservation',
    'reservation',
    {
      ...span,
      last_address: 'prefix_length',
      description: 'reason',
      owner: 'holder holder_id',
      history: 'status ended_ms allocation_id cancel_reason made_network_id is_hidden',
      scans: 'discovered',
      imports: 'is_kept mentioned_as is_former_gateway',
    },
  ],
  ['ReservationDetails', 'reservation', { host_owner: 'owner', host_description: 'description' }],
  ['NumberPool', 'pool', { pool: 'name', number: 'range_start', last_number: 'range_end' }],
  ['NumberClaim', 'number', { pool: 'pool_id', number: 'value', history: 'status released_ms' }],
  ['Zone', 'zone', { zone: 'name', 'zone transfers': 'tsig changed floor serial_offset' }],
  ['DnsRecord', 'record', { zone: 'zone_id', name: 'name_key' }],
  ['Tag', 'tag', {}],
  [
    'CustomField',
    'field',
    {
      applies_to: 'entity_type',
      name: 'field_name',
      type: 'field_type',
      required: 'is_required',
      options: 'field_options',
    },
  ],
]
const claims: Fates = {
  ...span,
  block: 'kind prefix_length',
  hostname: 'name_key',
  expires_at: 'held_until_ms',
  history: 'status released_ms former_macs',
}

const page = readFileSync(join(projectRoot(), 'docs/use/export.md'), 'utf8')
const [, table = ''] = /^\| not exported .*\n.*\n((?:\|.*\n)+)/m.exec(page) ?? []
const notExported = table.match(/(?<=^\| )[^|]+(?= \|)/gm) ?? []

/** The stored names that are neither a field of these kinds of entry nor in the manual's list. */
function lost(names: readonly string[], kinds: readonly EntryKind[], fates: Fates): string[] {
  const known = ['parts', ...notExported, ...kinds.flatMap(kind => fieldsByEntryKind[kind])]
  const lines = [...Object.entries(fates), ...Object.entries(common)]
  const fateOf = (name: string) =>
    lines.find(([, all]) => all.split(' ').includes(name))?.[0] ?? name
  return names
    .map(name => name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`))
    .filter(name => !known.includes(fateOf(name)))
}

t.test('every table and field is exported or listed', async t => {
  const db = await openState({ directory: IN_MEMORY, cachePagesBytes: 1 << 20 } as OpenStoreOptions)
  t.teardown(() => db.close())
  const namesIn = (from: string) => db.prepare<[], string>(`SELECT name FROM ${from}`).pluck().all()
  t.same(lost(namesIn("sqlite_schema WHERE type = 'table'"), [], tables), [], 'tables')
  t.same(lost(namesIn("pragma_table_info('claims')"), ['address', 'hold'], claims), [], 'claims')
  for (const [name, kind, fates] of records) {
    const { fields } = Reflect.get(ledger, name) as typeof ledger.Vrf
    t.same(
      lost(
        fields.map(([field]) => field),
        [kind],
        fates,
      ),
      [],
      name,
    )
  }
  t.same(
    lost(['rackUnit', 'createdMs'], ['address'], {}),
    ['rack_unit'],
    'a new field would be found',
  )
})

t.test('every setting of a scope comes back from dhcp_settings', async t => {
  const settings: Required<Omit<ledger.DhcpScope, 'rangeIds'>> = {
    leaseSeconds: 600,
    dnsServers: ['10.0.0.53', '10.0.0.54'],
    domain: 'lab.example',
    ntpServers: ['10.0.0.123'],
    search: ['a.example', 'b.example'],
    routes: [{ cidr: '10.8.0.0/16', via: '10.0.0.2' }],
    options: [{ code: 43, hex: '01ff' }],
    ignoreClientId: true,
    boot: {
      server: '10.0.0.9',
      ipxe: 'a',
      bios: 'b',
      uefi: 'c',
      arm64: 'd',
      file: 'any.img',
      http: 'http://boot.example/x.efi',
    },
    pingCheck: false,
    enabled: false,
    router: 'none',
    sendHostname: true,
    alwaysSend: [26, 252],
    rules: [
      {
        name: 'phones',
        match: { vendor_class: ['Büro  phone*'], known: false },
        settings: { lease_time: 7200 },
        ranges: [7],
        deny: false,
      },
    ],
    sharesWireWith: ['10.0.1.0/24', '10.9.0.1/32'],
  }
  // The ranges are marked in their own entries.
  const scope = { rangeIds: [], ...settings }
  t.same(
    Object.keys(scope),
    ledger.DhcpScope.fields.map(([name]) => name),
  )
  const fields = ledger.fieldsOfScope(scope, { range: () => ({ first: 20n, last: 29n }) })
  const { rules, ...others } = settings
  t.strictSame(ledger.scopeOfFields(fields), others)
  t.strictSame(ledger.rulesOfFields(fields), {
    rules: [{ ...rules[0], ranges: ['0.0.0.20-0.0.0.29'] }],
  })
})
