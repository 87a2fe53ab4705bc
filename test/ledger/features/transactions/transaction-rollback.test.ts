// A refused transaction leaves no trace, whatever its steps changed before: the ledger then equals one that never saw
// it, and one loaded from the rows.

import {
  type Command,
  commandTable,
  commandVersionOf,
  type Ledger,
  type TransactionStep,
} from '../../../../src/ledger/index.js'
import { cases, isDeep } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { allocate, block, network, number, numberPool, pool, release, World } from '../../world.js'

type Step = Command<TransactionStep['type']>

const IDS = Array.from({ length: 40 }, (_, index) => index + 1)
const NAMES = ['a', 'b', 'c', 'd']
const any = { ifRevision: null } as const
const refusedStep: Step = { type: 'vrf.delete', id: 1, ...any }

/** Draws steps from a world so small that they collide. */
function stepDrawer(seed: number): () => Step {
  let state = seed
  const below = (limit: number) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0
    return Math.floor((state / 2 ** 32) * limit)
  }
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item
  const name = () => pick(NAMES)
  const vrf = () => pick(['default', 'default', name()])
  const target = () => ({ id: 1 + below(6), ...any })
  const cidr = () => `10.0.0.${below(8) * 8}/${26 + below(4)}`
  const details = () => ({ tags: [name()], customFields: { rd: name() } })
  const field = { entityType: 'ip', fieldType: 'text', isRequired: false } as const
  const subnet = () => {
    const gateway = pick([null, `10.0.0.${below(8) * 8 + 1}`])
    return { gateway, vlanId: null, location: null, customFields: {} }
  }
  const text = { description: null }
  const strategies = ['first', 'best', 'least_recently_released'] as const
  const draws: readonly (() => Command)[] = [
    () => ({ type: 'vrf.create', name: name(), ...text, details: details() }),
    () => ({ type: 'vrf.update', ...target(), set: { name: name(), ...details() } }),
    () => ({ type: 'vrf.delete', ...target() }),
    () => network(cidr(), { vrf: vrf(), tags: [name()], holdHours: below(2) }),
    () => ({
      type: 'subnet.create',
      vrf: vrf(),
      cidr: cidr(),
      ...text,
      tags: [],
      subnet: subnet(),
    }),
    () => ({ type: 'network.resize', ...target(), cidr: cidr() }),
    () => ({ type: 'network.move', ...target(), vrf: vrf() }),
    () => ({ type: 'network.delete', ...target() }),
    () => allocate(target().id, { count: 1 }, { tags: [name()] }),
    () => release(target().id),
    () => pool(name(), cidr(), { strategy: pick(strategies) }),
    () => block(name(), 29 + below(2)),
    () => ({ type: 'tag.create', name: name(), color: null, ...text }),
    () => ({ type: 'tag.update', ...target(), set: { name: name() } }),
    () => ({ type: 'tag.delete', ...target() }),
    () => ({ type: 'custom-field.create', fieldName: name(), ...field, fieldOptions: null }),
    () => ({ type: 'custom-field.update', ...target(), set: { fieldName: name() } }),
    () => ({ type: 'custom-field.delete', ...target() }),
    () => numberPool(`n${name()}`),
    () => ({ type: 'number-pool.update', name: `n${name()}`, ...any, set: details() }),
    () => ({ type: 'number-pool.delete', name: `n${name()}`, ...any }),
    () => number(`n${name()}`),
    () => ({ type: 'number.update', pool: `n${name()}`, value: '65000:0', ...any, set: details() }),
  ]
  return () => pick(draws)() as Step
}

/** All that the ledger keeps in memory and a step can change. */
function memoryOf(ledger: Ledger): string {
  const catalogue = ledger.catalogue()
  const memory = [
    ledger.vrfs(),
    ledger.vrfs().map(({ id }) => [...ledger.networksInTreeOrder(id)]),
    [catalogue.tags(), catalogue.customFields()],
    NAMES.map(name => [ledger.vrfNamed(name), catalogue.tagNamed(name), ledger.pool(name)]),
    NAMES.map(name => ledger.tagUses().count(name)),
    ledger.numberPools().map(each => [each, ledger.freeNumbers(each.id, 10)]),
    ledger.hasPendingDeletions(),
    IDS.map(id => [ledger.statistics(id), ledger.freeRanges(id, 0n, 64), ledger.nesting(id)]),
    IDS.map(id => ledger.poolFigures(id) && ledger.nextBlock(id, 30)),
  ]
  return JSON.stringify(memory, (_, value) => (typeof value === 'bigint' ? String(value) : value))
}

const transaction = (steps: readonly TransactionStep[]) => ({ type: 'transaction', steps }) as const

t.test('after a refused transaction, the ledger is as before and as if loaded anew', async t => {
  const rolledBack = new Set<string>()
  const faults: string[] = []
  for (let seed = 1; seed <= cases(40); seed++) {
    const [world, draw] = [new World(), stepDrawer(seed)]
    for (let round = 0; round < 12; round++) {
      const before = memoryOf(world.ledger)
      // Each refused step is left out of the next try, until only the last one is refused.
      const steps = Array.from({ length: 16 }, draw)
      for (;;) {
        const refusal = world.refusal(transaction([...steps, refusedStep]))
        if (refusal.code !== 'step-refused') throw new Error(refusal.code)
        if (steps.splice(refusal.step, 1).length === 0) break
      }
      for (const { type } of steps) rolledBack.add(type)
      const isSame = [world.ledger, world.reopened()].every(ledger => memoryOf(ledger) === before)
      if (!isSame) faults.push(`seed ${seed}, round ${round}`)
      if (steps.length > 0) world.result(transaction(steps))
    }
  }
  t.strictSame(faults, [])
  if (!isDeep) return
  const newest = Object.entries(commandTable).filter(([, { stepSince }]) => stepSince === 9)
  t.strictSame(
    newest.filter(([type]) => !rolledBack.has(type)),
    [],
    'every step of version 9 was rolled back',
  )
})

t.test('full pools deleted together leave their numbers to the sweep, or roll back', async t => {
  const world = new World()
  const names = ['a', 'b', 'c', 'd', 'e', 'f']
  for (const name of names) {
    world.result(numberPool(name, { administrator: String(name.charCodeAt(0)), rangeEnd: 999 }))
    world.result(transaction(Array.from({ length: 800 }, () => number(name))))
  }
  const steps = names.map(name => ({ type: 'number-pool.delete', name, ...any }) as const)
  const before = memoryOf(world.ledger)
  t.match(world.refusal(transaction([...steps, refusedStep])), { step: names.length })
  t.equal(memoryOf(world.ledger), before)
  world.result(transaction(steps))
  t.strictSame(world.ledger.numberPools(), [])
  for (let batch = 0; batch < 5; batch++) world.result({ type: 'sweep', rowsMax: 1000 })
  t.notOk(world.ledger.hasPendingDeletions())
})

t.test('the new steps need command version 9, and the old ones do not', async t => {
  t.equal(commandVersionOf(refusedStep), 1)
  t.equal(commandVersionOf(transaction([refusedStep])), 9)
  t.equal(commandVersionOf(transaction([allocate(1), release(1)])), 3)
})

t.test('from version 9 no VRF gets the rd of another; older duplicates can be edited', async t => {
  const world = new World(true, 8)
  const details = (rd: string | number) => ({ customFields: { rd } })
  const create = (name: string, rd: string | number) =>
    ({ type: 'vrf.create', name, description: null, details: details(rd) }) as const
  const update = (id: number, set: object) => ({ type: 'vrf.update', id, ...any, set }) as const
  for (const name of ['a', 'b']) world.result(create(name, '7'))
  world.apply(world.request(create('c', '8'), { version: 9 }))
  const taken = { code: 'rd-exists', rd: '7', id: 2 }
  t.strictSame(world.refusal(create('d', '7')), taken)
  t.strictSame(world.refusal(create('d', 7)), taken)
  t.strictSame(world.refusal(update(4, details('7'))), taken)
  t.ok(world.run(update(3, { name: 'z', ...details('7') })).ok)
  t.ok(world.run(update(3, details('9'))).ok)
  t.strictSame(world.refusal(update(3, details('7'))), taken)
})
