// A host that leaves an address is warned of the DHCP settings that name it, in any network that the caller may see.

import type { Command, Outcome } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { serve, setHost, withMac } from '../dhcp-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { move, vrf } from '../reshaping.js'
import { allocate, moveHost, network, release, World } from '../world.js'
import { record, zone } from '../zone-commands.js'

const IP = '10.0.0.2'
const PLAN = [network('10.0.0.0/24'), network('10.0.1.0/24'), vrf('lab'), withMac(1, IP)]
const STAYS = `setting-stays-behind ${IP} dns-server`
const settings = { dnsServers: [IP] }
const scope = serve(2, settings)
const ownSettings = (id: number) => setHost(id, { dhcpSettings: JSON.stringify(settings) })
const client = [withMac(2, '10.0.1.9', { networkId: 2 }), ownSettings(2)]
const vip = [zone('corp.example', { networks: ['10.0.0.0/24'] }), record('vip', 'A', IP)]
const LEFT = `record-left-behind vip.corp.example ${IP}`
const renumber = moveHost(1, { ip: '10.0.0.53' })
const rule = { name: 'phones', match: {}, settings: { dns_servers: [IP] }, ranges: [], deny: false }

function said(outcome: Outcome): string {
  if (!outcome.ok) return outcome.refusal.code
  return (outcome.warnings ?? [])
    .filter(({ code }) => code === 'setting-stays-behind' || code === 'record-left-behind')
    .map(warning => Object.values(warning).join(' '))
    .join('; ')
}

const cases: Record<string, [commands: Command[], now: string, inVersion18?: string]> = {
  'a release': [[scope, release(1)], `${STAYS} 10.0.1.0/24`],
  "a rule's setting": [[serve(2, { rules: [rule] }), release(1)], `${STAYS} 10.0.1.0/24 phones`],
  'a move': [[scope, renumber], `${STAYS} 10.0.1.0/24`],
  'a move within the scope': [[serve(1, settings), renumber], `${STAYS} 10.0.0.0/24`, STAYS],
  "another host's setting": [[...client, release(1)], `${STAYS} 10.0.1.9`],
  'a setting that ends with its host': [[ownSettings(1), release(1)], ''],
  'a setting that moves with its host': [[ownSettings(1), renumber], `${STAYS} 10.0.0.53`],
  'one record and one setting': [
    [...vip, record('www', 'A', IP), scope, ownSettings(1), renumber],
    `${LEFT}; ${STAYS} 10.0.1.0/24`,
    LEFT,
  ],
  'the same address in another VRF': [
    [scope, network('10.0.0.0/24', { vrf: 'lab' }), allocate(3, { ip: IP }), release(2)],
    '',
  ],
  'a network that leaves the VRF': [
    [...vip, scope, move(1, 'lab')],
    `${LEFT}; ${STAYS} 10.0.1.0/24`,
  ],
  'references that leave with it': [
    [...vip, ownSettings(1), { ...move(1, 'lab'), carry: ['zones'] }],
    '',
  ],
}

t.test('the last command names what still refers to the address', async t => {
  for (const [name, [commands, now, inVersion18 = '']] of Object.entries(cases))
    for (const version of [18, 19]) {
      const world = new World(true, version)
      for (const command of [...PLAN, ...commands.slice(0, -1)]) world.result(command)
      const outcome = world.run(commands.at(-1) as Command)
      t.equal(said(outcome), version === 19 ? now : inVersion18, `${name}, version ${version}`)
    }
})

t.test('a member is told only of settings that she may see', async t => {
  for (const maySee of [false, true]) {
    const world = worldOfMembers()
    for (const command of [...PLAN, scope, ...client, grant(MIA, 'allocate', '10.0.0.0/24')])
      world.result(command)
    if (maySee) world.result(grant(MIA, 'view', '10.0.1.0/24'))
    t.equal(said(new Caller(world, MIA).run(renumber)), maySee ? `${STAYS} 10.0.1.0/24` : '')
  }
})
