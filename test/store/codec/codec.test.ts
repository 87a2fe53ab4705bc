// Encoding of requests (in the Raft log) and outcomes (in the database): values round-trip exactly, and malformed input
// throws a readable error. An encoded command or result is an array that starts with its type code.
import * as fc from 'fast-check'
import {
  type Allocation,
  COMMAND_VERSION,
  type Command,
  Details,
  type Network,
  type NumberClaim,
  type NumberPool,
  type Outcome,
  type PoolFacet,
  type Request,
  type Result,
  type TransactionStep,
} from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import {
  decodeOutcome,
  decodeOutcomes,
  encodeOutcome,
  encodeOutcomes,
  outcomeFields,
} from '../../../src/store/codec/outcome-codec.js'
import { pack, packWithFormat, unpack } from '../../../src/store/codec/packed.js'
import { decodeRequest, encodeRequest } from '../../../src/store/index.js'
import { runs } from '../../support/depth.js'
import { arbitraryOf } from '../../support/record-arbitrary.js'
import { t } from '../../support/tap.js'

const id = fc.nat()
const count = fc.maxSafeNat()
const text = fc.string({ unit: 'grapheme', maxLength: 20 })
const textOrNull = fc.option(text)
const texts = fc.array(text, { maxLength: 4 })
const numberOrNull = fc.option(count)
const allKeysOptional: { requiredKeys: [] } = { requiredKeys: [] }

const createAllocation: fc.Arbitrary<Extract<Command, { type: 'allocation.create' }>> = fc.record({
  type: fc.constant('allocation.create'),
  networkId: id,
  place: fc.oneof(
    fc.record({ count }),
    fc.record({ ip: text }),
    fc.record({ prefixLength: fc.integer() }),
    fc.constant({ first: '2001:db8::1', last: '2001:db8::9' }),
  ),
  hostname: textOrNull,
  description: textOrNull,
  tags: texts,
  ttlMs: numberOrNull,
})
const target = { id, ifRevision: numberOrNull }
const release = fc.record({ type: fc.constant('allocation.release' as const), ...target })
const releaseWithoutHold = fc.record({
  type: fc.constant('allocation.release' as const),
  ...target,
  hold: fc.constant(false as const),
})
const reservationSteps = fc.oneof(
  fc.record({
    type: fc.constant('reservation.add' as const),
    uid: text,
    networkId: id,
    ip: text,
    reason: textOrNull,
    expiresMs: numberOrNull,
  }),
  fc.record({ type: fc.constant('reservation.drop' as const), networkId: numberOrNull, ip: text }),
)
const restore = fc.oneof(
  fc.record({ type: fc.constant('allocation.restore' as const), ...target }),
  fc.record({
    type: fc.constant('allocation.restore' as const),
    ...target,
    ttlMs: fc.option(fc.nat()),
  }),
)
const member = fc.record({
  nodeId: count,
  raftAddress: text,
  apiAddress: text,
  dataUuid: fc.uuid(),
})

const strategy = fc.constantFrom<PoolFacet['strategy'][]>(
  'first',
  'best',
  'last',
  'least_recently_released',
  'sparse',
)
const numberKind = fc.constantFrom<NumberPool['kind'][]>('rt', 'rd', 'vlan', 'asn')
const format = fc.constantFrom<NumberPool['format'][]>(null, 0, 1, 2)
const createNetwork = {
  type: fc.constant('network.create' as const),
  vrf: text,
  description: textOrNull,
  tags: texts,
  holdHours: fc.double({ noNaN: true, noDefaultInfinity: true }).filter(x => !Object.is(x, -0)),
}
const createPool = {
  type: fc.constant('pool.create' as const),
  name: text,
  description: textOrNull,
  strategy,
}
const allocateBlock = {
  type: fc.constant('block.allocate' as const),
  prefixLength: fc.integer(),
  description: textOrNull,
  owner: textOrNull,
  ttlMs: numberOrNull,
}
const allocateNumber = {
  type: fc.constant('number.allocate' as const),
  value: textOrNull,
  description: textOrNull,
  owner: textOrNull,
}
const releaseBlock = fc.record({
  type: fc.constant('block.release' as const),
  pool: text,
  cidr: text,
  ifRevision: numberOrNull,
})
const createNumberPool = fc.record({
  type: fc.constant('number-pool.create' as const),
  name: text,
  description: textOrNull,
  kind: numberKind,
  format,
  administrator: textOrNull,
  rangeStart: fc.integer(),
  rangeEnd: count,
})
const releaseNumber = fc.record({
  type: fc.constant('number.release' as const),
  pool: text,
  value: text,
  ifRevision: numberOrNull,
})

/** In a transaction, a field may refer to the result of an earlier step. */
const stepReference = fc.record({ step: fc.nat(400) })
const textOrStep = fc.oneof(text, stepReference)
const idOrStep = fc.oneof(id, stepReference)
const step: fc.Arbitrary<TransactionStep> = fc.oneof(
  fc.record({
    ...createNetwork,
    place: fc.oneof(
      fc.record({ cidr: textOrStep }),
      fc.record({ parentId: idOrStep, prefixLength: fc.integer() }),
    ),
  }),
  fc.tuple(createAllocation, idOrStep).map(([rest, networkId]) => ({ ...rest, networkId })),
  fc.record({
    type: fc.constant('allocation.release' as const),
    id: idOrStep,
    ifRevision: numberOrNull,
  }),
  restore,
  fc.record({ type: fc.constant('allocation.renew' as const), ...target, ttlMs: numberOrNull }),
  fc.record({
    type: fc.constant('network.update' as const),
    ...target,
    set: fc.record({ description: textOrNull, tags: texts, holdHours: count }, allKeysOptional),
  }),
  reservationSteps,
  fc
    .tuple(reservationSteps, idOrStep)
    .map(([step, networkId]) => (step.type === 'reservation.add' ? { ...step, networkId } : step)),
  fc.record({ ...createPool, cidr: textOrStep }),
  fc.record({ ...allocateBlock, pool: textOrStep }),
  releaseBlock,
  createNumberPool,
  fc.record({ ...allocateNumber, pool: textOrStep }),
  releaseNumber,
)

const poolCommand: fc.Arbitrary<Command> = fc.oneof(
  fc.record({ ...createPool, cidr: text }),
  fc.record({
    type: fc.constant('pool.update' as const),
    name: text,
    ifRevision: numberOrNull,
    set: fc.record({ description: textOrNull, strategy }, allKeysOptional),
  }),
  fc.record({
    type: fc.constantFrom('pool.delete' as const, 'number-pool.delete' as const),
    name: text,
    ifRevision: numberOrNull,
  }),
  fc.record({ ...allocateBlock, pool: text }),
  releaseBlock,
  createNumberPool,
  fc.record({
    type: fc.constant('number-pool.update' as const),
    name: text,
    ifRevision: numberOrNull,
    set: fc.record({ description: textOrNull }, allKeysOptional),
  }),
  fc.record({ ...allocateNumber, pool: text }),
  releaseNumber,
  fc.record({ type: fc.constant('transaction' as const), steps: fc.array(step) }),
  fc.record({ type: fc.constant('sweep' as const), rowsMax: count }),
)

const command: fc.Arbitrary<Command> = fc.oneof(
  poolCommand,
  fc.record({
    type: fc.constant('genesis' as const),
    clusterId: id,
    clusterUuid: fc.uuid(),
    members: fc.array(member),
  }),
  fc.record({
    type: fc.constant('member.add' as const),
    nodeId: count,
    raftAddress: text,
    apiAddress: text,
    replaces: numberOrNull,
  }),
  fc.record({
    type: fc.constant('member.add' as const),
    nodeId: count,
    raftAddress: text,
    apiAddress: text,
    replaces: numberOrNull,
    inPlace: fc.constant(true as const),
  }),
  fc.record({
    type: fc.constant('member.add' as const),
    nodeId: count,
    raftAddress: text,
    apiAddress: text,
    replaces: numberOrNull,
    voting: fc.boolean(),
  }),
  fc.record({
    type: fc.constant('member.update' as const),
    nodeId: count,
    set: fc.record({ raftAddress: text, apiAddress: text, dataUuid: text }, allKeysOptional),
  }),
  fc.record({
    type: fc.constantFrom(
      'member.remove' as const,
      'member.keep' as const,
      'member.forget' as const,
    ),
    nodeId: count,
  }),
  fc.record({
    type: fc.constant('member.remove' as const),
    nodeId: count,
    forced: fc.constant(true as const),
  }),
  fc.record({ type: fc.constant('effects.switch' as const), on: fc.boolean() }),
  fc.record({
    type: fc.constant('secret.seal' as const),
    what: fc.constantFrom('signing-key' as const, 'webhook' as const, 'smtp-password' as const),
    id: fc.string(),
    sealed: fc.string(),
  }),
  fc.record({ type: fc.constant('vrf.create' as const), name: text, description: textOrNull }),
  fc.record({
    type: fc.constant('vrf.update' as const),
    ...target,
    set: fc.record({ name: text, description: textOrNull }, allKeysOptional),
  }),
  fc.record({ type: fc.constantFrom('vrf.delete' as const, 'network.delete' as const), ...target }),
  fc.record({
    ...createNetwork,
    place: fc.oneof(
      fc.record({ cidr: text }),
      fc.record({ parentId: id, prefixLength: fc.integer() }),
    ),
  }),
  fc.record({
    type: fc.constant('network.update' as const),
    ...target,
    set: fc.record({ description: textOrNull, tags: texts, holdHours: count }, allKeysOptional),
  }),
  createAllocation,
  fc.record({
    type: fc.constant('allocation.update' as const),
    ...target,
    set: fc.record({ hostname: textOrNull, description: textOrNull, tags: texts }, allKeysOptional),
  }),
  fc.record({ type: fc.constant('allocation.renew' as const), ...target, ttlMs: numberOrNull }),
  release,
  releaseWithoutHold,
  reservationSteps,
  fc
    .record({ reason: text })
    .chain(withReason => releaseWithoutHold.map(one => ({ ...one, ...withReason }))),
  restore,
  fc.record({
    type: fc.constant('bulk' as const),
    steps: fc.array(fc.oneof(createAllocation, release)),
  }),
  fc.record({ type: fc.constant('expire' as const), rowsMax: count }),
  fc.record({
    type: fc.constant('prune' as const),
    changesBeforeMs: count,
    changesMax: numberOrNull,
    idempotencyBeforeMs: count,
    idempotencyMax: numberOrNull,
    rowsMax: count,
  }),
  fc.record({
    type: fc.constant('prune' as const),
    changesBeforeMs: count,
    changesMax: numberOrNull,
    idempotencyBeforeMs: count,
    idempotencyMax: numberOrNull,
    rowsMax: count,
    past: fc.record({ fromRevision: count, fromId: count, beforeRevision: count }),
  }),
)

const permissions = ['read', 'allocate', 'release', 'update', 'admin'] as const
const principalFields = { userId: count, permission: fc.constantFrom(...permissions) }

const request: fc.Arbitrary<Request> = fc.record({
  version: fc.constant(1),
  // These three fields detect retries. `start` counts the runs of the sending node's process; `awaitedFrom` is the
  // lowest sequence number for which it still awaits an outcome.
  session: fc.record({ nodeId: count, start: count }),
  sequence: count,
  awaitedFrom: count,
  origin: fc.record({ actor: text, clientAddress: textOrNull, userAgent: textOrNull }),
  principal: fc.option(
    fc.oneof(
      fc.record({
        ...principalFields,
        kind: fc.constant('access' as const),
        tokenId: text,
        // The user's epoch when the token was issued. Raising a user's epoch ends all their sessions.
        epoch: count,
      }),
      fc.record({ ...principalFields, kind: fc.constant('api' as const), apiTokenId: count }),
    ),
  ),
  idempotency: fc.option(fc.record({ scopeHash: text, requestHash: text })),
  command,
})

const toPlainJson = (value: unknown) =>
  JSON.parse(JSON.stringify(value, (_, item) => (typeof item === 'bigint' ? `${item}n` : item)))

t.test('every request round-trips', async t => {
  await fc.assert(
    fc.property(request, value => {
      t.strictSame(toPlainJson(decodeRequest(encodeRequest(value))), toPlainJson(value))
    }),
    runs(300),
  )
})

t.test('a corrupt request either decodes or throws a readable error', async t => {
  const corruption = fc.record({
    at: fc.nat(),
    byte: fc.integer({ min: 1, max: 255 }),
    cut: fc.nat(),
  })
  await fc.assert(
    fc.property(request, corruption, (value, { at, byte, cut }) => {
      const bytes = encodeRequest(value)
      const shorter = bytes.subarray(0, cut % bytes.length)
      t.throws(() => decodeRequest(shorter), Error, 'cut short')
      const flipped = Uint8Array.from(bytes)
      flipped[at % bytes.length] = (flipped[at % bytes.length] ?? 0) ^ byte
      try {
        encodeRequest(decodeRequest(flipped))
      } catch (error) {
        t.match((error as Error).message, /\.$/, 'the error message is a full sentence')
      }
    }),
    runs(200),
  )
})

const sample: Request = {
  version: 1,
  session: { nodeId: 1, start: 1 },
  sequence: 1,
  awaitedFrom: 0,
  origin: { actor: 'system', clientAddress: null, userAgent: null },
  principal: null,
  idempotency: null,
  command: { type: 'expire', rowsMax: 10 },
}

const pool = { type: 'pool.create', name: 'a', cidr: '::/0', description: null, strategy: 'first' }
const numberPoolCommand = {
  type: 'number-pool.create',
  name: 'a',
  description: null,
  kind: 'rt',
  format: 0,
  administrator: '65000',
  rangeStart: 1,
  rangeEnd: 2,
}
const transaction = (...steps: unknown[]) => ({ type: 'transaction', steps })

t.test('a request that other nodes could not decode is refused before it is logged', async t => {
  const wrong: [string, unknown][] = [
    ['a missing field', { ...sample, command: { type: 'expire' } }],
    ['text for a number', { ...sample, command: { type: 'expire', rowsMax: '10' } }],
    ['NaN', { ...sample, command: { type: 'expire', rowsMax: Number.NaN } }],
    ['a fraction as sequence', { ...sample, sequence: 1.5 }],
    ['a missing actor', { ...sample, origin: { ...sample.origin, actor: undefined } }],
    [
      'an unknown field to set',
      {
        ...sample,
        command: { type: 'vrf.update', id: 1, ifRevision: null, set: { constructor: 1 } },
      },
    ],
    [
      'an update value of the wrong type',
      { ...sample, command: { type: 'vrf.update', id: 1, ifRevision: null, set: { name: null } } },
    ],
    ['an unknown strategy', { ...sample, command: { ...pool, strategy: 'newest' } }],
    [
      'an unknown strategy in an update',
      {
        ...sample,
        command: { type: 'pool.update', name: 'a', ifRevision: null, set: { strategy: 'newest' } },
      },
    ],
    ['an unknown format', { ...sample, command: { ...numberPoolCommand, format: 3 } }],
    ['an unknown kind', { ...sample, command: { ...numberPoolCommand, kind: 'mac' } }],
    ['a fraction as step', { ...sample, command: transaction({ ...pool, cidr: { step: 0.5 } }) }],
    ['a negative step', { ...sample, command: transaction({ ...pool, cidr: { step: -1 } }) }],
    [
      'a command that cannot be a step',
      { ...sample, command: transaction({ type: 'sweep', rowsMax: 5 }) },
    ],
    ['a transaction in a transaction', { ...sample, command: transaction(transaction(pool)) }],
  ]
  for (const [what, value] of wrong) t.throws(() => encodeRequest(value as Request), Error, what)
})

t.test('a request from a newer release throws an error that says so', async t => {
  t.throws(() => encodeRequest({ ...sample, version: COMMAND_VERSION + 1 }), /upgrade this node/)
  const bytes = encodeRequest(sample)
  bytes[0] = 9
  t.throws(() => decodeRequest(bytes), /has format 9, and this program reads format 1/)
  t.throws(() => decodeRequest(new Uint8Array()), /has format none/)
})

const allocation: fc.Arbitrary<Allocation> = fc.record({
  id,
  networkId: id,
  vrfId: id,
  family: fc.constantFrom(4, 6),
  first: fc.bigInt(0n, (1n << 128n) - 1n),
  last: fc.bigInt(0n, (1n << 64n) + 5n),
  kind: fc.constantFrom('address', 'run', 'block'),
  prefixLength: fc.option(fc.integer({ min: 0, max: 128 })),
  blockId: fc.option(id),
  hostname: textOrNull,
  description: textOrNull,
  owner: textOrNull,
  tags: texts,
  details: fc.constant(null),
  status: fc.constantFrom('allocated', 'released', 'expired'),
  allocatedMs: count,
  expiresMs: numberOrNull,
  releasedMs: numberOrNull,
  heldUntilMs: numberOrNull,
  revision: count,
})

const network: fc.Arbitrary<Network> = fc.record({
  id,
  vrfId: id,
  family: fc.constantFrom(4 as const, 6 as const),
  first: fc.bigInt(0n, (1n << 128n) - 1n),
  prefixLength: fc.nat(128),
  description: textOrNull,
  tags: texts,
  holdHours: id,
  pool: fc.option(
    fc.record({
      id,
      name: text,
      description: textOrNull,
      strategy,
      strategyRevision: count,
      createdMs: count,
    }),
  ),
  subnet: fc.constant(null),
  region: fc.constant(null),
  allUsable: fc.constant(false),
  creatorId: fc.constant(null),
  createdMs: count,
  updatedMs: count,
  revision: count,
})

const details = fc.option(arbitraryOf(Details))

const numberPool: fc.Arbitrary<NumberPool> = fc.record({
  id,
  name: text,
  description: textOrNull,
  kind: numberKind,
  format,
  administrator: textOrNull,
  rangeStart: count,
  rangeEnd: count,
  createdMs: count,
  updatedMs: count,
  revision: count,
  details,
})

const number: fc.Arbitrary<NumberClaim> = fc.record({
  id,
  poolId: id,
  value: count,
  description: textOrNull,
  name: textOrNull,
  owner: textOrNull,
  status: fc.constantFrom('allocated', 'released'),
  allocatedMs: count,
  releasedMs: numberOrNull,
  revision: count,
  creatorId: fc.option(id),
  details,
})

const size = fc.bigInt(0n, 1n << 128n)
const stepResult: fc.Arbitrary<Result> = fc.oneof(
  fc.record({ type: fc.constant('none' as const) }),
  fc.record({ type: fc.constant('allocation' as const), allocation }),
  fc.record({ type: fc.constant('network' as const), network }),
  fc.record({
    type: fc.constant('pool' as const),
    network,
    figures: fc.record({ total: size, allocated: size, available: size }),
  }),
  fc.record({ type: fc.constant('block' as const), allocation, network }),
  fc.record({
    type: fc.constant('number-pool' as const),
    pool: numberPool,
    figures: fc.record({ total: count, allocated: count, available: count }),
  }),
  fc.record({ type: fc.constant('number' as const), number, pool: numberPool }),
)

const outcome: fc.Arbitrary<Outcome> = fc.oneof(
  fc.record({
    revision: count,
    originalRevision: count,
    ok: fc.constant(true as const),
    result: fc.oneof(
      stepResult,
      fc.record({ type: fc.constant('bulk' as const), allocations: fc.array(allocation) }),
      // The result of one batch of background work.
      fc.record({ type: fc.constant('slice' as const), rows: id, more: fc.boolean() }),
      fc.record({
        type: fc.constant('vrf' as const),
        vrf: fc.record({
          ...{ id, name: text, description: textOrNull, createdMs: count, revision: id, details },
        }),
      }),
      fc.record({
        type: fc.constant('transaction' as const),
        results: fc.array(stepResult, { maxLength: 4 }),
      }),
    ),
  }),
  fc.record({
    revision: count,
    originalRevision: count,
    ok: fc.constant(false as const),
    refusal: fc.oneof(
      fc.record({ code: fc.constant('network-not-found' as const), id }),
      fc.record({
        code: fc.constant('step-refused' as const),
        step: id,
        refusal: fc.record({
          code: fc.constant('no-space' as const),
          networkId: id,
          wanted: text,
          free: text,
        }),
      }),
    ),
  }),
)

t.test('every outcome round-trips, bigints included, and re-encodes identically', async t => {
  await fc.assert(
    fc.property(outcome, value => {
      const bytes = encodeOutcome(value)
      const back = decodeOutcome(bytes)
      t.strictSame(toPlainJson(back), toPlainJson(value))
      t.strictSame(encodeOutcome(back), bytes)
    }),
    runs(200),
  )
  await fc.assert(
    fc.property(fc.array(fc.tuple(count, outcome), { maxLength: 5 }), list => {
      t.strictSame(toPlainJson(decodeOutcomes(encodeOutcomes(list))), toPlainJson(list))
    }),
    runs(100),
  )
})

t.test('numbers stay numbers and bigints stay bigints', async t => {
  const values = [
    0,
    1,
    -1,
    2 ** 32,
    2 ** 53 - 1,
    1.5,
    0n,
    5n,
    -1n,
    2n ** 63n,
    2n ** 64n,
    2n ** 128n,
  ]
  for (const value of values) t.equal(unpack(pack(value)), value)
})

t.test('the old encoding of prune decodes as a prune without count limits', async t => {
  const limits = { changesMax: null, idempotencyMax: null }
  const times = { changesBeforeMs: 5, idempotencyBeforeMs: 6 }
  const command = { type: 'prune', ...times, ...limits, rowsMax: 7 } as const
  t.strictSame(decodeCommand([13, 5, 6, 7]), command)
  t.throws(() => decodeCommand([13, 5, 6, 7, 8]), /it has 5 fields where 4 are known/)
  t.strictSame(encodeCommand(command), [14, 5, null, 6, null, 7])
  const past = { fromRevision: 8, fromId: 9, beforeRevision: 10 }
  t.strictSame(encodeCommand({ ...command, past }), [14, 5, null, 6, null, 7, 8, 9, 10])
})

t.test('commands keep their encoding in the log', async t => {
  const none = { description: null, owner: null }
  const target = { name: 'a', ifRevision: null }
  const step = { type: 'block.allocate', pool: { step: 0 }, prefixLength: 30, ...none, ttlMs: null }
  for (const [command, values] of [
    [pool, [22, 'a', '::/0', null, 0]],
    [
      { type: 'pool.update', ...target, set: { strategy: 'best' } },
      [23, 'a', null, { strategy: 'best' }],
    ],
    [{ type: 'pool.delete', ...target }, [24, 'a', null]],
    [{ ...step, pool: 'a' }, [25, 'a', 30, null, null, null]],
    [{ type: 'block.release', pool: 'a', cidr: 'c', ifRevision: 5 }, [26, 'a', 'c', 5]],
    [numberPoolCommand, [27, 'a', null, 0, 0, '65000', 1, 2]],
    [{ type: 'number-pool.update', ...target, set: {} }, [28, 'a', null, {}]],
    [{ type: 'number-pool.delete', ...target }, [29, 'a', null]],
    [{ type: 'number.allocate', pool: 'a', value: null, ...none }, [30, 'a', null, null, null]],
    [{ type: 'number.release', pool: 'a', value: '7', ifRevision: null }, [31, 'a', '7', null]],
    [
      transaction(pool, step),
      [
        32,
        [
          [[22, 'a', '::/0', null, 0], null],
          [[25, '', 30, null, null, null], 0],
        ],
      ],
    ],
    [{ type: 'sweep', rowsMax: 250 }, [33, 250]],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('a corrupt transaction throws a readable error', async t => {
  // A step is [command, index of the step it refers to or null]. Codes: 26 block.release, 32 transaction, 33 sweep.
  const block = [26, 'a', 'c', null]
  for (const [steps, message] of [
    [[[block, 0]], /a block\.release names no earlier step/],
    [[[[33, 5], null]], /code 33 is not a step/],
    [[[[32, []], null]], /code 32 is not a step/],
    [[[[99], null]], /code 99 is not a step/],
    [[[block, 1.5]], /there is no step 1\.5/],
    [[[block, null, 0]], /it has 3 fields where 2 are known/],
    [[[[...block, 0], null]], /it has 5 fields where 4 are known/],
  ] as const) {
    t.throws(() => decodeCommand([32, steps]), message)
  }
})

t.test('results without pool fields keep their older, shorter encoding', async t => {
  const [sampledAllocation] = await fc.sample(allocation, runs(1))
  const row = { ...(sampledAllocation as Allocation), blockId: null, owner: null }
  const [sampledNetwork] = await fc.sample(network, runs(1))
  const results: [Result, number][] = [
    [{ type: 'allocation', allocation: row }, 18],
    [{ type: 'allocation', allocation: { ...row, blockId: 7 } }, 20],
    [{ type: 'network', network: { ...(sampledNetwork as Network), pool: null } }, 12],
  ]
  for (const [result, fieldCount] of results) {
    const fields = outcomeFields({ revision: 1, originalRevision: 1, ok: true, result })
    t.equal((fields[3] as unknown[]).length, fieldCount)
  }
})

t.test('an outcome with nested transactions throws', async t => {
  // An outcome is [revision, original revision, ok, result]; 10 is the code of a transaction's result.
  const nested = [1, 1, true, [10, [[10, []]]]]
  t.throws(() => decodeOutcome(packWithFormat(1, nested)), /has the unknown result 10/)
})
