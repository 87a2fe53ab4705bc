// The reason for an invalid value has a code and fields, also when its refusal comes back from the store.
import { invalid, reasonOfRefusal } from '../../src/ledger/index.js'
import {
  because,
  type ReasonCode,
  reasonWith,
  storedReason,
  withSubject,
} from '../../src/lib/index.js'
import { reasonTemplates } from '../../src/lib/reasons/templates.js'
import { t } from '../support/tap.js'
import { startOffice } from './subnet/office.js'

t.test('every reason is found again by its stored text', async t => {
  for (const [code, template] of Object.entries(reasonTemplates)) {
    const names = template.match(/(?<=\{)\w+(?=\})/g) ?? []
    const values = Object.fromEntries(names.map((name, at) => [name, at + 7]))
    const reason = reasonWith(code as ReasonCode, values)
    t.strictSame(storedReason(reason.text), reason, code)
  }
  const withIt = withSubject(because('at-least', { min: -0.5 }))
  t.strictSame(storedReason(withIt.text), withIt)
  t.equal(storedReason('must be at most 5 labels').code, null)
})

t.test('a refusal has only the text of its reason', async t => {
  const reason = because('characters-max', { max: 5 })
  const { refusal } = invalid('name', 'abcdef', reason)
  t.equal(
    JSON.stringify(refusal),
    '{"code":"invalid","field":"name","value":"abcdef","reason":"must have at most 5 characters"}',
  )
  t.equal(refusal.code === 'invalid' && reasonOfRefusal(refusal), reason)
})

t.test('a retry under /api gets the same Chinese and the same code', async t => {
  const office = await startOffice(t)
  const token = await office.token('admin')
  const headers = { 'accept-language': 'zh', 'idempotency-key': 'once' }
  const body = { network: '10.0.0.0/24', tags: ['site=a', 'site=b'] }
  for (const isRetry of [false, true]) {
    const answer = await office.callWithToken(token, 'POST', '/api/subnets', body, headers)
    t.equal(answer.headers.has('ipam-original-revision'), isRetry)
    t.strictSame(answer.json.error.details, { field: 'tags', reason: '键site有两个值' })
    t.strictSame(JSON.parse(String(answer.headers.get('ipam-why'))), {
      why: { code: 'tag-twice', fields: { key: 'site' }, text: 'the key site has two values' },
      value: 'site=b',
    })
  }
})

t.test('the header takes any characters, and is left out if it is long', async t => {
  const office = await startOffice(t)
  const token = await office.token('admin')
  const post = (body: object) => office.callWithToken(token, 'POST', '/api/tags', body)
  const short = await post({ name: 'a', color: '红\n' })
  t.match(JSON.parse(String(short.headers.get('ipam-why'))), {
    why: { code: 'colour' },
    value: '红\n',
  })
  const key = '键'.repeat(97)
  const long = await office.callWithToken(token, 'POST', '/api/subnets', {
    network: '10.0.0.0/24',
    tags: [`${key}=a`, `${key}=b`],
  })
  t.equal(long.headers.get('ipam-reason'), 'invalid')
  t.notOk(long.headers.get('ipam-why'))
})

t.test('/api/v1 has the reason in its body, also that of a step', async t => {
  const office = await startOffice(t)
  const token = await office.token('admin')
  const post = (path: string, body: object) => office.callWithToken(token, 'POST', path, body)
  const missing = await post('/api/v1/vrfs', {})
  t.strictSame(missing.json.why, { code: 'missing', fields: {}, text: 'it is missing' })
  await post('/api/v1/networks', { cidr: '10.0.0.0/24' })
  const step = await post('/api/v1/transactions', { steps: [{ allocate: { ip: '10.0.0.255' } }] })
  t.equal(step.json.why.code, 'broadcast-address')
  t.equal(step.json.error, `Step 0 was refused, so nothing was done. ${step.json.step_error}`)
})
