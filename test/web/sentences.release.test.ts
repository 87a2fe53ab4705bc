// Tests that the console names what it speaks of, and shows it where it is looked for.
import { titleCodes, titleKinds, titleVerbs } from '../../src/lib/index.js'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('what the console says', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const post = (path: string, body = {}) => world.post(`api/v1/${path}`, body)
  const network = async (cidr: string) => (await post('networks', { cidr })).id
  await network('10.1.0.0/16')
  const [low, high] = [await network('10.1.2.0/24'), await network('10.1.3.0/24')]
  const [small, six] = [await network('10.1.9.0/24'), await network('2001:db8:1234:5678::/64')]
  const host = await post('allocations', { network_id: high, hostname: 'web-1' })
  await post('allocations', { network_id: small, hostname: 'db-1' })
  const ip = '2001:db8:1234:5678:9abc:def0:1234:5678'
  await post('allocations', { network_id: six, ip, hostname: 'printer-second-floor' })
  const page = await world.openAs(t, 'admin')
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)

  await t.test('Overview and History name the thing', async () => {
    await post(`networks/${low}/merge`, { with: [high] })
    await world.delete(`api/v1/networks/${small}?to_parent=true`)
    await post('number-pools', { name: 'campus', kind: 'vlan', range_start: 20, range_end: 29 })
    await post('number-pools/campus/allocate', { name: 'Cameras' })
    await post('zones', {
      name: 'lab.example',
      networks: ['2001:db8:1234:5678::/64'],
      reverse: true,
    })
    await world.post('api/users', {
      username: 'anna',
      email: 'anna@example.org',
      password: PASSWORD,
      role: 'member',
    })
    await post('grants', {
      user: 'anna',
      scope: { vrf: 'default', cidr: '10.1.2.0/23' },
      level: 'view',
    })
    await post('teams', { name: 'ops' })
    const grant = await post('grants', { team: 'ops', scope: { pool: 'campus' }, level: 'manage' })
    await world.delete(`api/v1/grants/${grant.id}`)
    await post('grants', { user: 'anna', scope: { zone: 'lab.example' }, level: 'manage' })
    await post(`allocations/${host.id}/move`, { ip: '10.1.2.77' })
    const ofPlan = [
      'moved web-1 from 10.1.3.1 to 10.1.2.77',
      'merged network 10.1.2.0/24, 10.1.3.0/24 into 10.1.2.0/23',
      'deleted network 10.1.9.0/24 and left its contents to 10.1.0.0/16',
      'allocated VLAN 20 Cameras in pool campus',
      'created DNS zone lab.example with one reverse zone',
    ]
    const ofGrants = [
      'gave anna the level View on 10.1.2.0/23',
      'took from Team ops the level Manage on Pool campus',
      'gave anna the level Manage on Zone lab.example',
    ]
    for (const [path, sentences] of [
      ['overview', ofPlan.map(sentence => `admin ${sentence}`)],
      ['history', [...ofPlan, ...ofGrants]],
      ['history?kind=grant', ofGrants.slice(1)],
    ] as const) {
      await visit(path)
      for (const sentence of sentences) await page.getByText(sentence, { exact: true }).waitFor()
    }
  })

  await t.test('the undo of a renumbering is one line too', async () => {
    await visit('history')
    await page.getByRole('link', { name: 'moved web-1' }).click()
    await page.getByRole('button', { name: 'Undo' }).click()
    await page
      .getByText('undid “moved web-1 from 10.1.3.1 to 10.1.2.77”', { exact: true })
      .waitFor()
  })

  await t.test('every title is worded in every language', async t => {
    const fields = {
      ...{ verb: 'demoted', kind: 'node', subject: '2', alias: 'b:7000', count: 2, pool: 'campus' },
      ...{ from: '2026-01-01', to: '2026-01-02', networks: ['a', 'b'], seconds: 11_111 },
      ...{ user: 'anna', level: 'view' },
    }
    const titles = [
      ...titleCodes.map(code => ({ code, fields })),
      ...titleVerbs.map(verb => ({ code: 'object', fields: { ...fields, verb } })),
      ...titleKinds.map(kind => ({ code: 'objects', fields: { ...fields, kind } })),
      { code: 'of-a-later-release', fields },
    ]
    const { actions: real } = (await world.get('api/v1/actions?limit=1')) as { actions: [object] }
    const actions = titles.map((title, index) => ({
      ...real[0],
      ...{ revision: titles.length - index, title, summary: 'In English' },
    }))
    const json = { actions, next_before_revision: null }
    for (const locale of ['en-GB', 'de', 'fr', 'es', 'zh']) {
      const reader = await world.openAs(t, 'admin', '', { locale })
      await reader.route('**/v1/actions*', route => route.fulfill({ json }))
      await reader.goto(`${world.daemon.url}/ui/history`)
      await reader.getByRole('link', { name: 'In English' }).waitFor()
      const sentences = await reader.locator('.row-link').allInnerTexts()
      t.equal(sentences.length, titles.length)
      const faulty = sentences.filter(text => /^$|undefined|NaN|[{}]|In English/.test(text.trim()))
      t.strictSame(faulty, ['In English'], locale)
      if (locale !== 'en-GB') continue
      t.ok(sentences.includes('demoted node 2 b:7000'))
      t.ok(sentences.includes('detected that all nodes were down for 3 hours'))
    }
  })

  await t.test('an error stands at its field, and Escape then closes the form', async t => {
    await visit('')
    for (const [name, value] of [
      ['gateway', '10.9.9.9'],
      ['gateway', '10.5.0.255'],
      ['vlan_id', '5000'],
    ] as const) {
      await page.getByRole('button', { name: 'New network' }).click()
      const form = page.getByRole('dialog')
      await form.locator('[name=cidr]').fill('10.5.0.0/24')
      await form.locator(`[name=${name}]`).fill(value)
      await form.getByRole('button', { name: 'Create', exact: true }).click()
      t.equal(await form.locator('[aria-invalid=true]:focus').getAttribute('name'), name, value)
      await page.keyboard.press('Escape')
      await form.waitFor({ state: 'detached' })
    }
  })

  await t.test('a phone shows the host name beside an IPv6 address', async t => {
    await page.setViewportSize({ width: 360, height: 700 })
    await visit('addresses')
    await page.getByRole('link', { name: ip }).waitFor()
    const box = await page.getByText('printer-second-floor').boundingBox()
    t.ok(box && box.x + box.width <= 360)
  })

  await t.test('a scan of part of a network has its time', async t => {
    const sightings = [{ ip: '10.1.2.5', source: 'ping' }]
    await post('sightings', { sightings, scanned: ['10.1.2.0/28'] })
    await visit(`networks/${low}?view=seen`)
    await page.getByText('Last partial scan:').waitFor()
    t.notMatch(await page.locator('.seen-list header').textContent(), 'never')
  })
})
