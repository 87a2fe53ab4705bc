// Random commands that leave the choice of the network to the ledger, and that label networks for them.
import * as fc from 'fast-check'
import { ANY_NETWORK, type Command, type NetworkChoice } from '../../src/ledger/index.js'
import { dualStack } from './dual-stack-commands.js'
import { allocate, childNetwork } from './world.js'

const conditions = fc.constantFrom(
  ...([
    { site: 'a' },
    { role: 'web' },
    { family: 4 },
    { family: 6 },
    { status: 'active' },
    {},
    {},
  ] as const),
  ...[{ tags: ['role=*', 'site', 'red'] }, { parentCidr: '10.0.0.0/27' }],
)
const choices: fc.Arbitrary<NetworkChoice> = fc.oneof(
  fc
    .array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 3 })
    .map(ids => ({ ids, filter: null })),
  fc
    .tuple(conditions, conditions)
    .map(([one, other]) => ({ ids: [], filter: { ...ANY_NETWORK, ...one, ...other } })),
)
const places = fc.constantFrom(
  { count: 1 },
  { count: 1 },
  { count: 5 },
  { prefixLength: 30 },
  { prefixLength: 127 },
)
const allocations = fc
  .tuple(choices, places, fc.constantFrom({}, {}, { holder: 'a' }))
  .map(([among, place, held]) => ({ ...allocate(0, place), among, ...held }))
const dualStackHosts = fc
  .tuple(conditions, fc.constantFrom({}, { holder: 'a' }))
  .map(([filter, held]) => dualStack(filter, held))
const innerNetworks = fc
  .tuple(choices, fc.constantFrom(28, 30, 126))
  .map(([among, length]) => ({ ...childNetwork(0, length), among }) as Command)
const statuses = fc.constantFrom(
  [],
  [],
  ['status=container'],
  ['status=deprecated'],
  ['status=reserved'],
)
const labellings = fc.tuple(fc.nat(20), fc.subarray(['site=A', 'role=web', 'red']), statuses).map(
  ([id, tags, status]) =>
    ({
      type: 'network.update',
      id,
      ifRevision: null,
      set: { tags: [...tags, ...status] },
    }) as const,
)

export const choiceCommands: fc.Arbitrary<Command> = fc.oneof(
  { weight: 6, arbitrary: allocations },
  { weight: 2, arbitrary: dualStackHosts },
  { weight: 2, arbitrary: innerNetworks },
  { weight: 3, arbitrary: labellings },
  {
    weight: 1,
    arbitrary: fc
      .tuple(labellings, allocations, allocations)
      .map((steps): Command => ({ type: 'transaction', steps })),
  },
)
