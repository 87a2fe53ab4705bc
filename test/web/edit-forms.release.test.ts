// Visits every form that edits an object, and checks that it sends only its changed fields, with the revision at which
// it was opened.
import type { Request } from 'playwright-core'
import { t } from '../support/tap.js'
import { editForms } from './edit-forms.js'
import { BrowserFixture, noBrowser } from './world.js'

/** Long enough for the change feed to refresh the page, so that a form could pick up the newer revision. */
const LIVE_REFRESH_MS = 1_000

const isWrite = (request: Request): boolean =>
  request.method() !== 'GET' && !/dry[-_]run/.test(request.url())

t.test('the forms that edit an object', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin')
  const writes: Request[] = []
  page.on('request', request => isWrite(request) && writes.push(request))
  for (const [name, { create, opener, typed, sent, staysRefused }] of Object.entries(editForms))
    await t.test(name, async t => {
      const [fieldName, text] = typed
      const edited = await create(world)
      const url = `${world.daemon.url}/ui/${edited.page}`
      await page.goto(url)
      writes.length = 0
      const form = page.locator(`form:has([name="${fieldName}"])`)
      const field = form.locator(`[name="${fieldName}"]`)
      const saveButton = form.getByRole('button', { name: 'Save', exact: true })
      const open = async (): Promise<void> => {
        if (opener) await page.locator(opener).click()
        await field.waitFor()
      }
      const save = async (): Promise<number> => {
        const answer = page.waitForResponse(response => isWrite(response.request()))
        await saveButton.click()
        return (await answer).status()
      }

      await open()
      await saveButton.click()
      await form.locator('[type=submit]:disabled').waitFor({ state: 'detached' })
      t.equal(writes.length, 0, 'an unchanged form sends nothing')

      if (page.url() !== url) await page.goto(url)
      if (!(await field.isVisible())) await open()
      await field.fill(text)
      await edited.changeMeanwhile()
      await page.waitForTimeout(LIVE_REFRESH_MS)
      t.equal(await save(), 412, 'it sends the revision at which it was opened')
      await form.getByText('Someone changed this item').waitFor()
      t.equal(await field.inputValue(), text, 'a conflict keeps the input')

      t.equal(await save(), staysRefused ? 412 : 200, 'the second save')
      const fields = writes.map(write => Object.keys(write.postDataJSON()).sort())
      t.strictSame(fields, Array(2).fill(sent ?? [fieldName]), 'only the changed field is sent')
    })
})
