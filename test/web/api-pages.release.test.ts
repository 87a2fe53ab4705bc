// Opens the API docs (/docs) in a real browser and clicks "Execute" on each example in turn. All must succeed.
import type { Locator, Page } from 'playwright-core'
import type { OpenApiDocument } from '../../src/http/operations/openapi.js'
import {
  ADMIN,
  type ApiExample,
  apiExamples,
  refusedExamples,
  startMemberStubs,
  startOneNodeCluster,
} from '../support/api-examples.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { BrowserFixture, noBrowser } from './world.js'

const TIMEOUT_MS = 120_000
/** The first so many; API_PAGE_EXAMPLES=1000 covers all. test/http/contract/api-examples.long.test.ts always runs them all. */
const EXAMPLE_COUNT = Number(process.env.API_PAGE_EXAMPLES ?? 6)
const MS_PER_EXAMPLE_MAX = 15_000
t.setTimeout(EXAMPLE_COUNT * MS_PER_EXAMPLE_MAX + 600_000)

t.test('every example of the API page works unmodified', { skip: noBrowser }, async t => {
  const daemon = await startOneNodeCluster(t)
  // Starts stub servers for the nodes that the examples add to the cluster.
  const withStubAddresses = await startMemberStubs(t)
  const page = await (await BrowserFixture.attachTo(t, daemon)).open(t)
  page.setDefaultTimeout(TIMEOUT_MS)
  const { request } = page.context()
  const signedIn = await request.post(`${daemon.url}/api/v1/session`, { data: ADMIN })
  t.ok(signedIn.ok())
  const document = (await (
    await request.get(`${daemon.url}/openapi.json`)
  ).json()) as OpenApiDocument
  await page.goto(`${daemon.url}/docs?api=all`)

  const examples = apiExamples(document).slice(0, EXAMPLE_COUNT)
  const failed: string[] = []
  let openGroup: Locator | null = null
  for (const [index, example] of examples.entries()) {
    const { operationId } = example.operation
    if (example.group !== examples[index - 1]?.group) {
      await openGroup?.click()
      openGroup = page.locator(`.opblock-tag[data-tag="${example.group}"] .expand-operation`)
      await openGroup.click()
    }
    if (operationId === 'markNotification')
      await until('the leader has evaluated the notification rules', async () => {
        const response = await request.get(`${daemon.url}/ipam/notifications/unread`)
        return (await response.json()).unread_count > 0
      })
    const response = await execute(page, example, withStubAddresses)
    const expected = new RegExp(refusedExamples[operationId] ?? /^2\d\d/)
    if (!expected.test(response)) failed.push(`${operationId}: ${response}`)
  }
  t.comment(`${examples.length - failed.length} of ${examples.length} succeed`)
  t.ok(examples.length > 0)
  t.same(failed, [])
  t.same(await page.locator('.errors-wrapper').allTextContents(), [], 'every reference resolves')
})

t.test('the page opens on /api/v1, and links to the other APIs', { skip: noBrowser }, async t => {
  const daemon = await startOneNodeCluster(t)
  const page = await (await BrowserFixture.attachTo(t, daemon)).open(t)
  page.setDefaultTimeout(TIMEOUT_MS)
  const group = (name: string): Locator => page.locator(`.opblock-tag[data-tag="${name}"]`)
  await page.goto(`${daemon.url}/docs`)
  await group('History').waitFor()
  for (const [label, name] of [
    ['/api:', 'Subnets'],
    ['/ipam:', 'Regions'],
    ['NetBox', 'Prefixes'],
  ] as const) {
    t.equal(await group(name).count(), 0, name)
    await page.getByRole('navigation', { name: 'APIs' }).getByText(label).click()
    await group(name).locator('.expand-operation').click()
    const block = page.locator('.opblock').first()
    await block.locator('.opblock-summary-control').click()
    const example = await block.locator('.responses-wrapper .example').first().textContent()
    t.match(example, /"(region_)?id"/, `${name}: the example answer has the fields of its schema`)
    t.same(await page.locator('.errors-wrapper').allTextContents(), [])
  }
})

/** Executes one example. @returns the response's status and body, as the page shows them */
async function execute(
  page: Page,
  { operation, body }: ApiExample,
  withStubAddresses: (body: string) => string,
): Promise<string> {
  const block = page.locator(`.opblock[id$="-${operation.operationId}"]`)
  const summary = block.locator('.opblock-summary-control')
  await summary.click()
  const text = JSON.stringify(body)
  // The only edit: the examples' node addresses do not exist, so use those of stub servers instead.
  if (withStubAddresses(text) !== text)
    await block.locator('textarea.body-param__text').fill(withStubAddresses(text))
  await block.locator('button.execute').click()
  const response = block.locator('.live-responses-table tr.response')
  const responseText = await response.textContent()
  await summary.click()
  return responseText?.trim() ?? ''
}
