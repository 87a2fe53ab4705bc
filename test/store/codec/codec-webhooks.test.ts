// The stored encoding of webhook and tagging job commands and results. It must never change.

import {
  type Command,
  type Request,
  type Result,
  type TagJob,
  webhookEvents,
} from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { decodeOutcome, outcomeFields } from '../../../src/store/codec/outcome-codec.js'
import { packWithFormat } from '../../../src/store/codec/packed.js'
import { encodeRequest } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'

/** Wraps a command in the log. `session`, `sequence` and `awaitedFrom` detect retries, and do not matter here. */
const sample: Request = {
  version: 6,
  session: { nodeId: 1, start: 1 },
  sequence: 1,
  awaitedFrom: 0,
  origin: { actor: 'anna', clientAddress: null, userAgent: null },
  principal: null,
  idempotency: null,
  command: { type: 'webhook.delete', id: 1 },
}

const tagFields = { resourceType: 'host', operation: 'remove', tags: ['a'] } as const
const taggingFields = { items: [{ key: 'k', id: 9 }], ...tagFields }

t.test('commands keep their encoding in the log', async t => {
  // `position` and `seen` are places in the history: a revision, and the change's number `n` within it.
  const attempt = {
    position: { revision: 5, n: 1 },
    event: 'host.released',
    attempt: 2,
    statusCode: null,
    responseMs: 12,
    error: 'timed out',
    retryMs: 4000,
  }
  const report = { webhookId: 3, seen: { revision: 6, n: 4095 }, attempts: [attempt] }
  // Each command with its encoding, which starts with the code of the command type.
  for (const [command, values] of [
    [
      { type: 'webhook.create', url: 'u', secret: 's', events: webhookEvents, description: null },
      [120, 'u', 's', [0, 1, 2, 3, 4, 5, 6, 7], null],
    ],
    [
      { type: 'webhook.update', id: 3, set: { events: ['host.updated'], isActive: false } },
      [121, 3, { events: ['host.updated'], isActive: false }],
    ],
    [{ type: 'webhook.delete', id: 3 }, [122, 3]],
    [
      { type: 'deliveries.record', reports: [report] },
      [123, [[3, 6, 4095, [[5, 1, 5, 2, null, 12, 'timed out', 4000]]]]],
    ],
    [{ type: 'tags.apply', ...taggingFields }, [130, 2, 1, ['a'], [['k', 9]]]],
    [{ type: 'job.create', ...taggingFields }, [131, 2, 1, ['a'], [['k', 9]]]],
    [{ type: 'job.advance', id: 3, from: 100, count: 50 }, [132, 3, 100, 50]],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('a request that other nodes could not decode is refused before it is logged', async t => {
  const create = { type: 'webhook.create', url: 'u', secret: 's', events: [], description: null }
  const update = (set: object) => ({ type: 'webhook.update', id: 1, set })
  const tags = { type: 'tags.apply', ...taggingFields }
  for (const [what, command] of [
    ['an unknown event', { ...create, events: ['host.renamed'] }],
    ['an unknown event in an update', update({ events: ['host.renamed'] })],
    ['a secret, which an update cannot set', update({ secret: 's' })],
    ['a number as isActive', update({ isActive: 1 })],
    ['a negative id', { type: 'webhook.delete', id: -1 }],
    ['an unsupported resource type', { ...tags, resourceType: 'country' }],
    ['an unknown operation', { ...tags, operation: 'toggle' }],
    ['a fraction as id', { ...tags, items: [{ key: 'k', id: 0.5 }] }],
    ['a tag that is not a string', { ...tags, tags: [5] }],
    [
      'an incomplete report',
      { type: 'deliveries.record', reports: [{ webhookId: 1, attempts: [] }] },
    ],
  ] as const)
    t.throws(() => encodeRequest({ ...sample, command } as unknown as Request), Error, what)
})

t.test('outcomes keep their stored encoding', async t => {
  const fieldsOf = (result: Result) =>
    outcomeFields({ revision: 1, originalRevision: 1, ok: true, result })[3]
  const outcomes = [
    { key: 'k', error: null },
    { key: 'l', error: 'no' },
  ]
  t.strictSame(fieldsOf({ type: 'tagged', outcomes }), [
    61,
    [
      ['k', null],
      ['l', 'no'],
    ],
  ])
  const times = { createdMs: 4, startedMs: 5, completedMs: null, revision: 6 }
  const job: TagJob = { id: 1, userId: 2, ...taggingFields, outcomes: [null], ...times }
  t.strictSame(fieldsOf({ type: 'job', job }), [
    62,
    1,
    2,
    2,
    1,
    ['a'],
    [['k', 9]],
    [null],
    4,
    5,
    null,
    6,
  ])
  const damaged = [1, 1, true, [62, 1, 2, 2, 1, ['a'], [['k', 9]], [7], 4, 5, null, 6]]
  t.throws(() => decodeOutcome(packWithFormat(1, damaged)), /should be a list of texts or nulls/)
})
