// Notification rules (utilization thresholds for regions or countries): creation, validation, updates and deletion.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/notifications/rules'

async function startWithRegions(t: Test) {
  const ipam = await startIpam(t)
  const regions = [
    ipam.uuid('region', ipam.addRegion(5, 1)),
    ipam.uuid('region', ipam.addRegion(5, 2)),
  ]
  return { ipam, regions }
}

const createRule = (ipam: IpamHarness, conditions: object, more = {}) =>
  ipam.callAs('reader', 'POST', PATH, { rule_name: 'High utilization', conditions, ...more })
const listRules = async (ipam: IpamHarness, name = 'reader') =>
  (await ipam.callAs(name, 'GET', PATH)).json.rules

t.test('a rule has a threshold, the resources it watches, and a severity', async t => {
  const { ipam, regions } = await startWithRegions(t)
  const [region] = regions
  const minimal = await createRule(ipam, { utilization_threshold: 80.5 })
  t.equal(minimal.status, 201)
  t.match(minimal.json, {
    rule_id: /^[0-9a-f-]{36}$/,
    rule_name: 'High utilization',
    conditions: { utilization_threshold: 80.5 },
    notification_channels: ['in_app'],
    severity: 'warning',
    is_active: true,
    last_triggered: null,
    created_at: '2025-11-12T10:00:00Z',
  })
  t.strictSame(Object.keys(minimal.json.conditions), ['utilization_threshold'])
  const conditions = { utilization_threshold: 90, resource_type: 'region', resource_ids: [region] }
  const more = { severity: 'critical', notification_channels: ['in_app'] }
  const regional = await createRule(ipam, conditions, more)
  t.match(regional.json, { conditions, severity: 'critical' })
  const countryConditions = {
    utilization_threshold: 0,
    resource_type: 'country',
    resource_ids: ['US', 'in'],
  }
  const countries = await createRule(ipam, countryConditions)
  t.strictSame(countries.json.conditions, { ...countryConditions, resource_ids: ['US', 'IN'] })
  t.strictSame(
    (await listRules(ipam)).map(({ rule_id }: { rule_id: string }) => rule_id),
    [countries, regional, minimal].map(({ json }) => json.rule_id),
  )
  t.strictSame(await listRules(ipam, 'other'), [])
})

t.test('details name each invalid field once, including nested fields', async t => {
  const { ipam } = await startWithRegions(t)
  const detailsOf = async (body: object) =>
    (await ipam.callAs('reader', 'POST', PATH, body)).json.details
  t.strictSame(await detailsOf({ rule_name: 'Full', conditions: {} }), {
    'conditions.utilization_threshold': 'It is missing',
  })
  const withUnknownField = { utilization_threshold: 80, colour: 'red' }
  t.strictSame(
    await detailsOf({ rule_name: '', conditions: withUnknownField, notification_channels: [] }),
    {
      rule_name: 'Must not be empty',
      'conditions.colour': 'It is not known here',
      notification_channels: 'Must not be empty',
    },
  )
  const withDuplicateId = {
    utilization_threshold: 80,
    resource_type: 'country',
    resource_ids: ['US', 'US'],
  }
  t.strictSame(await detailsOf({ rule_name: 'Full', conditions: withDuplicateId }), {
    'conditions.resource_ids': 'No two of its items may be the same',
  })
  t.strictSame(await detailsOf([]), { body: 'Must be object' })
})

t.test('invalid conditions are refused', async t => {
  const { ipam, regions } = await startWithRegions(t)
  const threshold = { utilization_threshold: 80 }
  for (const [conditions, expected] of [
    [{}, '400 validation_error'],
    [{ utilization_threshold: -1 }, '400 validation_error'],
    [{ utilization_threshold: 100.1 }, '400 validation_error'],
    [{ ...threshold, resource_type: 'host' }, '400 validation_error'],
    [{ ...threshold, resource_ids: regions }, '400 validation_error'],
    [{ ...threshold, resource_type: 'region', resource_ids: ['US'] }, '404 not_found'],
    [
      { ...threshold, resource_type: 'region', resource_ids: [ipam.uuid('region', 99)] },
      '404 not_found',
    ],
    [{ ...threshold, resource_type: 'country', resource_ids: ['Atlantis'] }, '404 not_found'],
    [{ ...threshold, free: 7 }, '400 validation_error'],
  ] as const)
    t.equal(statusAndCode(await createRule(ipam, conditions)), expected, JSON.stringify(conditions))
  for (const more of [
    { notification_channels: ['email'] },
    { notification_channels: [] },
    { severity: 'loud' },
    { rule_name: '' },
    { rule_name: '  ' },
  ]) {
    const reply = await createRule(ipam, threshold, more)
    t.equal(statusAndCode(reply), '400 validation_error', JSON.stringify(more))
    const [field = ''] = Object.keys(more)
    t.match(Object.keys(reply.json.details).join(), field)
  }
  const high = await createRule(ipam, { utilization_threshold: 100.1 })
  t.strictSame(high.json.details, {
    'conditions.utilization_threshold': 'Must be between 0 and 100',
  })
})

t.test('an update keeps the fields it does not mention', async t => {
  const { ipam, regions } = await startWithRegions(t)
  const [one, two] = regions
  const made = await createRule(ipam, {
    utilization_threshold: 80,
    resource_type: 'region',
    resource_ids: [one],
  })
  const path = `${PATH}/${made.json.rule_id}`
  const change = (body: object, name = 'reader') => ipam.callAs(name, 'PATCH', path, body)
  ipam.gateway.timeMs += 60_000
  const changed = await change({ is_active: false, conditions: { utilization_threshold: 90 } })
  t.strictSame(changed.json, { success: true, updated_at: '2025-11-12T10:01:00Z' })
  const conditions = { utilization_threshold: 90, resource_type: 'region', resource_ids: [one] }
  t.match(await listRules(ipam), [{ rule_name: 'High utilization', is_active: false, conditions }])

  await change({ rule_name: 'Other', conditions: { resource_ids: [one, two] } })
  t.match(await listRules(ipam), [{ rule_name: 'Other', conditions: { resource_ids: [one, two] } }])
  for (const resource_type of ['country', null]) {
    const { json } = await change({ conditions: { resource_type } })
    t.match(json, { error: 'validation_error', message: /resources of type region/ })
  }
  await change({ conditions: { resource_type: 'country', resource_ids: ['GB'] } })
  t.match(await listRules(ipam), [
    { conditions: { resource_type: 'country', resource_ids: ['GB'], utilization_threshold: 90 } },
  ])
  await change({ conditions: { resource_type: null, resource_ids: null } })
  t.strictSame((await listRules(ipam))[0].conditions, { utilization_threshold: 90 })

  t.equal(statusAndCode(await change({})), '400 validation_error')
  t.equal(
    statusAndCode(await change({ is_active: true }, 'other')),
    '404 not_found',
    "another user's rule",
  )
  t.equal(
    statusAndCode(await change({ is_active: true }, 'admin')),
    '404 not_found',
    'even for an admin',
  )
})

t.test('a rule is deleted by whoever made it, or an admin', async t => {
  const { ipam } = await startWithRegions(t)
  const conditions = { utilization_threshold: 80 }
  for (const name of ['reader', 'admin']) {
    const path = `${PATH}/${(await createRule(ipam, conditions)).json.rule_id}`
    t.equal(statusAndCode(await ipam.callAs('other', 'DELETE', path)), '404 not_found')
    t.equal((await ipam.callAs(name, 'DELETE', path)).status, 204, name)
    t.equal(statusAndCode(await ipam.callAs(name, 'DELETE', path)), '404 not_found')
  }
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', `${PATH}/none`)), '404 not_found')
  t.strictSame(await listRules(ipam), [])
})
