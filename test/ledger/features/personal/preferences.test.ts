// User preferences: one JSON document per user, updated by JSON Merge Patch (RFC 7396).
import * as fc from 'fast-check'
import { utf8Bytes } from '../../../../src/ledger/declarations/utf8-bytes.js'
import {
  type Json,
  type JsonObject,
  mergeJson,
} from '../../../../src/ledger/features/personal/json.js'
import { PREFERENCES_BYTES_MAX } from '../../../../src/ledger/index.js'
import { runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import {
  ANNA,
  BEN,
  mergePreferences,
  refusalAsUser,
  resultAsUser,
  worldOfUsers,
} from '../../user-data-commands.js'
import { START_MS, type World } from '../../world.js'

function document(world: World, userId = ANNA): string | undefined {
  return world.rows.preferences.byKey(userId)?.document
}

/** Merges the patches into Anna's preferences. @returns her document afterwards */
function applyPatches(world: World, ...patches: unknown[]): string | undefined {
  for (const patch of patches) resultAsUser(world, ANNA, mergePreferences(patch), 'preferences')
  return document(world)
}

const nested = (depth: number): string => `${'{"a":'.repeat(depth)}1${'}'.repeat(depth)}`

t.test('a patch is merged into the stored document at any depth', async t => {
  const world = worldOfUsers()
  const settings = { email_enabled: false, in_app_enabled: true }
  applyPatches(world, {
    notification_settings: settings,
    dashboard_layout: { widgets: ['a', 'b'] },
  })
  const patch = { notification_settings: { in_app_enabled: false }, theme_preference: 'dark' }
  applyPatches(world, patch, { dashboard_layout: { widgets: ['c'] } })
  t.equal(
    document(world),
    JSON.stringify({
      notification_settings: { email_enabled: false, in_app_enabled: false },
      dashboard_layout: { widgets: ['c'] },
      theme_preference: 'dark',
    }),
  )
})

t.test('null removes a key, but is an ordinary value inside an array', async t => {
  const world = worldOfUsers()
  t.equal(applyPatches(world, { a: { b: 1, c: 2 }, d: 3 }), '{"a":{"b":1,"c":2},"d":3}')
  t.equal(applyPatches(world, { a: { b: null }, d: null, e: null }), '{"a":{"c":2}}')
  t.equal(applyPatches(world, { a: [null], b: { c: { d: null } } }), '{"a":[null],"b":{"c":{}}}')
  t.equal(applyPatches(world, { a: { x: 1 }, b: 1 }), '{"a":{"x":1},"b":1}')
})

t.test('keys such as __proto__ are treated as plain data', async t => {
  const world = worldOfUsers()
  const patch = '{"__proto__":{"isAdmin":true},"constructor":{"prototype":{"x":1}},"toString":null}'
  for (let times = 0; times < 2; times += 1)
    resultAsUser(world, ANNA, { type: 'preferences.merge', patch }, 'preferences')
  t.equal(document(world), '{"__proto__":{"isAdmin":true},"constructor":{"prototype":{"x":1}}}')
  t.equal(({} as Record<string, unknown>).isAdmin, undefined)
  t.equal(({} as Record<string, unknown>).x, undefined)
})

t.test('each user has one document; history records only its size', async t => {
  const world = worldOfUsers()
  const { updatedMs } = resultAsUser(world, ANNA, mergePreferences({ secret: 'ü' }), 'preferences')
  t.equal(updatedMs, START_MS)
  t.equal(document(world, BEN), undefined)
  t.match(world.lastChanges(), [
    {
      action: 'preferences.updated',
      entity: 'preferences',
      entityId: ANNA,
      before: null,
      after: { user_id: ANNA, bytes: 15, revision: world.revision },
    },
  ])
  const { revision } = world
  applyPatches(world, { secret: null })
  t.match(world.lastChanges(), [
    { before: { user_id: ANNA, bytes: 15, revision }, after: { bytes: 2 } },
  ])
  t.notMatch(JSON.stringify(world.rows.changes()), 'secret')
  t.strictSame(world.refusal(mergePreferences({})), { code: 'not-signed-in' })
})

t.test('the document size is limited, in UTF-8 bytes', async t => {
  const world = worldOfUsers()
  const overhead = JSON.stringify({ a: '' }).length
  const textBytesMax = PREFERENCES_BYTES_MAX - overhead
  applyPatches(world, { a: 'ü'.repeat(textBytesMax / 2) })
  t.equal(utf8Bytes(document(world) ?? ''), overhead + 2 * Math.floor(textBytesMax / 2))
  const refused = { code: 'invalid', field: 'preferences' }
  t.match(refusalAsUser(world, ANNA, mergePreferences({ b: 'x'.repeat(20) })), refused)
  t.match(
    refusalAsUser(world, ANNA, mergePreferences({ a: '\u{1f310}'.repeat(textBytesMax / 4 + 1) })),
    refused,
  )
  t.match(refusalAsUser(world, ANNA, mergePreferences({ a: 'x'.repeat(textBytesMax + 1) })), {
    ...{ ...refused, value: String(PREFERENCES_BYTES_MAX + 1) },
  })
  t.equal(applyPatches(world, { a: 'x'.repeat(textBytesMax) })?.length, PREFERENCES_BYTES_MAX)
})

t.test('a patch must be a JSON object that round-trips and is not nested too deeply', async t => {
  const world = worldOfUsers()
  for (const patch of ['', '{', '[]', 'null', '1', '"a"', '{"a":1e999}', '{"a":[-1e400]}']) {
    const refusal = refusalAsUser(world, ANNA, { type: 'preferences.merge', patch })
    t.match(refusal, { code: 'invalid', field: 'preferences' }, patch)
  }
  const mergeText = (patch: string) => ({ type: 'preferences.merge', patch }) as const
  t.match(refusalAsUser(world, ANNA, mergeText(nested(21))), { reason: /20 deep/ })
  t.match(
    refusalAsUser(world, ANNA, mergeText(`{"a":${'['.repeat(25_000)}${']'.repeat(25_000)}}`)),
    {
      ...{ reason: /20 deep/ },
    },
  )
  resultAsUser(world, ANNA, mergeText(nested(20)), 'preferences')
  t.equal(document(world), nested(20))
})

/** A naive RFC 7396 merge, on lists of key-value pairs. */
function slowMerge(target: Json | undefined, patch: Json): Json {
  if (!isObject(patch)) return patch
  let members: (readonly [string, Json])[] = isObject(target) ? Object.entries(target) : []
  for (const [name, value] of Object.entries(patch)) {
    const old = members.find(([key]) => key === name)?.[1]
    if (value === null) members = members.filter(([key]) => key !== name)
    else if (old === undefined) members = [...members, [name, slowMerge(undefined, value)]]
    else members = members.map(one => (one[0] === name ? [name, slowMerge(old, value)] : one))
  }
  return Object.fromEntries(members)
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const names = fc.constantFrom('a', 'b', '7', '__proto__', 'constructor', 'ü')
const { object } = fc.letrec<{ value: Json; object: JsonObject }>(tie => ({
  value: fc.oneof(
    { depthSize: 'medium' },
    fc.constantFrom<Json>(null, true, 0, 'x'),
    fc.array(fc.constantFrom<Json>(null, 1, { a: null }), { maxLength: 2 }),
    tie('object'),
  ),
  object: fc
    .array(fc.tuple(names, tie('value')), { maxLength: 4 })
    .map(pairs => Object.fromEntries(pairs)),
}))

t.test('mergeJson follows RFC 7396 for any target and patch', async t => {
  await fc.assert(
    fc.property(object, object, (target, patch) => {
      const before = JSON.stringify([target, patch])
      const result = mergeJson(target, patch)
      t.equal(JSON.stringify(result), JSON.stringify(slowMerge(target, patch)))
      t.equal(JSON.stringify(mergeJson(result, patch)), JSON.stringify(result), 'idempotent')
      t.equal(JSON.stringify([target, patch]), before, 'the inputs are not mutated')
    }),
    runs(300),
  )
})

t.test('utf8Bytes matches Buffer.byteLength', async t => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), text => {
      t.equal(utf8Bytes(text), Buffer.byteLength(text))
    }),
    runs(),
  )
})
