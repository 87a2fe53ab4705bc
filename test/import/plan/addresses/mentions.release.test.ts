// Mentioned ranges, mentions in other networks, and columns that only describe their networks.
import type { Test } from 'tap'
import { t } from '../../../support/tap.js'
import { Importer, type Preview } from '../../importer.js'

async function start(t: Test, version?: number): Promise<Importer> {
  const importer = await Importer.start(t, version)
  t.teardown(() => importer.harness.gateway.store.close())
  return importer
}

function originsOf({ parts }: Preview): string[] {
  return Array.from({ length: parts.count }, (_, part) => parts.stepsOf(part))
    .flat()
    .flatMap(({ command }) =>
      command.type === 'address.keep' ? `${command.ip} ${command.mentionedAs}` : [],
    )
}

t.test("another network of the row's VRF gets single addresses and ranges", async t => {
  const importer = await start(t)
  importer.import('Subnet,VRF\n10.9.0.0/24,red\n10.9.0.0/24,default')
  const { kept } = importer.import(
    'Subnet,VRF,Notes\n10.1.0.0/24,red,10.9.0.2 and 10.9.0.10-11 and 10.8.0.10-20',
  )
  t.same(
    kept.map(({ vrf, ip }) => `${vrf} ${ip}`),
    ['red 10.9.0.2', 'red 10.9.0.10', 'red 10.9.0.11'],
  )
  const exported = 'entry,network,description\nnetwork,10.2.0.0/24,see 10.9.0.3'
  t.same(importer.preview(exported).kept, [], 'an export leaves other networks alone')
})

t.test(
  'a long range is only named if it contains subnets, and a whole network is ignored',
  async t => {
    const importer = await start(t)
    const { kept, notes, rows } = importer.preview(
      'Subnet,Notes\n10.2.0.0/16,10.2.0.1-10.2.9.1\n10.2.3.0/24,\n10.3.0.0/24,10.3.0.1-254',
    )
    t.same([kept, rows.filter(({ type }) => type === 'range')], [[], []])
    t.match(notes.join(), 'does not protect: 10.2.0.1-10.2.9.1. ')
  },
)

t.test('ranges become named ranges once a network has many import reservations', async t => {
  const importer = await start(t)
  const file = 'Subnet,Notes\n10.2.0.0/16,10.2.4.0-10.2.7.255; 10.2.8.0-10.2.11.255; 10.2.20.1-9'
  const { kept, rows } = importer.import(file)
  t.equal(kept.length, 2048)
  t.match(rows.at(-1), { type: 'range', value: '10.2.20.1-10.2.20.9', result: 'add' })
  t.equal(importer.preview(file).parts.stepCount, 0)
})

t.test('steps record the origin, and a single mention wins', async t => {
  const file = 'Subnet,Notes\n10.1.0.0/24,tills 10.1.0.2-.4 with router 10.1.0.3'
  t.same(originsOf((await start(t)).import(file)), [
    '10.1.0.2 range',
    '10.1.0.3 address',
    '10.1.0.4 range',
  ])
})

t.test('columns that hold the same end of every network are named', async t => {
  const { kept, notes } = (await start(t)).preview(
    [
      'Subnet,Primer Host,Core A,Last IP',
      '10.1.0.0/24,10.1.0.1,10.1.0.2,10.1.0.254',
      '10.2.0.0/25,10.2.0.1,10.2.0.2,10.2.0.126',
    ].join('\n'),
  )
  t.equal(kept.length, 6)
  t.match(notes.join(), 'usable address of each network: Primer Host, Last IP. ')
})

t.test('of two VLAN columns, the one with numbers is the VLAN', async t => {
  const importer = await start(t)
  importer.import('VLAN,VLAN ID,Subnet\nOffice,10,10.1.0.0/24')
  const plain = await start(t)
  plain.import('VLAN Name,VLAN ID,Subnet\nOffice,10,10.1.0.0/24')
  const entries = await importer.entries()
  t.match(JSON.stringify(entries), 'Office')
  t.same(entries, await plain.entries())
})
