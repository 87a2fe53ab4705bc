// The stored encoding of tag, custom field and settings commands and results. It must never change.
// Each is an array that starts with the numeric code of its type.

import {
  type Command,
  defaultSettings,
  type Request,
  type Result,
} from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { outcomeFields } from '../../../src/store/codec/outcome-codec.js'
import { encodeRequest } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'

/** A valid request. Tests replace only its command; the other fields do not matter here. */
const sample: Request = {
  version: 4,
  session: { nodeId: 1, start: 1 },
  sequence: 1,
  awaitedFrom: 0,
  origin: { actor: 'anna', clientAddress: null, userAgent: null },
  principal: null,
  idempotency: null,
  command: { type: 'tag.delete', id: 1, ifRevision: null },
}

t.test('commands keep their encoding in the log', async t => {
  const target = { id: 5, ifRevision: null }
  const field = { fieldName: 'f', isRequired: true }
  for (const [command, values] of [
    [
      { type: 'tag.create', name: 'a', color: '#ff0000', description: null },
      [60, 'a', '#ff0000', null],
    ],
    [{ type: 'tag.update', ...target, set: { color: null } }, [61, 5, null, { color: null }]],
    [{ type: 'tag.delete', id: 5, ifRevision: 9 }, [62, 5, 9]],
    [
      {
        type: 'custom-field.create',
        entityType: 'subnet',
        fieldType: 'select',
        fieldOptions: ['a'],
        ...field,
      },
      [63, 1, 'f', 4, true, ['a']],
    ],
    [
      { type: 'custom-field.update', ...target, set: { fieldType: 'date' } },
      [64, 5, null, { fieldType: 'date' }],
    ],
    [{ type: 'custom-field.delete', ...target }, [65, 5, null]],
    [
      { type: 'settings.update', ifRevision: 0, set: { smtpPort: 25, smtpHost: null } },
      [66, 0, { smtpPort: 25, smtpHost: null }],
    ],
  ] as unknown as [Command, unknown[]][]) {
    t.strictSame(encodeCommand(command), values)
    t.strictSame(decodeCommand(values), command)
  }
})

t.test('a request that other nodes could not decode is refused before it is logged', async t => {
  const field = {
    type: 'custom-field.create',
    fieldName: 'f',
    isRequired: true,
    fieldOptions: null,
  }
  const settings = (set: object) => ({ type: 'settings.update', ifRevision: null, set })
  const update = (type: string, set: object) => ({ type, id: 1, ifRevision: null, set })
  for (const [what, command] of [
    ['an unknown field type', { ...field, entityType: 'ip', fieldType: 'json' }],
    ['an unknown entity type', { ...field, entityType: 'rack', fieldType: 'text' }],
    ['no name', { type: 'tag.create', color: null, description: null }],
    ['a null name', update('tag.update', { name: null })],
    ['options that are not strings', update('custom-field.update', { fieldOptions: [1] })],
    ['a change of the entity type', update('custom-field.update', { entityType: 'ip' })],
    ['an unknown setting', settings({ smtpTls: true })],
    ['a read-only setting', settings({ smtpPasswordRevision: 5 })],
    ['a port that is text', settings({ smtpPort: '25' })],
  ] as const)
    t.throws(() => encodeRequest({ ...sample, command } as unknown as Request), Error, what)
})

t.test('results keep their stored encoding, which omits the password', async t => {
  const stamps = { createdMs: 1, updatedMs: 2, revision: 3 }
  // An outcome is encoded as [revision, original revision, ok, result].
  const resultFieldsOf = (result: unknown) =>
    outcomeFields({ revision: 3, originalRevision: 3, ok: true, result: result as Result })[3]
  t.strictSame(
    resultFieldsOf({
      type: 'tag',
      tag: { id: 5, name: 'a', color: null, description: 'd', details: null, ...stamps },
    }),
    [20, 5, 'a', null, 'd', 1, 2, 3],
  )
  const fieldShape = {
    fieldType: 'text',
    isRequired: false,
    fieldOptions: null,
    details: null,
    ...stamps,
  }
  t.strictSame(
    resultFieldsOf({
      type: 'custom-field',
      field: { id: 5, entityType: 'ip', fieldName: 'f', ...fieldShape },
    }),
    [21, 5, 0, 'f', 0, false, null, 1, 2, 3],
  )
  const settings = { ...defaultSettings, smtpPassword: 'secret', smtpPasswordRevision: 3 }
  t.strictSame(resultFieldsOf({ type: 'settings', settings }), [
    ...[22, null, 587, null, 3],
    ...[null, null, 30, 0, 0],
  ])
})
