// `/ipam/preferences`: a JSON document per user, merged over the defaults.
import { t } from '../../support/tap.js'
import { startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/preferences'
const defaults = {
  saved_filters: [],
  dashboard_layout: {
    widgets: ['utilization', 'recent_activity', 'top_countries'],
    refresh_interval: 300,
  },
  notification_settings: {
    email_enabled: false,
    in_app_enabled: true,
    severity_threshold: 'warning',
  },
  theme_preference: 'pacific-blue',
}

t.test('a user without preferences has the defaults', async t => {
  const ipam = await startIpam(t)
  t.strictSame((await ipam.callAs('reader', 'GET', PATH)).json, defaults)
  t.equal(statusAndCode(await ipam.office.harness.call('GET', PATH)), '401 unauthorized')
})

t.test('changes are merged into earlier ones, over the defaults', async t => {
  const ipam = await startIpam(t)
  const put = (body: object) => ipam.callAs('reader', 'PUT', PATH, body)
  const stored = async (name = 'reader') => (await ipam.callAs(name, 'GET', PATH)).json
  t.strictSame((await put({ dashboard_layout: { widgets: ['forecast'] } })).json, {
    success: true,
    updated_at: '2025-11-12T10:00:00Z',
  })
  await put({ dashboard_layout: { refresh_interval: 600 }, theme_preference: 'ocean-depths' })
  const changed = {
    ...defaults,
    dashboard_layout: { widgets: ['forecast'], refresh_interval: 600 },
    theme_preference: 'ocean-depths',
  }
  t.strictSame(await stored(), changed)
  t.strictSame(await stored('other'), defaults, 'other users are unaffected')

  await put({ theme_preference: null, dashboard_layout: { widgets: null }, mine: { a: [1] } })
  t.strictSame(await stored(), {
    ...defaults,
    dashboard_layout: { ...defaults.dashboard_layout, refresh_interval: 600 },
    mine: { a: [1] },
  })
  await put({ dashboard_layout: null })
  t.strictSame((await stored()).dashboard_layout, defaults.dashboard_layout)
})

t.test('filters are shown with the preferences, and are not set through them', async t => {
  const ipam = await startIpam(t)
  const filter = { name: 'Full', criteria: { utilization_min: 80 } }
  const made = (await ipam.callAs('reader', 'POST', '/ipam/preferences/filters', filter)).json
  const { saved_filters } = (await ipam.callAs('reader', 'GET', PATH)).json
  t.strictSame(saved_filters, [{ ...made, criteria: filter.criteria }])
  const refused = await ipam.callAs('reader', 'PUT', PATH, { saved_filters: [] })
  t.equal(statusAndCode(refused), '400 validation_error')
  t.match(refused.json.details, { saved_filters: /preferences\/filters/ })
})

t.test('preferences that are too large, too deep or of the wrong type are refused', async t => {
  const ipam = await startIpam(t)
  const put = (body: unknown) => ipam.callAs('reader', 'PUT', PATH, body)
  // Just over half of the size limit.
  const half = 'x'.repeat(26_000)
  t.equal((await put({ notes: half })).status, 200)
  t.equal(statusAndCode(await put({ more: half })), '400 validation_error', 'too large once merged')
  t.equal(
    statusAndCode(await put({ more: `${half}${half}` })),
    '400 validation_error',
    'too large by itself',
  )
  for (const body of [
    [],
    'text',
    { dashboard_layout: 'wide' },
    { theme_preference: 7 },
    { mine: JSON.parse(`${'[{"a":'.repeat(20)}null${'}]'.repeat(20)}`) },
  ])
    t.equal(statusAndCode(await put(body)), '400 validation_error', JSON.stringify(body))
  const deep = `{"mine":${'['.repeat(100_000)}${']'.repeat(100_000)}}`
  t.equal(
    statusAndCode(await put(deep)),
    '400 validation_error',
    'deep enough to overflow the stack',
  )
  const { json } = await ipam.callAs('reader', 'GET', PATH)
  t.strictSame(json, { ...defaults, notes: half }, 'none of the refused changes was stored')
})
