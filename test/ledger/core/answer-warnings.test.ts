// What changes somebody's DNS answer warns, and names nothing that is hidden from the caller.

import type { Command, Outcome } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { lease, serve, withMac } from '../dhcp-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { mirrorToSqlite } from '../mirror-to-sqlite.js'
import { range } from '../range-commands.js'
import { allocate, GENESIS, network, release, restore, World } from '../world.js'
import { deleteRecord, editRecord, hostWith, record, rename, zone } from '../zone-commands.js'

const [A, B, V6] = ['10.0.0.2', '10.0.0.3', 'fd00::2']
const PLAN: Command[] = [
  { type: 'vrf.create', name: 'other', description: null },
  ...['10.0.0.0/24', 'fd00::/64'].map(cidr => network(cidr)),
  network('10.0.0.0/24', { vrf: 'other' }),
  zone('corp.example', { networks: ['10.0.0.0/8', 'fd00::/64'] }),
]
const host = (hostname: string, ip = A) => allocate(ip === V6 ? 2 : 1, { ip }, { hostname })
const [web, vip, cname] = [host('web'), record('vip', 'A', A), record('web', 'CNAME', 'x')]
const delegation = record('annex', 'NS', 'ns.annex.corp.example')
const pointer = [zone('10.0.0.0/24'), record('2', 'PTR', 'web.corp.example', '10.0.0.0/24')]
const leased = [range(1, A, A), serve(1, { rangeIds: [1] }), lease(1, A, { hostname: 'web' })]

function said(outcome: Outcome): string {
  if (!outcome.ok) return outcome.refusal.code
  const warnings = (outcome.warnings ?? []).map(warning => Object.values(warning).join(' '))
  return warnings.join('; ').replaceAll('.corp.example', '')
}

const cases: Record<string, [Command[], string]> = {
  "a record's address": [[host('early', B), vip, web], `record-points-here vip ${A}`],
  'in IPv6': [
    [record('vip', 'AAAA', 'FD00:0::2'), host('web', V6)],
    `record-points-here vip ${V6}`,
  ],
  'in a run': [[vip, allocate(1, { count: 3 })], `record-points-here vip ${A}`],
  'in another VRF': [[vip, allocate(3, { ip: A })], ''],
  "with the record's name": [[vip, host('vip')], ''],
  'of a deleted record': [[vip, deleteRecord(1), web], ''],
  'its release': [[vip, host('vip'), release(1)], `record-left-behind vip ${A}`],
  'its return': [[vip, web, release(1), restore(1)], ''],
  'a return under a new record': [
    [web, release(1), vip, restore(1)],
    `record-points-here vip ${A}`,
  ],
  "another's name": [[web, host('WEB.corp.example', B)], `name-shared web ${A}`],
  'by an edit': [[web, host('db', B), rename(2, 'web')], `name-shared web ${A}`],
  'by an edit that repeats it': [[web, host('web', B), rename(2, 'web')], ''],
  'by a restore': [[web, release(1), host('web', B), restore(1)], `name-shared web ${B}`],
  'in the other family': [[web, host('web', V6)], ''],
  'there with another MAC': [
    [withMac(1, A, { hostname: 'web' }), withMac(2, V6, { networkId: 2, hostname: 'web' })],
    `name-shared web ${A}`,
  ],
  "a client's name": [[...leased, host('web', B)], `name-taken-from-client web ${A}`],
  "a record's name": [[vip, host('vip', B)], `name-shared vip ${A}`],
  'a record beside a host': [[web, record('web', 'A', B)], `name-shared web ${A}`],
  'an MX beside a host': [[web, record('web', 'MX', '10 mail')], ''],
  'a CNAME over a host': [[web, cname], `name-hidden-by-cname web ${A}`],
  'a host under a CNAME': [[cname, web], `name-hidden-by-cname web ${A}`],
  'renamed under it': [[cname, host('db'), rename(1, 'web')], `name-hidden-by-cname web ${A}`],
}

/** With commands that version 16 lacks. */
const newerCases: typeof cases = {
  'a name under a delegation': [
    [delegation, host('pc.annex.corp.example')],
    `name-delegated pc.annex ${A}`,
  ],
  'a delegation over a host': [[host('annex'), delegation], `name-delegated annex ${A}`],
  'its glue': [[delegation, host('ns.annex.corp.example')], ''],
  'an address with a PTR record': [[...pointer, host('db')], `ptr-overruled web ${A}`],
  'with the name of that PTR': [[...pointer, web], ''],
  'a name that gives only a PTR': [[web, hostWith(1, B, 'web', { dns_only: 'ptr' })], ''],
  "a client's name, by an edit of a record": [
    [...leased, record('x', 'A', B), editRecord(1, { name: 'web' })],
    `name-taken-from-client web ${A}`,
  ],
  'but not by an SSHFP': [[...leased, record('web', 'SSHFP', '4 9 00')], ''],
}

t.test('the last command warns, from version 17 on', async t => {
  for (const version of [16, 17])
    for (const [name, [commands, expected]] of Object.entries({
      ...cases,
      ...(version === 17 && newerCases),
    })) {
      const world = new World(false)
      if (version === 17 && name.startsWith('by')) mirrorToSqlite(t, world)
      world.apply(world.request(GENESIS, { version }))
      const all = [...PLAN, ...commands].map(command => said(world.run(command)))
      t.equal(all.at(-1), version === 17 ? expected : '', `${name}, version ${version}`)
    }
})

t.test('a member is not told of a record in a zone that is hidden from her', async t => {
  const world = worldOfMembers()
  for (const command of [...PLAN, vip, grant(MIA, 'allocate', '10.0.0.0/24')]) world.result(command)
  const mia = new Caller(world, MIA)
  t.same(
    [web, release(1)].map(command => said(mia.run(command))),
    ['', ''],
  )
})
