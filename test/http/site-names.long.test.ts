// A site's name cannot be captured or split: by a tag that looks like it, by a shared slug, or after a rename.
import { t } from '../support/tap.js'
import { type Ask, listed, startScoped } from './access/scoped.js'

const sitePath = (name: string): string => `sites/${encodeURIComponent(name)}`
const listStatus = async (ask: Ask, filter: string): Promise<number> =>
  (await ask(`GET export?format=list&${filter}`)).status

t.test('a tag that looks like the name of a defined site belongs to that site', async t => {
  const { admin, anna, make } = await startScoped(t, 'manage')
  await make('/api/dcim/sites/', { name: 'Frankfurt', slug: 'fra1' })
  await admin('PATCH networks/net-4', { site: 'Frankfurt' })
  await anna('POST allocations', { ip: '10.1.0.1', tags: ['site=frankfurt'] })
  await anna('PATCH networks/net-3', { tags: ['site=Frankfurt'] })
  await make('allocations', { ip: '10.2.0.1' })
  t.same(await listed(admin, 'sites', 'network_count'), [2])
  t.same(await listed(anna, 'sites', 'slug'), ['fra1'])
  t.equal((await admin('GET /api/dcim/sites/?name=Frankfurt')).json.count, 1)
  for (const name of ['fra1', 'Frankfurt', 'frankfurt']) {
    t.equal((await admin(`GET export?format=list&site=${name}`)).text, '10.1.0.1/32\n10.2.0.1/32\n')
    t.same(await listed(admin, `allocations?site=${name}`, 'ip'), ['10.1.0.1', '10.2.0.1'])
  }
  const { json: deletion } = await admin('DELETE sites/Frankfurt?with_contents=true&dry_run=true')
  t.same(deletion.contents.spellings, ['Frankfurt', 'fra1'])
  const { json: rename } = await admin('POST sites/fra1/rename?dry_run=true', { name: 'Mainz' })
  t.same(rename.spellings, ['Frankfurt', 'fra1', 'frankfurt'])
  await make('sites/fra1/rename', { name: 'Mainz' })
  await anna('POST allocations', { ip: '10.1.0.2', tags: ['site=Frankfurt'] })
  t.equal(await listStatus(admin, 'site=Frankfurt&network=10.2.0.0/24'), 404)
})

t.test('a slug identifies one site, and a slug without the marks still works', async t => {
  const { admin, make } = await startScoped(t)
  const names = ['แพร่', 'แพร', '🏠', '🏢', 'दिल्ली']
  for (const [at, name] of names.entries())
    await make('networks', { cidr: `10.9.${at}.0/24`, tags: [`site=${name}`] })
  t.same(await listed(admin, 'sites', 'slug'), names.toSorted())
  for (const name of names) t.equal((await admin(`GET ${sitePath(name)}`)).json.name, name)
  t.equal((await admin(`GET ${sitePath('द-ल-ल')}`)).json.name, 'दिल्ली')
  const added = await make('networks', { cidr: '10.8.0.0/24', site: 'द-ल-ल' })
  t.same(added.tags, ['site=दिल्ली'])
})

t.test('only a use that the list could contain ends the refusal of an old name', async t => {
  const { admin, anna, make } = await startScoped(t, 'manage')
  await admin('PATCH networks/net-4', { site: 'berlin', tenant: 'acme' })
  const { revision } = await make('sites/berlin/rename', { name: 'potsdam' })
  const filters = [
    'site=berlin&network=10.2.0.0/24',
    'site=berlin&tenant=acme',
    'tags=site=berlin&network=10.2.0.0/24',
    'tags=web,site=berlin&network=10.2.0.0/24',
  ]
  const expectAll = async (status: number, when: string): Promise<void> => {
    for (const filter of filters)
      t.equal(await listStatus(admin, filter), status, `${filter} ${when}`)
  }
  await make('allocations', { ip: '10.2.0.9', tags: ['web'] })
  const { json: stray } = await anna('POST allocations', { ip: '10.1.2.1', tags: ['site=berlin'] })
  await anna('PATCH networks/net-3', { site: 'berlin' })
  await expectAll(404, 'while the name is used elsewhere')
  await anna(`POST allocations/${stray.id}/release`, {})
  await anna('PATCH networks/net-3', { site: null })
  await expectAll(404, 'after it was used elsewhere')
  t.equal(await listStatus(anna, 'site=berlin&network=10.1.3.0/24'), 200, 'the rename stays hidden')

  await make(`changes/${revision}/undo`, {})
  await expectAll(200, 'after the undo')
  await make('sites/berlin/rename', { name: 'potsdam' })
  await expectAll(404, 'after another rename')
  const { id } = await make('allocations', { ip: '10.2.0.1', tags: ['site=berlin'] })
  await expectAll(200, 'while an entry has the name')
  await make(`allocations/${id}/release`, {})
  await expectAll(200, 'after its release')
})

t.test('the list of a new site with an old name becomes empty with that site', async t => {
  const { admin, make } = await startScoped(t)
  await admin('PATCH networks/net-4', { site: 'berlin' })
  await make('sites/berlin/rename', { name: 'potsdam' })
  await admin('PATCH networks/net-2', { site: 'berlin' })
  await admin('PATCH networks/net-3', { role: 'office' })
  const filter = 'site=berlin&role=office&network=10.1.2.0/24'
  t.equal(await listStatus(admin, filter), 200)
  await admin('DELETE sites/berlin')
  t.equal(await listStatus(admin, filter), 200)
  t.equal(await listStatus(admin, 'site=berlin&network=10.2.0.0/24'), 404)
})

t.test(
  'an import warns of a former name, unless the site is hidden or the name is in use',
  async t => {
    const { admin, anna, make } = await startScoped(t, 'manage')
    await admin('PATCH networks/net-3', { site: 'bonn' })
    await admin('PATCH networks/net-4', { site: 'rome' })
    for (const [old, name] of [
      ['bonn', 'kiel'],
      ['kiel', 'ulm'],
      ['rome', 'pisa'],
    ])
      await make(`sites/${old}/rename`, { name })
    const file = 'IP Address,Site,Tags\n10.1.2.1,Bonn,\n10.1.2.2,,site=rome\n10.1.2.3,ulm,\n'
    const warnings = async (ask: Ask): Promise<object[]> => {
      const { json } = await ask('POST imports', file, { 'content-type': 'text/csv' })
      const clauses: { code: string; fields: object }[] = json.note_parts.flat()
      return clauses.filter(({ code }) => code === 'row-former-site').map(({ fields }) => fields)
    }
    const bonn = { name: 'Bonn', current: 'ulm' }
    const rome = { name: 'rome', current: 'pisa' }
    t.same(await warnings(admin), [bonn, rome])
    t.same(await warnings(anna), [bonn])
    await make('networks', { cidr: '10.9.0.0/24', site: 'bonn' })
    t.same(await warnings(admin), [rome])
  },
)
