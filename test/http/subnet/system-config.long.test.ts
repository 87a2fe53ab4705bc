// `/api/system/config`: the settings are for admins only, and the SMTP password is never revealed.
// `office` is a test server with the users admin, manager and reader; `office.as(token, ...)` sends a request to it.

import { Sealer, SMTP_PASSWORD_PURPOSE, systemRandom } from '../../../src/auth/index.js'
import { openSerializedDatabase } from '../../../src/store/open.js'
import { readSessions } from '../../../src/store/tables/session-rows.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { taggedRevision } from '../tagged-revision.js'
import { startOffice, statusAndCode } from './office.js'

const PATH = '/api/system/config'
const UPDATE = { type: 'settings.update', ifRevision: null } as const
const defaults = {
  smtp_host: null,
  smtp_port: 587,
  smtp_user: null,
  smtp_password: null,
  smtp_from: null,
  alert_email: null,
  backup_retention_days: 30,
}
/** A sample request body. */
const example = {
  smtp_host: 'smtp.example.com',
  smtp_port: 587,
  alert_email: 'admin@example.com',
  backup_retention_days: 30,
}

t.test('settings have defaults, can be partly updated, and are reset by null', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const fresh = await office.callWithToken(admin, 'GET', PATH)
  t.strictSame([fresh.status, fresh.json], [200, { ...defaults, ...taggedRevision(fresh) }])
  const ifMatch = { 'if-match': String(fresh.headers.get('etag')) }
  const changed = await office.callWithToken(admin, 'PUT', PATH, example, ifMatch)
  t.strictSame(
    [changed.status, changed.json],
    [200, { ...defaults, ...example, ...taggedRevision(changed) }],
  )
  t.equal(
    statusAndCode(await office.callWithToken(admin, 'PUT', PATH, example, ifMatch)),
    '412 REVISION_MISMATCH',
  )
  const changedAgain = await office.callWithToken(admin, 'PUT', PATH, {
    backup_retention_days: 7,
    smtp_host: null,
  })
  t.strictSame(changedAgain.json, {
    ...defaults,
    ...example,
    backup_retention_days: 7,
    smtp_host: null,
    ...taggedRevision(changedAgain),
  })
  const read = await office.callWithToken(admin, 'GET', PATH)
  t.strictSame(read.json, changedAgain.json)
  t.equal(read.headers.get('etag'), changedAgain.headers.get('etag'))
  const ifNoneMatch = { 'if-none-match': String(read.headers.get('etag')) }
  t.equal((await office.callWithToken(admin, 'GET', PATH, undefined, ifNoneMatch)).status, 304)
})

t.test(
  'the settings can be sent back as they were read: the masked password changes nothing',
  async t => {
    const office = await startOffice(t)
    const admin = await office.token('admin')
    await office.callWithToken(admin, 'PUT', PATH, { smtp_user: 'ipam', smtp_password: 'hunter2' })
    const { json } = await office.callWithToken(admin, 'GET', PATH)
    t.match(json, { smtp_user: 'ipam', smtp_password: '********' })
    t.strictSame((await office.callWithToken(admin, 'PUT', PATH, json)).json, json)
    const settings = () => office.harness.gateway.store.reads.catalogue().settings()
    t.equal(settings().smtpPassword, 'hunter2')
    const cleared = await office.callWithToken(admin, 'PUT', PATH, { smtp_password: null })
    t.equal(cleared.json.smtp_password, null)
    t.equal(settings().smtpPassword, null)
    t.equal((await office.callWithToken(admin, 'PUT', PATH, json)).status, 200, 'an older copy too')
  },
)

t.test(
  'with a cluster secret no command holds the password in plaintext, however long it is',
  async t => {
    const harness = new Harness(await openGateway(t))
    harness.sealer = new Sealer('a secret for tests only', systemRandom)
    const office = await startOffice(t, {}, harness)
    const { gateway, sealer } = office.harness
    const admin = await office.token('admin')
    const settings = () => gateway.store.reads.catalogue().settings()
    for (const password of ['hunter2', '\u{1f511}'.repeat(512), 'sealed.1.no.thing']) {
      const update = { smtp_password: password }
      const changed = await office.callWithToken(admin, 'PUT', PATH, update, {
        'idempotency-key': 'k-1',
      })
      t.match(changed, { status: 200, json: { smtp_password: '********' } }, changed.text)
      const stored = settings().smtpPassword as string
      t.equal(
        sealer.open(stored, SMTP_PASSWORD_PURPOSE),
        'hunter2',
        'the idempotency key replays the first request',
      )
      t.equal((await office.callWithToken(admin, 'PUT', PATH, update)).status, 200)
      t.equal(sealer.open(settings().smtpPassword as string, SMTP_PASSWORD_PURPOSE), password)
      await office.callWithToken(admin, 'PUT', PATH, { smtp_password: '********' })
      t.equal(
        sealer.open(settings().smtpPassword as string, SMTP_PASSWORD_PURPOSE),
        password,
        'the mask changes nothing',
      )
      // Go back to the first password for the next round.
      gateway.apply({ ...UPDATE, set: { smtpPassword: stored } })
    }
    t.notMatch(JSON.stringify(gateway.submitsAsked), 'hunter2')
    const tooLong = await office.callWithToken(admin, 'PUT', PATH, {
      smtp_password: 'x'.repeat(513),
    })
    t.equal(statusAndCode(tooLong), '422 INVALID_REQUEST')
  },
)

t.test('only admins read and change the settings', async t => {
  const office = await startOffice(t)
  for (const name of ['manager', 'reader']) {
    const token = await office.token(name)
    for (const [method, body] of [['GET'], ['PUT', example]] as const) {
      const answer = await office.callWithToken(token, method, PATH, body)
      t.equal(statusAndCode(answer), '403 INSUFFICIENT_PERMISSIONS', `${name} ${method}`)
    }
  }
  t.equal(statusAndCode(await office.harness.call('GET', PATH)), '401 UNAUTHORIZED')
  t.equal(statusAndCode(await office.harness.call('PUT', PATH, example)), '401 UNAUTHORIZED')
})

t.test('invalid fields are refused and named; a password is not echoed', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  for (const [body, field] of [
    [{}, undefined],
    [{ smtp_tls: true }, 'smtp_tls'],
    [{ smtp_host: '' }, 'smtp_host'],
    [{ smtp_host: 'no host' }, 'smtp_host'],
    [{ smtp_host: '300.1.1.1' }, 'smtp_host'],
    [{ smtp_port: 0 }, 'smtp_port'],
    [{ smtp_port: 65_536 }, 'smtp_port'],
    [{ smtp_port: '587' }, 'smtp_port'],
    [{ smtp_from: 'nowhere' }, 'smtp_from'],
    [{ alert_email: 'a@' }, 'alert_email'],
    [{ backup_retention_days: 0 }, 'backup_retention_days'],
    [{ smtp_password: 'hunter2\nhunter2' }, 'smtp_password'],
    [{ smtp_password: '' }, 'smtp_password'],
    [{ smtp_password: 5 }, 'smtp_password'],
  ] as const) {
    const answer = await office.callWithToken(admin, 'PUT', PATH, body)
    const row = JSON.stringify(body)
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', row)
    t.equal(answer.json.error.details.field, field ?? 'body', row)
    t.notMatch(answer.text, 'hunter2')
  }
  t.strictSame((await office.callWithToken(admin, 'GET', PATH)).json, { ...defaults, revision: 0 })
  const zh = { 'accept-language': 'zh' }
  const answer = await office.callWithToken(admin, 'PUT', PATH, { smtp_host: 'no host' }, zh)
  t.strictSame(answer.json.error.details, { field: 'smtp_host', reason: '必须是主机名或IP地址' })
})

t.test('the password appears in no log, history, response or stored outcome', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const key = { 'idempotency-key': 'k-1' }
  const texts: string[] = []
  for (const password of ['hunter2-one', 'hunter2-two'])
    texts.push(
      (await office.callWithToken(admin, 'PUT', PATH, { smtp_password: password }, key)).text,
    )
  texts.push((await office.callWithToken(admin, 'GET', PATH)).text)
  office.harness.gateway.failure = new Error('broken')
  texts.push(
    (await office.callWithToken(admin, 'PUT', PATH, { smtp_password: 'hunter2-three' })).text,
  )
  const { gateway } = office.harness
  const state = openSerializedDatabase(gateway.store.serialize(), 1 << 20)
  t.teardown(() => void state.close())
  const outcomes = readSessions(state).map(session => [...session.outcomes])
  const logged = JSON.stringify(office.harness.logged, (_, value) =>
    value instanceof Error ? `${value.stack}` : value,
  )
  t.ok(office.harness.logged.some(({ level }) => level === 'error'))
  t.notMatch(
    [...texts, JSON.stringify([gateway.changes(), outcomes]), logged].join('\n'),
    'hunter2',
  )
})

t.test('an admin can send a test mail, and gets the error if it fails', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  t.strictSame((await office.callWithToken(admin, 'POST', `${PATH}/test`)).json, {
    error_message: null,
  })
  office.harness.testDeliveryError = 'smtp_host and alert_email are not set'
  t.strictSame((await office.callWithToken(admin, 'POST', `${PATH}/test`)).json, {
    error_message: 'smtp_host and alert_email are not set',
  })
  t.equal(
    (await office.callWithToken(await office.token('manager'), 'POST', `${PATH}/test`)).status,
    403,
  )
})
