// Part of the script for the golden log: imports that edit, and bring holds, regions and fields (command version 17).
import { IMPORT_EDIT_VERSION, type ImportCommand, stepText } from '../../../src/ledger/index.js'
import { host } from '../../ledger/import-samples.js'
import { subnet } from '../../ledger/office.js'
import type { GoldenScript } from '../golden-script.js'
import { create, finish, undo } from './short-imports.js'

const expiresMs = 4_000_000_000_000
const vrf = 'default'
const field = {
  entityType: 'ip',
  fieldType: 'select',
  isRequired: false,
  fieldOptions: ['a', 'b'],
} as const

const additions: readonly ImportCommand[] = [
  { ...subnet('10.91.0.0/24'), region: { name: 'closed', owner: null, status: 'Reserved' } },
  host('10.91.0.1', { inReservedRegion: true }),
  // Refused, as the region is reserved.
  host('10.91.0.2'),
  host('10.90.0.30', { isHold: true, expiresMs }),
  // Refused: the first is reserved, and the second has no end.
  host('10.90.0.9', { isHold: true, expiresMs }),
  host('10.90.0.31', { isHold: true }),
  {
    type: 'block.place',
    vrf,
    network: '10.90.0.0/24',
    cidr: '10.90.0.64/28',
    isHold: true,
    expiresMs,
  },
  {
    ...subnet('10.92.0.0/24'),
    subnet: { gateway: '10.92.0.5', vlanId: null, location: null, customFields: {} },
  },
  host('', { place: { first: '10.92.0.2', last: '10.92.0.9' }, overGateway: true }),
  { type: 'custom-field.create', fieldName: 'aisle', ...field },
]

/** The second import stays applied, so that the state's hash covers its undo records. */
export function importEdits(script: GoldenScript): void {
  const steps = [...additions, ...edits(script)].map((command, row) =>
    stepText({ row, command }, IMPORT_EDIT_VERSION),
  )
  for (const uid of ['edits-undone', 'edits-kept']) {
    create(script, uid, steps)
    script.run({ type: 'import.apply', uid })
    finish(script, uid, 'applied')
    script.restart()
    if (uid === 'edits-undone') undo(script, uid)
  }
}

/** Makes one thing of each kind. @returns the steps that edit them */
function edits(script: GoldenScript): ImportCommand[] {
  const made = (command: Parameters<GoldenScript['run']>[0]) => ({
    id: script.runAndGetId(command),
    ifRevision: null,
  })
  const [named, cidr] = [{ name: 'depot', description: 'old' }, '10.90.0.0/24']
  const network = made({
    type: 'region.create',
    place: { cidr },
    region: { ...named, owner: null, tags: [] },
  })
  script.run({ type: 'pool.create', ...named, cidr, strategy: 'first' })
  const vlans = {
    kind: 'vlan',
    format: null,
    administrator: 'depot',
    rangeStart: 1,
    rangeEnd: 9,
  } as const
  script.run({ type: 'number-pool.create', ...named, ...vlans })
  script.run({ type: 'number.allocate', pool: 'depot', value: '5', description: null, owner: null })
  const address = (ip: string) =>
    made({
      ...{ type: 'allocation.create', networkId: network.id, place: { ip }, ttlMs: null },
      ...{ hostname: null, description: null, tags: [], facts: { mac: '02:00:00:00:90:01' } },
    })
  const reservation = made({
    type: 'reservation.create',
    uid: 'depot',
    vrf,
    ip: '10.90.0.9',
    reason: 'old',
    expiresMs: null,
  })
  const set = { description: null, title: 'Depot', tags: ['new'], customFields: { floor: 2 } }
  const pool = { name: 'depot', ifRevision: null }
  return [
    { type: 'vrf.update', ...made({ type: 'vrf.create', ...named }), set },
    { type: 'tag.update', ...made({ type: 'tag.create', ...named, color: null }), set },
    {
      type: 'custom-field.update',
      ...made({ type: 'custom-field.create', fieldName: 'shelf', ...field }),
      set: { fieldType: 'text' },
    },
    { type: 'number-pool.update', ...pool, set },
    { type: 'number.update', pool: 'depot', value: '5', ifRevision: null, set },
    // These three share one revision.
    { type: 'pool.update', ...pool, set: { strategy: 'last' } },
    { type: 'region.update', ...network, set: { owner: 'Zoë' } },
    { type: 'subnet.update', ...network, set: { holdHours: 9 } },
    { type: 'reservation.update', ...reservation, set: { reason: null, expiresMs, tags: ['new'] } },
    {
      ...{ type: 'allocation.update', ...address('10.90.0.1'), expiresMs, correctsMac: true },
      natInside: { vrf, ip: '10.91.0.1' },
      set: { mac: '02:00:00:00:90:02', host: { osType: 'Linux' } },
    },
    // Refused, as that time has passed.
    { type: 'allocation.update', ...address('10.90.0.2'), expiresMs: 1, set: { owner: 'Zoë' } },
  ]
}
