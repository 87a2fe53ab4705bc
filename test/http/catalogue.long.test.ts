// Tag definitions and custom fields in the `/api` endpoints (the "office" API).

import { t } from '../support/tap.js'
import { startOffice, statusAndCode } from './subnet/office.js'
import { taggedRevision } from './tagged-revision.js'

const TAGS = '/api/tags'
const FIELDS = '/api/custom-fields'
const NOW = '2024-01-15T10:30:00Z'
/** Sample request bodies. */
const production = { name: 'production', color: '#ff0000', description: '生产环境' }
const department = {
  entity_type: 'ip',
  field_name: 'department',
  field_type: 'text',
  is_required: false,
  field_options: null,
}
const times = { created_at: NOW, updated_at: NOW }

t.test('a tag is created, read, updated and deleted', async t => {
  const office = await startOffice(t)
  const manager = await office.token('manager')
  const created = await office.callWithToken(manager, 'POST', TAGS, production)
  t.equal(created.status, 201)
  t.strictSame(created.json, { id: 1, ...production, ...times, ...taggedRevision(created) })
  t.equal(created.headers.get('location'), `${TAGS}/1`)
  const nameOnly = await office.callWithToken(manager, 'POST', TAGS, { name: 'env=test' })
  t.match(nameOnly.json, { id: 2, name: 'env=test', color: null, description: null })
  const read = await office.callWithToken(manager, 'GET', `${TAGS}/1`)
  t.strictSame(read.json, created.json)
  const etag = String(read.headers.get('etag'))
  t.equal(etag, created.headers.get('etag'))
  const ifNoneMatch = { 'if-none-match': etag }
  t.equal(
    (await office.callWithToken(manager, 'GET', `${TAGS}/1`, undefined, ifNoneMatch)).status,
    304,
  )
  const update = { color: '#00FF00', description: null }
  const changed = await office.callWithToken(manager, 'PUT', `${TAGS}/1`, update, {
    'if-match': etag,
  })
  t.strictSame(changed.json, {
    ...created.json,
    color: '#00ff00',
    description: null,
    ...taggedRevision(changed),
  })
  for (const method of ['PUT', 'DELETE']) {
    const body = method === 'PUT' ? update : undefined
    const answer = await office.callWithToken(manager, method, `${TAGS}/1`, body, {
      'if-match': etag,
    })
    t.equal(statusAndCode(answer), '412 REVISION_MISMATCH', method)
  }
  const list = await office.callWithToken(manager, 'GET', TAGS)
  t.strictSame(list.json, { data: [changed.json, nameOnly.json] })
  const deleted = await office.callWithToken(manager, 'DELETE', `${TAGS}/1`)
  t.strictSame([deleted.status, deleted.json], [200, { message: 'The tag was deleted.' }])
  t.equal(
    statusAndCode(await office.callWithToken(manager, 'GET', `${TAGS}/1`)),
    '404 RESOURCE_NOT_FOUND',
  )
})

t.test('a custom field is created, filtered by entity type, updated and deleted', async t => {
  const office = await startOffice(t)
  const manager = await office.token('manager')
  const created = await office.callWithToken(manager, 'POST', FIELDS, department)
  t.equal(created.status, 201)
  t.strictSame(created.json, { id: 1, ...department, ...times, ...taggedRevision(created) })
  t.equal(created.headers.get('location'), `${FIELDS}/1`)
  const select = { field_type: 'select', field_options: ['north', 'south'], is_required: true }
  const other = { entity_type: 'subnet', field_name: 'department', ...select }
  t.match((await office.callWithToken(manager, 'POST', FIELDS, other)).json, { id: 2, ...other })
  const idsOf = async (query: string) =>
    (await office.callWithToken(manager, 'GET', `${FIELDS}${query}`)).json.data.map(
      ({ id }: { id: number }) => id,
    )
  t.strictSame(await idsOf(''), [1, 2])
  t.strictSame(await idsOf('?entity_type=ip'), [1])
  t.strictSame(await idsOf('?entity_type=subnet&level=none'), [2])
  const wrong = await office.callWithToken(manager, 'GET', `${FIELDS}?entity_type=vrf`)
  t.equal(statusAndCode(wrong), '422 INVALID_REQUEST')
  const changed = await office.callWithToken(manager, 'PUT', `${FIELDS}/1`, {
    field_name: 'unit',
    ...select,
  })
  t.match(changed.json, { id: 1, entity_type: 'ip', field_name: 'unit', ...select })
  t.match(
    (await office.callWithToken(manager, 'PUT', `${FIELDS}/1`, { field_type: 'date' })).json,
    {
      field_type: 'date',
      field_options: null,
    },
  )
  t.equal((await office.callWithToken(manager, 'GET', `${FIELDS}/1`)).json.field_type, 'date')
  const deleted = await office.callWithToken(manager, 'DELETE', `${FIELDS}/1`)
  t.strictSame([deleted.status, deleted.json], [200, { message: 'The custom field was deleted.' }])
  t.equal(
    statusAndCode(await office.callWithToken(manager, 'DELETE', `${FIELDS}/1`)),
    '404 RESOURCE_NOT_FOUND',
  )
})

t.test(
  'every role can read, writing needs the update permission, and a token is always needed',
  async t => {
    const office = await startOffice(t)
    const manager = await office.token('manager')
    await office.callWithToken(manager, 'POST', TAGS, production)
    await office.callWithToken(manager, 'POST', FIELDS, department)
    t.match(office.harness.gateway.submitsAsked.at(-1)?.context.principal, { permission: 'update' })
    const reader = await office.token('reader')
    for (const [path, body, update] of [
      [TAGS, { name: 'x' }, { color: null }],
      [FIELDS, { ...department, field_name: 'x' }, { is_required: true }],
    ] as const) {
      for (const read of [path, `${path}/1`]) {
        t.equal((await office.callWithToken(reader, 'GET', read)).status, 200, read)
        t.equal(statusAndCode(await office.harness.call('GET', read)), '401 UNAUTHORIZED', read)
      }
      for (const [method, target, sent] of [
        ['POST', path, body],
        ['PUT', `${path}/1`, update],
        ['DELETE', `${path}/1`, undefined],
      ] as const) {
        const refused = await office.callWithToken(reader, method, target, sent)
        t.equal(statusAndCode(refused), '403 INSUFFICIENT_PERMISSIONS', `${method} ${target}`)
        t.equal(statusAndCode(await office.harness.call(method, target, sent)), '401 UNAUTHORIZED')
      }
    }
  },
)

t.test('invalid fields are refused and named, in the language asked for', async t => {
  const office = await startOffice(t)
  const manager = await office.token('manager')
  await office.callWithToken(manager, 'POST', TAGS, production)
  await office.callWithToken(manager, 'POST', FIELDS, department)
  const zh = { 'accept-language': 'zh' }
  for (const [path, body, field, reason] of [
    [TAGS, {}, 'name', '缺少该字段'],
    [TAGS, { name: '' }, 'name', '不能为空'],
    [TAGS, { name: '=x' }, 'name', '标签必须以键开头'],
    [TAGS, { name: 'a\u0000' }, 'name', '不能包含控制字符'],
    [TAGS, { name: 'a', color: 'red' }, 'color', '必须是形如#ff0000的颜色'],
    [TAGS, { name: 'a', colour: '#ff0000' }, 'colour', '未知字段'],
    [FIELDS, { ...department, entity_type: 'vrf' }, 'entity_type', '必须是以下之一：ip, subnet'],
    [
      FIELDS,
      { ...department, field_options: ['a'] },
      'field_options',
      '只有下拉选择类型可以有选项',
    ],
    [
      FIELDS,
      { ...department, field_type: 'select' },
      'field_options',
      '下拉选择类型至少需要一个选项',
    ],
    [
      FIELDS,
      { ...department, field_type: 'select', field_options: ['a', 'a'] },
      'field_options',
      '选项不能重复',
    ],
  ] as const) {
    const answer = await office.callWithToken(manager, 'POST', path, body, zh)
    const label = JSON.stringify(body)
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', label)
    t.strictSame(answer.json.error.details, { field, reason }, label)
    t.equal(answer.json.error.message, '请求参数无效', label)
  }
  for (const [path, body, code, chinese] of [
    [TAGS, production, 'TAG_EXISTS', '标签名称已存在'],
    [FIELDS, department, 'CUSTOM_FIELD_EXISTS', '自定义字段已存在'],
  ] as const) {
    const twice = await office.callWithToken(manager, 'POST', path, body, zh)
    t.equal(statusAndCode(twice), `422 ${code}`)
    t.match(twice.json.error, { message: chinese, details: { existing_id: 1 } })
    for (const id of ['99', '0', 'x', 'tag-1'])
      for (const [method, update] of [
        ['GET', undefined],
        ['PUT', path === TAGS ? { color: null } : { is_required: true }],
        ['DELETE', undefined],
      ] as const) {
        const answer = await office.callWithToken(manager, method, `${path}/${id}`, update)
        t.equal(statusAndCode(answer), '404 RESOURCE_NOT_FOUND', `${method} ${path}/${id}`)
      }
  }
})

t.test(
  'the unauthenticated audit log of /api/v1 hides tags, custom fields and settings',
  async t => {
    const office = await startOffice(t)
    const admin = await office.token('admin')
    await office.callWithToken(admin, 'POST', TAGS, production)
    await office.callWithToken(admin, 'POST', FIELDS, department)
    await office.callWithToken(admin, 'PUT', '/api/system/config', { smtp_port: 25 })
    const { text } = await office.harness.call('GET', '/api/v1/audit')
    t.notMatch(text, /tag|production|department|smtp/)
    const actions = office.harness.gateway.changes().map(({ action }) => action)
    t.strictSame(actions.slice(-3), ['tag.created', 'custom-field.created', 'settings.updated'])
  },
)

t.test('a retry with the same idempotency key gets the same response', async t => {
  const office = await startOffice(t)
  const manager = await office.token('manager')
  const key = { 'idempotency-key': 'k-1' }
  const first = await office.callWithToken(manager, 'POST', TAGS, production, key)
  const again = await office.callWithToken(manager, 'POST', TAGS, production, key)
  t.strictSame([again.status, again.text], [201, first.text])
  t.equal((await office.callWithToken(manager, 'GET', TAGS)).json.data.length, 1)
})
