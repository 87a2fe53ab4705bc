// A network in use is resized, split, merged and moved in a real browser; whoever has an address keeps it.
import t from 'tap'
import { noBrowser, World } from './world.js'

t.test('a network becomes another', { skip: noBrowser }, async t => {
  const world = await World.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.92.0.0/24', description: 'Lab' })
  await world.post('api/v1/allocations', { network_id: id, ip: '10.92.0.200', hostname: 'web' })
  await world.post('api/v1/vrfs', { name: 'guest' })
  const page = await world.openAs(t, 'admin', `networks/${id}`)
  const networks = async () => {
    const all = (await world.get('api/v1/networks')) as { cidr: string; vrf: string }[]
    return all.map(({ cidr, vrf }) => `${cidr} ${vrf}`)
  }
  const become = async (how: string, into: string) => {
    await page.getByRole('button', { name: /^Edit / }).click()
    const form = page.locator('details', { hasText: 'Resize, split, merge, move' })
    await form.locator('summary').click()
    await form.getByLabel('Resize, split, merge, move').selectOption(how)
    if (how === 'Resize to') await form.getByLabel(how).fill(into)
    else await form.getByLabel('Network', { exact: true }).selectOption(into)
    await form.getByRole('button', { name: 'Save' }).click()
  }
  const done = () => page.locator('details').waitFor({ state: 'detached' })

  await become('Resize to', '10.92.0.0/25')
  await page
    .getByText(/10\.92\.0\.200/)
    .first()
    .waitFor()
  t.same(await networks(), ['10.92.0.0/24 default'], 'nobody loses an address')
  await page.getByRole('button', { name: 'Cancel' }).click()
  await done()

  await become('Split into', '2 networks /25')
  await done()
  t.same(await networks(), ['10.92.0.0/25 default', '10.92.0.128/25 default'])
  await become('Merge with', '10.92.0.128/25 Lab')
  await done()
  await become('Move to VRF', 'guest')
  await done()
  t.match(await world.get(`api/v1/networks/${id}`), { cidr: '10.92.0.0/24', vrf: 'guest' })
})
