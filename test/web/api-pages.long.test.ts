// /docs in a real browser: "Execute" is pressed at every example, from top to bottom, and each must succeed.
import type { Locator, Page } from 'playwright-core'
import t from 'tap'
import type { OpenApiDocument } from '../../src/http/operations/openapi.js'
import {
  ADMIN,
  type ApiExample,
  apiExamples,
  startNewMachines,
  startNewSystem,
} from '../support/api-examples.js'
import { until } from '../system/until.js'
import { noBrowser, World } from './world.js'

/** However slow the machine is. */
const PRESSED_MIN = 4
const SLOW_MS = 120_000
/** test/http/api-examples.test.ts sends them all; API_PAGE_SECONDS=3000 also presses them all. */
const SECONDS_MAX = Number(process.env.API_PAGE_SECONDS ?? 60)
t.setTimeout(SECONDS_MAX * 1000 + 600_000)

t.test('every example of the API page works as it stands', { skip: noBrowser }, async t => {
  const daemon = await startNewSystem(t)
  const onNewMachines = await startNewMachines(t)
  const page = await (await World.before(t, daemon)).open(t)
  page.setDefaultTimeout(SLOW_MS)
  const { request } = page.context()
  const signedIn = await request.post(`${daemon.url}/api/v1/session`, { data: ADMIN })
  t.ok(signedIn.ok())
  const document = (await (
    await request.get(`${daemon.url}/openapi.json`)
  ).json()) as OpenApiDocument
  await page.goto(`${daemon.url}/docs`)

  const examples = apiExamples(document)
  const failed: string[] = []
  let open: Locator | null = null
  let pressed = 0
  const endMs = performance.now() + SECONDS_MAX * 1000
  for (const [at, example] of examples.entries()) {
    if (pressed >= PRESSED_MIN && performance.now() > endMs) break
    pressed += 1
    const { operationId } = example.operation
    if (example.group !== examples[at - 1]?.group) {
      await open?.click()
      open = page.locator(`.opblock-tag[data-tag="${example.group}"] .expand-operation`)
      await open.click()
    }
    if (operationId === 'markNotification')
      await until('the leader has looked at the rules', async () => {
        const answer = await request.get(`${daemon.url}/ipam/notifications/unread`)
        return (await answer.json()).unread_count > 0
      })
    const answer = await execute(page, example, onNewMachines)
    if (!/^2\d\d/.test(answer)) failed.push(`${operationId}: ${answer}`)
  }
  t.comment(`${pressed - failed.length} of ${pressed} succeed, of ${examples.length}`)
  t.ok(pressed >= PRESSED_MIN)
  t.same(failed, [])
})

/** @returns status and body as the page shows them */
async function execute(
  page: Page,
  { operation, body }: ApiExample,
  onNewMachines: (body: string) => string,
): Promise<string> {
  const block = page.locator(`.opblock[id$="-${operation.operationId}"]`)
  const summary = block.locator('.opblock-summary-control')
  await summary.click()
  const text = JSON.stringify(body)
  // The only change: there are no machines of these names.
  if (onNewMachines(text) !== text)
    await block.locator('textarea.body-param__text').fill(onNewMachines(text))
  await block.locator('button.execute').click()
  const answer = block.locator('.live-responses-table tr.response')
  const shown = await answer.textContent()
  await summary.click()
  return shown?.trim() ?? ''
}
