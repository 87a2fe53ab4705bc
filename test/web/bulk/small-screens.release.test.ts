// The buttons of a bulk action can be pressed without scrolling, however little room the page's header leaves.
import type { Locator } from 'playwright-core'
import { t } from '../../support/tap.js'
import { BrowserFixture, noBrowser } from '../world.js'

const viewports = [
  { width: 390, height: 844 },
  { width: 390, height: 664 },
  { width: 320, height: 568 },
  { width: 844, height: 390 },
]

/** A click would prove nothing, because it scrolls to its target first. */
async function isUncovered(button: Locator): Promise<boolean> {
  const box = await button.boundingBox()
  if (box === null) return false
  const point = `${box.x + box.width / 2}, ${box.y + box.height - 1}`
  const topmost = `document.elementFromPoint(${point})?.closest('button')?.textContent`
  return (await button.page().evaluate(topmost)) === (await button.textContent())
}

t.test('bulk actions on small screens', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/24', site: 'Old Town' })
  const steps = Array(30).fill({ allocate: { network_id: id } })
  await world.post('api/v1/allocations/bulk', { steps })

  for (const [path, field] of [
    [`networks/${id}?view=list`, 'Owner'],
    ['addresses', 'Owner'],
    ['networks', 'Add tags'],
  ] as const)
    await t.test(path, async t => {
      const page = await world.openAs(t, 'admin', path)
      const bar = page.getByRole('region', { name: 'Selection' })
      const button = (name: string): Locator => bar.getByRole('button', { name }).first()
      const check = async (name: string): Promise<void> => {
        await button(name).waitFor()
        for (const viewport of viewports) {
          await page.setViewportSize(viewport)
          t.ok(await isUncovered(button(name)), `${name} at ${viewport.width} × ${viewport.height}`)
        }
      }
      await page.locator('main .select-box input').first().check()
      await button('Edit').click()
      await check('Preview')
      await bar.getByRole('textbox', { name: field }).fill('ben')
      await button('Preview').click()
      await bar.getByRole('listitem').first().waitFor()
      await check('Back')
    })
})
