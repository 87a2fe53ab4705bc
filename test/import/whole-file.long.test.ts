// Tests that the networks of an import are decided from all rows, whatever their order.

import * as fc from 'fast-check'
import { noChoices } from '../../src/import/choices.js'
import { english, type Sentence } from '../../src/import/clauses/clause.js'
import { makePlan, type PlanningState, type PlanOptions } from '../../src/import/index.js'
import { PackedRows, RowPacker } from '../../src/import/packed-rows.js'
import { readFile } from '../../src/import/read-file.js'
import { RowEmitter } from '../../src/import/row-emitter.js'
import { ImportState } from '../../src/service/imports/import-state.js'
import type { View } from '../../src/service/view.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const gateway = await StoreGateway.openFor(t)
const empty: PlanningState = new ImportState({ reads: gateway.store.reads } as View)

/** Plans a file, or what a reader emits, against an empty system. The networks and addresses are sorted. */
function plan(source: string | ((rows: RowEmitter) => void), options: Partial<PlanOptions> = {}) {
  const packer = new RowPacker()
  if (typeof source === 'string') readFile(Buffer.from(source), noChoices, packer.add)
  else source(new RowEmitter(noChoices, packer.add))
  const notes: Sentence[] = []
  const packed = new PackedRows(packer.finish())
  const rows = [
    ...makePlan(packed, empty, { vrf: 'default', existing: 'fill', ...options }, notes),
  ].flatMap(row => (row === null ? [] : { ...row, reason: english(row.reason) }))
  const networks = rows.flatMap(({ step, reason }) => {
    if (step?.command.type !== 'subnet.create') return []
    const { cidr, subnet } = step.command
    const vlan = subnet.vlanId && `vlan ${subnet.vlanId}`
    const isGuess = reason.includes('its size is a guess')
    return [[cidr, vlan, subnet.gateway, isGuess && 'guess'].filter(Boolean).join(' ')]
  })
  const addresses = rows
    .filter(({ type }) => type !== 'network')
    .map(({ value, result, step }) => {
      const isOutside = step !== null && 'outside' in step.command
      return `${value} ${result}${isOutside ? ' outside' : ''}`
    })
  return { networks: networks.sort(), addresses: addresses.sort(), notes: notes.map(english), rows }
}

t.test('a row without a mask gets the network and VLAN that later rows name', async t => {
  const { networks, notes } = plan(`IP Address,Hostname,Mask,VLAN
10.8.0.10,web1,,
10.8.0.11,web2,255.255.254.0,20
10.8.1.12,web3,255.255.254.0,20`)
  t.same({ networks, notes }, { networks: ['10.8.0.0/23 vlan 20'], notes: [] })
})

t.test('the row of a gateway gets the description that it promises', async t => {
  t.match(plan('Host,IP,Gateway\ncore switch,10.8.0.1/24,10.8.0.1').rows.at(-1), {
    reason: /so it goes into the description/,
    step: { command: { description: 'core switch', atGateway: true } },
  })
})

t.test('a guessed network is marked in its row and in a note', async t => {
  const file = 'IP Address,Hostname\n10.1.0.5,a\n10.2.0.5/25,b'
  t.same(plan(file).networks, ['10.1.0.0/24 guess', '10.2.0.0/25'])
  t.match(plan(file).notes, [/guessed.*: 10\.1\.0\.0\/24\. .*--outside/])
  const { networks, addresses, notes } = plan(file, { outside: true })
  t.same([networks, notes], [['10.2.0.0/25'], []])
  t.same(addresses, ['10.1.0.5 add outside', '10.2.0.5 add'])
})

t.test('a lone /32 or /128 invents no free space, and a /31 is a /31', async t => {
  const { networks, addresses } = plan(`IP Address,Hostname
10.1.0.1/32,a
2001:db8::1/128,b
10.2.0.1/32,c
10.2.0.2/24,d
10.3.0.0/31,e`)
  t.same(networks, ['10.2.0.0/24', '10.3.0.0/31'])
  t.same(addresses, [
    ...['10.1.0.1 add outside', '10.2.0.1 add', '10.2.0.2 add', '10.3.0.0 add'],
    '2001:db8::1 add outside',
  ])
})

t.test('names in no known network come with the advice that imports them', async t => {
  const names = (rows: RowEmitter) => rows.address(1, { ip: '10.44.0.11', knownOnly: true })
  t.same(plan(names).addresses, ['10.44.0.11 left-out'])
  t.match(plan(names).notes, [/no known network: 1\. .*--outside/])
  t.same(plan(names, { outside: true }).addresses, ['10.44.0.11 add outside'])
})

t.test('addresses that disagree give their network no VLAN, and a note', async t => {
  const { networks, notes } = plan('IP Address,Hostname,VLAN\n10.1.0.5/24,a,10\n10.1.0.6/24,b,20')
  t.same(networks, ['10.1.0.0/24'])
  t.match(notes, [/VLANs of the addresses in 10\.1\.0\.0\/24 are left out/])
})

t.test('rows of one network complete each other, and a contradiction is reported', async t => {
  const { networks, rows } = plan(rows => {
    rows.network(1, { cidr: '10.1.0.0/24' })
    rows.network(2, { cidr: '10.1.0.0/24', vlanId: 10, gateway: '10.1.0.1' })
    rows.network(3, { cidr: '10.1.0.0/24', vlanId: 20 })
  })
  t.same(networks, ['10.1.0.0/24 vlan 10 10.1.0.1'])
  t.match(rows, [{ result: 'add' }, { result: 'same' }, { result: 'left-out', reason: /vlanId/ }])
})

t.test('shuffled rows give the same networks, addresses and notes', async t => {
  const row = fc.record({
    kind: fc.constantFrom('host', 'host', 'host', 'gateway', 'name', 'range', 'network'),
    third: fc.integer({ min: 0, max: 5 }),
    fourth: fc.constantFrom(0, 1, 10, 70, 130, 200, 255),
    prefixLength: fc.constantFrom(null, null, 22, 23, 24, 26, 31, 32),
    vlanId: fc.constantFrom(null, null, 10, 20),
  })
  // Of two rows with one address the first counts, and the second is refused.
  const files = fc
    .uniqueArray(row, {
      minLength: 2,
      maxLength: 14,
      selector: one => `${one.third}.${one.fourth}`,
    })
    .chain(rows =>
      fc.tuple(fc.constant(rows), fc.shuffledSubarray(rows, { minLength: rows.length })),
    )
  for (const orders of await fc.sample(files, { numRuns: 200, seed: 38 })) {
    const [one, other] = orders.map(lines => {
      const { rows: _rows, ...outcome } = plan(rows => {
        for (const [at, { kind, third, fourth, prefixLength, vlanId }] of lines.entries()) {
          const ip = `10.0.${third}.${fourth}`
          const last = `10.0.${third}.${fourth + 5}`
          const [isGateway, knownOnly] = [kind === 'gateway', kind === 'name']
          if (kind === 'network') rows.network(at, { cidr: `10.0.${third}.0/25` })
          else if (kind === 'range' && fourth > 1 && fourth < 255)
            rows.range(at, { first: ip, last, prefixLength })
          else rows.address(at, { ip, prefixLength, vlanId, isGateway, knownOnly })
        }
      })
      return outcome
    })
    t.strictSame(other, one, JSON.stringify(orders))
  }
})
