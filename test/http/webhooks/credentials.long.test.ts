// A webhook's Authorization header and secret URL through the APIs, and who may ask for alerts.
import { t } from '../../support/tap.js'
import { startIpam } from '../region/ipam.js'

const PATH = '/api/v1/webhooks'
const HOOK = `${PATH}/webhook-1`
const url = 'http://127.0.0.1:9/hook'

t.test('the Authorization header is never returned, and a new URL removes it', async t => {
  const ipam = await startIpam(t)
  const ask = ipam.callAs.bind(ipam, 'manager')
  const hasHeaderAfter = async (body: object) =>
    (await ask('PATCH', HOOK, body)).json.has_authorization
  const created = await ask('POST', PATH, { url, authorization: 'Bearer hidden' })
  t.equal(created.json.has_authorization, true)
  t.notMatch(JSON.stringify(created.json), /hidden/)
  t.equal(await hasHeaderAfter({ url, description: 'the same URL' }), true)
  t.equal(await hasHeaderAfter({ url: `${url}2` }), false)
  t.equal(await hasHeaderAfter({ url, authorization: 'Bearer hidden' }), true)
  t.equal(await hasHeaderAfter({ authorization: null }), false)
  for (const [authorization, cause] of [
    ['Bearer hidden\r\nX-Other: 1', /one line of ASCII/],
    ['Bearer hidden’', /one line of ASCII/],
    [' ', /one line of ASCII/],
    ['Authorization: Bearer hidden', /only the header's value/],
    ['hidden'.repeat(700), /4096/],
  ] as const) {
    const { status, json } = await ask('PATCH', HOOK, { authorization })
    t.match([status, json.error], [400, cause])
    t.notMatch(JSON.stringify(json), /hidden/)
  }

  const regional = { webhook_url: url, events: ['region.created'], authorization: 'Basic aGk=' }
  const { json: made } = await ask('POST', '/ipam/webhooks', regional)
  const moved = await ask('PATCH', `/ipam/webhooks/${made.webhook_id}`, { webhook_url: `${url}2` })
  t.strictSame([made.has_authorization, moved.json.has_authorization], [true, false])
})

t.test("the URL of a webhook in Slack's format is a secret", async t => {
  const ipam = await startIpam(t)
  const ask = ipam.callAs.bind(ipam, 'manager')
  const fields = { url: `${url}/hidden?key=hidden`, format: 'slack', authorization: 'Bearer abc' }
  const { secret_key: _, ...shown } = (await ask('POST', PATH, fields)).json
  t.has(shown, { url: 'http://127.0.0.1:9/***', format: 'slack' })
  t.strictSame((await ask('PATCH', HOOK, shown)).json, shown, 'sending it back changes nothing')
  t.strictSame((await ask('PATCH', HOOK, { url: fields.url })).json, shown, 'nor does the same URL')
  t.match((await ask('PATCH', HOOK, { format: 'json' })).json.error, /together with the url/)
  t.match((await ask('PATCH', HOOK, { ...shown, format: 'json' })).json.error, /whole URL/)
  const copy = await ask('POST', PATH, { url: shown.url, format: 'slack' })
  t.match(copy.json.error, /whole URL/, 'the shown URL cannot be copied to a new webhook')
  const moved = await ask('PATCH', HOOK, { url: `${url}/hidden-too` })
  t.strictSame(moved.json, { ...shown, has_authorization: false, revision: moved.json.revision })
  const history = await ipam.callAs('admin', 'GET', '/api/audit-logs')
  t.match(JSON.stringify(history.json), /127\.0\.0\.1:9\/\*\*\*/)
  t.notMatch(JSON.stringify(history.json), /hidden|sealed/)
  t.has((await ask('PATCH', HOOK, { url, format: 'json' })).json, { url, format: 'json' })

  // Nothing is sent in these tests, so this URL is only stored.
  const forgotten = await ask('POST', PATH, {
    url: 'https://hooks.slack.com/services/T0/B0/hidden',
  })
  t.has(forgotten.json, { url: 'https://hooks.slack.com/***', format: 'slack' })
})

t.test("only an admin's webhook can ask for alerts", async t => {
  const ipam = await startIpam(t)
  const actions = ['alert_raised', 'alert_escalated']
  const refused = await ipam.callAs('manager', 'POST', PATH, { url, actions })
  t.match([refused.status, refused.json.error], [400, /only if an admin owns/])
  await ipam.callAs('manager', 'POST', PATH, { url })
  const byAdmin = await ipam.callAs('admin', 'PATCH', HOOK, { actions: ['alert.*'] })
  t.equal(byAdmin.status, 400, 'the owner counts, not the editor')
  t.has((await ipam.callAs('admin', 'POST', PATH, { url, actions })).json, { actions })
})

t.test("a resend needs the owner's access, and tells only those who see the webhook", async t => {
  const ipam = await startIpam(t)
  const regional = { webhook_url: url, events: ['region.created'] }
  const created = await ipam.callAs('manager', 'POST', '/ipam/webhooks', regional)
  const users: { id: number; username: string }[] = (
    await ipam.callAs('admin', 'GET', '/api/users')
  ).json.data
  for (const [name, role] of [
    ['manager', 'user'],
    ['other', 'manager'],
  ]) {
    const user = users.find(({ username }) => username === name)
    t.equal((await ipam.callAs('admin', 'PUT', `/api/users/${user?.id}`, { role })).status, 200)
  }
  const path = `/ipam/webhooks/${created.json.webhook_id}`
  const resend = { is_active: true, resend_missed: true }
  t.match(JSON.stringify((await ipam.callAs('admin', 'PATCH', path, resend)).json), /right-lost/)
  t.equal((await ipam.callAs('other', 'PATCH', path, resend)).status, 404)
})
