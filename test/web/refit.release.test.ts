// Resizes, splits, merges and moves a network that is in use, in a real browser. Its allocations must survive.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a network is resized, split, merged and moved', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.92.0.0/24', description: 'Lab' })
  await world.post('api/v1/allocations', { network_id: id, ip: '10.92.0.200', hostname: 'web' })
  await world.post('api/v1/vrfs', { name: 'guest' })
  const page = await world.openAs(t, 'admin', `networks/${id}`)
  const networks = async () => {
    const all = (await world.get('api/v1/networks')) as { cidr: string; vrf: string }[]
    return all.map(({ cidr, vrf }) => `${cidr} ${vrf}`)
  }
  const changeNetwork = async (action: string, target: string) => {
    await page.getByRole('button', { name: /^Edit / }).click()
    const form = page.locator('details', { hasText: 'Resize, split, merge, move' })
    await form.locator('summary').click()
    await form.getByLabel('Resize, split, merge, move').selectOption(action)
    if (action === 'Resize to') await form.getByLabel(action).fill(target)
    else await form.getByLabel('Network', { exact: true }).selectOption(target)
    await form.getByRole('button', { name: 'Preview' }).click()
    if (action !== 'Resize to')
      await form.getByRole('button', { name: /^(Split|Merge|Move)$/ }).click()
  }
  const waitForFormToClose = () => page.locator('details.refit').waitFor({ state: 'detached' })

  await changeNetwork('Resize to', '10.92.0.0/25')
  await page
    .getByText(/10\.92\.0\.200/)
    .first()
    .waitFor()
  t.same(
    await networks(),
    ['10.92.0.0/24 default'],
    'a resize that would drop an address is refused',
  )
  await page.getByRole('button', { name: 'Cancel' }).click()
  await waitForFormToClose()

  await changeNetwork('Split into', '2 networks /25')
  await waitForFormToClose()
  t.same(await networks(), ['10.92.0.0/25 default', '10.92.0.128/25 default'])
  await changeNetwork('Merge with', '10.92.0.128/25 Lab')
  await waitForFormToClose()
  await changeNetwork('Move to VRF', 'guest')
  await waitForFormToClose()
  t.match(await world.get(`api/v1/networks/${id}`), { cidr: '10.92.0.0/24', vrf: 'guest' })
})
