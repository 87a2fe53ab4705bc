// What each role may see and do, as docs/reference/permissions.md says it: history shows no more than a thing's own routes.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { actionNames } from '../../../src/http/history/actions.js'
import type { EntityKind } from '../../../src/ledger/index.js'
import { isForEveryone } from '../../../src/service/history/changes/readers.js'
import { projectRoot } from '../../support/processes.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const page = readFileSync(join(projectRoot(), 'docs/reference/permissions.md'), 'utf8')

async function start(t: Test, auth: 'open' | 'required' = 'required') {
  const gateway = await StoreGateway.open()
  const office = await startOffice(t, { auth }, new Harness(gateway))
  t.teardown(() => gateway.store.close())
  await office.addUser('ben', 'manager')
  const signIn = async (name: string) => {
    const token = await office.token(name)
    return (method: string, path: string, body?: object) =>
      office.callWithToken(token, method, path, body)
  }
  return { harness: office.harness, signIn }
}

/** Each value that only some may read has the word `private` in it. */
const bensThings = {
  '/ipam/webhooks': { webhook_url: 'http://127.0.0.1/?private-hook', events: ['host.updated'] },
  '/api/auth/permanent-tokens': { description: 'private-token' },
  '/ipam/shares': { resource_type: 'country', resource_id: 'US', description: 'private-share' },
  '/ipam/preferences/filters': { name: 'private-filter', criteria: {} },
}

function privateWordsIn(text: string): string[] {
  return [...new Set(text.match(/private-\w+|ben@example\.com/g))].sort()
}

t.test('values in history are shown only to those who may read the thing', async t => {
  const { harness, signIn } = await start(t)
  const [admin, ben] = [await signIn('admin'), await signIn('ben')]
  for (const [path, body] of Object.entries(bensThings))
    t.equal((await ben('POST', path, body)).status, 201, path)
  for (const smtp_user of ['private-mail', null])
    t.equal((await admin('PUT', '/api/system/config', { smtp_user })).status, 200)
  const shared = ['ben@example.com', 'private-hook', 'private-share', 'private-token']
  for (const [call, expected] of [
    [admin, [...shared, 'private-mail']],
    [ben, [...shared, 'private-filter']],
  ] as const)
    t.same(privateWordsIn((await call('GET', '/api/audit-logs')).text), [...expected].sort())

  const manager = await signIn('manager')
  const { json } = await manager('GET', '/api/audit-logs?entity_type=webhook')
  t.match(json.data, [{ user_name: 'ben', action: 'CREATE' }], 'who did what stays')
  t.strictSame([json.data[0].old_values, json.data[0].new_values], [null, {}])

  const { paths } = (await harness.call('GET', '/openapi.json')).json
  const lists = Object.keys(paths).filter(path => paths[path].get && !/\{|watch/.test(path))
  t.ok(lists.includes('/api/audit-logs') && lists.includes('/api/v1/audit'))
  for (const call of [manager, await signIn('reader')])
    for (const path of lists) t.same(privateWordsIn((await call('GET', path)).text), [], path)
})

t.test('the watch and the histories of addresses list only what everyone may read', async t => {
  const kindOf: { readonly [noun: string]: EntityKind } = {
    effects: 'cluster',
    clock: 'cluster',
    member: 'cluster',
    invitation: 'cluster',
    work: 'cluster',
    dhcp: 'cluster',
    site: 'cluster',
    pool: 'network',
  }
  for (const [action, names] of Object.entries(actionNames)) {
    if (names.event === undefined && names.addressHistory === undefined) continue
    const [noun = ''] = action.split('.')
    t.ok(isForEveryone({ entity: kindOf[noun] ?? (noun as EntityKind) }), action)
  }
})

t.test('a reader may export and share, and the reference says so', async t => {
  const { harness, signIn } = await start(t)
  const reader = await signIn('reader')
  t.equal((await reader('GET', '/api/v1/export?format=csv')).status, 200)
  const share = await reader('POST', '/ipam/shares', bensThings['/ipam/shares'])
  t.equal((await harness.call('GET', new URL(share.json.share_url).pathname)).status, 200)
  const report = { report_type: 'inventory', format: 'csv' }
  t.equal((await reader('POST', '/api/reports/export', report)).status, 403)
  t.match(page, /^\| `user` \|.*`\/api\/v1\/export`.*`\/ipam\/shares`/m)
  t.match(page, /^\| `manager` \|.*`\/api\/reports\/export`/m)
})

t.test("open mode opens NetBox's endpoints, and the reference says so", async t => {
  const { harness } = await start(t, 'open')
  const section = page.slice(page.indexOf('## Requests without authentication'))
  for (const list of ['ipam/prefixes', 'tenancy/tenants', 'dcim/sites', 'extras/tags']) {
    t.equal((await harness.call('GET', `/api/${list}/`)).status, 200, list)
    t.match(section, `\`/api/${list.split('/')[0]}\``)
  }
  const created = await harness.call('POST', '/api/ipam/prefixes/', { prefix: '10.0.0.0/24' })
  t.equal(created.status, 201)
  for (const path of ['/api/subnets', '/ipam/regions', '/api/v1/ipam/regions'])
    t.equal((await harness.call('GET', path)).status, 401, path)
})
