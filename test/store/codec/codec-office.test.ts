// The stored encoding of subnets, allocation details and reservations. These fields are appended only when present, so
// values without them keep their older encoding. A facet is a network's optional pool, subnet or region part.
// An encoded command or result is an array: a numeric type code, then the fields in a fixed order.

import type { Command, Request, Reservation, Result } from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { decodeOutcome, outcomeFields } from '../../../src/store/codec/outcome-codec.js'
import { packWithFormat } from '../../../src/store/codec/packed.js'
import { encodeRequest } from '../../../src/store/index.js'
import { reservationRow } from '../../support/ledger-rows-reservations.js'
import {
  allocationRow,
  detailsOf,
  networkRow,
  poolFacet,
  subnetFacet,
} from '../../support/ledger-rows-samples.js'
import { t } from '../../support/tap.js'

const sample: Request = {
  version: 5,
  session: { nodeId: 1, start: 1 },
  sequence: 1,
  awaitedFrom: 0,
  origin: { actor: 'anna', clientAddress: null, userAgent: null },
  principal: null,
  idempotency: null,
  command: { type: 'alert.mailed', id: 1, number: 1 },
}

const targetId5 = { id: 5, ifRevision: null }
const plainCreate = {
  type: 'allocation.create',
  networkId: 1,
  place: { count: 1 },
  hostname: null,
  description: null,
  tags: [],
  ttlMs: null,
} as const
const emptySubnetFacts = { gateway: null, vlanId: null, location: null, customFields: {} } as const

t.test('commands keep their encoding in the log', async t => {
  const about = { description: null, tags: ['a'] }
  for (const [command, values] of [
    [
      {
        type: 'subnet.create',
        vrf: 'default',
        cidr: 'c',
        ...about,
        subnet: { gateway: 'g', vlanId: 7, location: 'l', customFields: { a: 1, b: true } },
      },
      [
        ...[70, 'default', 'c', null, ['a'], 'g', 7, 'l'],
        [
          ['a', 1],
          ['b', true],
        ],
      ],
    ],
    [
      { type: 'subnet.update', ...targetId5, set: { gateway: null, customFields: { a: 'b' } } },
      [71, 5, null, { gateway: null, customFields: [['a', 'b']] }],
    ],
    [{ type: 'subnet.update', ...targetId5, set: {} }, [71, 5, null, {}]],
    [
      { type: 'reservation.create', uid: 'u', vrf: 'v', ip: 'i', reason: 'r', expiresMs: 9 },
      [72, 'u', 'v', 'i', 'r', 9],
    ],
    [{ type: 'reservation.cancel', ...targetId5, reason: null }, [73, 5, null, null]],
    [
      { type: 'reservation.place', uid: 'u', vrf: 'v', cidr: 'c', reason: 'r', ttlMs: 9 },
      [74, 'u', 'v', 'c', 'r', 9],
    ],
    [
      {
        type: 'reservation.convert',
        ...targetId5,
        to: { region: { name: 'n', owner: 'o', description: null, tags: ['a'] } },
      },
      [75, 5, null, 0, 'n', 'o', null, ['a']],
    ],
    [
      {
        type: 'reservation.convert',
        ...targetId5,
        to: { host: { hostname: 'h', description: 'd', tags: [], facts: { owner: 'o' } } },
      },
      [75, 5, null, 1, 'h', 'd', [], { owner: 'o' }],
    ],
    [{ type: 'reservation.dismiss', ...targetId5 }, [76, 5, null]],
    [
      { type: 'alerts.review', networkIds: [1, 2], allocationIds: [], forgetBeforeMs: 3 },
      [80, [1, 2], [], 3],
    ],
    [{ type: 'alert.mailed', id: 5, number: 2 }, [81, 5, 2]],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('allocation facts are appended, and only when given', async t => {
  const fields = [7, 1, 0, 1, null, null, [], null]
  const facts = { mac: 'm', customFields: { a: 1 }, owner: null }
  const encoded = { mac: 'm', customFields: [['a', 1]], owner: null }
  const update = { type: 'allocation.update', ...targetId5 }
  const release = { type: 'allocation.release', ...targetId5 }
  const createWith = (more: object) => ({ ...plainCreate, ...more })
  for (const [command, values] of [
    [plainCreate, fields],
    [createWith({ facts: {} }), [...fields, {}]],
    [createWith({ facts }), [...fields, encoded]],
    [{ ...update, set: {} }, [8, 5, null, {}]],
    [{ ...update, set: { hostname: 'h' } }, [8, 5, null, { hostname: 'h' }]],
    [{ ...update, set: { hostname: 'h', ...facts } }, [8, 5, null, { hostname: 'h' }, encoded]],
    [{ ...update, set: { mac: null } }, [8, 5, null, {}, { mac: null }]],
    [release, [10, 5, null]],
    [{ ...release, reason: '' }, [10, 5, null, '']],
    [
      { type: 'bulk', steps: [release, createWith({ facts }), { ...release, reason: 'r' }] },
      [
        11,
        [
          [10, 5, null],
          [...fields, encoded],
          [10, 5, null, 'r'],
        ],
      ],
    ],
    [
      { type: 'transaction', steps: [createWith({ networkId: { step: 0 }, facts })] },
      [32, [[[7, 0, ...fields.slice(2), encoded], 0]]],
    ],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('a request that other nodes could not decode is refused before it is logged', async t => {
  const update = (set: object) => ({ type: 'allocation.update', ...targetId5, set })
  const subnet = (set: object) => ({
    type: 'subnet.create',
    vrf: 'v',
    cidr: 'c',
    description: null,
    tags: [],
    subnet: { ...emptySubnetFacts, ...set },
  })
  for (const [what, command] of [
    ['a number as MAC', update({ mac: 5 })],
    ['an unknown fact', { ...plainCreate, facts: { serial: 'x' } }],
    ['facts that are not an object', { ...plainCreate, facts: 'x' }],
    ['a custom field that is a list', update({ customFields: { a: [] } })],
    ['a custom field that is null', subnet({ customFields: { a: null } })],
    ['a custom field that is NaN', subnet({ customFields: { a: Number.NaN } })],
    ['a gateway that is not a string', subnet({ gateway: 5n })],
    ['a VLAN id that is text', { type: 'subnet.update', ...targetId5, set: { vlanId: '7' } }],
    ['a read-only field', { type: 'subnet.update', ...targetId5, set: { createdBy: 7 } }],
    ['a null reason', { type: 'allocation.release', ...targetId5, reason: null }],
    ['no UUID', { type: 'reservation.create', vrf: 'v', ip: 'i', reason: null, expiresMs: null }],
    ['a fraction as id', { type: 'reservation.cancel', id: 0.5, ifRevision: null, reason: null }],
    [
      'ids that are not numbers',
      { type: 'alerts.review', networkIds: ['1'], allocationIds: [], forgetBeforeMs: 1 },
    ],
    ['a negative mail number', { type: 'alert.mailed', id: 1, number: -1 }],
  ] as const)
    t.throws(() => encodeRequest({ ...sample, command } as unknown as Request), Error, what)
})

t.test('negative zero is encoded as zero, as in a database row', async t => {
  const original: Command = { ...plainCreate, facts: { customFields: { a: -0, b: 0.5 } } }
  const decoded = decodeCommand(encodeCommand(original)) as typeof original
  t.ok(Object.is(decoded.facts?.customFields?.a, 0))
  t.equal(decoded.facts?.customFields?.b, 0.5)
})

/** The encoded result, which is the fourth field of an encoded outcome. */
const fieldsOf = (result: Result) =>
  outcomeFields({ revision: 1, originalRevision: 1, ok: true, result })[3] as unknown[]
t.test('facets and details are appended after the older fields', async t => {
  const pool = poolFacet({ id: 9 })
  const subnet = subnetFacet({ gateway: 1n, vlanId: 7, customFields: { a: 1 } })
  const networkTail = (set: object) =>
    fieldsOf({ type: 'network', network: networkRow({ id: 1, ...set }) }).slice(12)
  const encoded = [1n, 7, null, [['a', 1]], null]
  const encodedPool = [9, 'pool 9', null, 0, 3, pool.createdMs]
  t.strictSame(networkTail({}), [])
  t.strictSame(networkTail({ pool }), encodedPool)
  t.strictSame(networkTail({ subnet }), [null, encoded])
  t.strictSame(networkTail({ pool, subnet }), [...encodedPool, encoded])

  const details = detailsOf({ mac: 'm', formerMacs: ['n'], allocatedBy: 3 })
  const allocationFields = (set: object) =>
    fieldsOf({ type: 'allocation', allocation: allocationRow({ id: 1, first: 1n, ...set }) })
  const encodedDetails = ['m', ['n'], null, null, [], 3, null]
  t.equal(allocationFields({}).length, 18)
  t.strictSame(allocationFields({ owner: 'o' }).slice(18), [null, 'o'])
  t.strictSame(allocationFields({ details }).slice(18), [null, null, encodedDetails])
  t.strictSame(allocationFields({ owner: 'o', details }).slice(18), [null, 'o', encodedDetails])
})

t.test('reservations keep their stored encoding', async t => {
  const reservationFields = (set: Partial<Reservation>) =>
    fieldsOf({ type: 'reservation', reservation: reservationRow({ id: 1, first: 5n, ...set }) })
  const uid = '00000000-0000-4000-8000-000000000001'
  const head = [30, 1, uid, 1, 1, 4, 5n, null, 'anna', 3]
  const createdMs = 1_700_000_000_000
  t.strictSame(reservationFields({}), [...head, 0, createdMs, null, null, null, null, 7])
  for (const [code, status] of (['expired', 'converted', 'cancelled'] as const).entries()) {
    t.equal(reservationFields({ status })[10], code + 1)
  }
})

t.test('the newer reservation fields are appended only when set', async t => {
  const tail = (set: Partial<Reservation>) => {
    const row = reservationRow({ id: 1, first: 0n, ...set })
    return fieldsOf({ type: 'reservation', reservation: row }).slice(17)
  }
  t.strictSame(tail({}), [])
  t.strictSame(tail({ family: 6, prefixLength: 128 }), [])
  t.strictSame(tail({ prefixLength: 24 }), [24])
  t.strictSame(tail({ prefixLength: 24, madeNetworkId: 9 }), [24, 9])
  t.strictSame(tail({ isHidden: true }), [null, null, true])
})

t.test('a corrupt reservation conversion throws a readable error', async t => {
  const convert = (...to: unknown[]) => decodeCommand([75, 5, null, ...to])
  t.throws(() => convert(2, 'n', null, null, []), /cannot become 2/)
  t.throws(() => convert(0, 'n', 5, null, []), /should be a text/)
  t.throws(() => convert(0, 'n', null, null, [], 0), /known/)
  t.throws(() => convert(1, 'h', null, [], { serial: 'x' }), /unknown field serial/)
})

t.test('a corrupt facet throws a readable error', async t => {
  const network = networkRow({ id: 1, subnet: subnetFacet({ gateway: 5n }) })
  const networkFields = fieldsOf({ type: 'network', network })
  // An encoded outcome whose network has `last` in place of its facet fields.
  const withLast = (...last: unknown[]) =>
    packWithFormat(1, [1, 1, true, [...networkFields.slice(0, 12), ...last]])
  for (const [last, message] of [
    [[null], /ends after 13 fields/],
    [[null, 5], /is not a list of fields/],
    [[null, [5, 7, null, [], null]], /should be a bigint/],
    [[null, [5n, 7, null, [['a']], null]], /they are not pairs/],
    [[null, [5n, 7, null, [['a', null]], null]], /they are not pairs/],
    [[null, [5n, 7, null, [], null, 0, 0]], /it has 7 fields where 6 are known/],
    [[null, [5n, 7, null, [], null], 0], /is not a list of fields/],
    [[null, null], /ends after 14 fields/],
    [[null, null, ['Prod', null, 2, null, null, 5]], /unknown status of a region 2/],
    [
      [null, null, ['Prod', null, 0, null, null, 5], true, 1, ['a'], null, 1, 5, '{}', 'hq', 0],
      /are known/,
    ],
  ] as const) {
    t.throws(() => decodeOutcome(withLast(...last)), message)
  }
})
