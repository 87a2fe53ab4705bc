// Lists the console's main pages, and takes a screenshot of each in every screen size, colour scheme and language.
import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'

export type Site = { readonly browser: Browser; readonly url: string; readonly nowMs: number }

const TIMEOUT_MS = 30_000
const screens = { wide: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } } as const
const schemes = ['light', 'dark'] as const
const languages = { en: 'en-GB', zh: 'zh-CN' } as const

type Screenshot = {
  readonly name: string
  /** Relative to /ui/. A network is given by its CIDR instead, and `a` selects an address: "10.4.0.0/24?a=10.4.0.9". */
  readonly path: string
  /** Steps to perform before the screenshot. */
  readonly prepare?: (page: Page) => Promise<void>
}

const pages: readonly Screenshot[] = [
  { name: 'networks', path: '' },
  {
    // Creating a network in a free range. `.twist` is the toggle that expands a row of the tree.
    name: 'take',
    path: '',
    prepare: async page => {
      for (const row of [2, 3]) await page.locator(`[data-row="${row}"] .twist`).click()
      await page.locator('.take').first().click()
      await page.keyboard.type('Visitors')
    },
  },
  {
    // `.tree-way` is the breadcrumb bar that appears when the tree is scrolled.
    name: 'scrolled',
    path: '',
    prepare: async page => {
      await page.locator('.tree-scroll').hover()
      await page.mouse.wheel(0, 333)
      await page.locator('.tree-way').waitFor()
    },
  },
  {
    name: 'new-network',
    path: '',
    prepare: page => page.locator('.bar .mantine-Button-root').last().click(),
  },
  { name: 'sites', path: 'sites' },
  { name: 'grid', path: '10.4.0.0/24' },
  {
    // A selection of several addresses.
    name: 'several',
    path: '10.4.0.0/24',
    prepare: async page => {
      const last = page.locator('.grid-row .cell').nth(40)
      await page.locator('.grid-row .cell').nth(20).focus()
      while (!/chosen/.test((await last.getAttribute('class')) ?? ''))
        await page.keyboard.press('Shift+ArrowRight')
    },
  },
  {
    name: 'list',
    path: '10.4.0.0/24',
    prepare: async page => {
      const list = page.locator('.view-switch button').last()
      if (await list.isVisible()) await list.click()
    },
  },
  { name: 'address', path: '10.4.0.0/24?a=10.4.0.251' },
  {
    name: 'edit-address',
    path: '10.4.0.0/24?a=10.4.0.251',
    prepare: page => page.locator('.panel .buttons .mantine-Button-root').nth(1).click(),
  },
  // The form that allocates the next free address.
  { name: 'give-out', path: '10.4.0.0/24?a=next' },
  { name: 'large', path: '172.16.0.0/16' },
  { name: 'ipv6', path: '2001:db8:0:1::/64' },
  { name: 'plan', path: '10.4.0.0/20' },
  {
    name: 'search',
    path: '',
    prepare: async page => {
      await page.keyboard.press('/')
      await page.keyboard.type('varnish-12')
      await page.getByRole('option').first().waitFor()
    },
  },
  {
    name: 'search-networks',
    path: '10.4.0.0/24',
    prepare: async page => {
      await page.keyboard.press('/')
      await page.keyboard.type('storage')
      await page.getByRole('option').first().waitFor()
    },
  },
  { name: 'overview', path: 'overview' },
  { name: 'pools', path: 'pools' },
  { name: 'history', path: 'history' },
  { name: 'cluster', path: 'cluster' },
  { name: 'settings', path: 'settings' },
]

/** @param only takes only the screenshots with this in their name, such as "grid" or "phone-dark"; empty for all */
export async function takePictures(site: Site, directory: string, only: string): Promise<void> {
  for (const [screen, viewport] of Object.entries(screens))
    for (const colorScheme of schemes)
      for (const [language, locale] of Object.entries(languages)) {
        const nameOf = ({ name }: Screenshot): string =>
          `${name}-${screen}-${colorScheme}-${language}.png`
        const wanted = pages.filter(screenshot => nameOf(screenshot).includes(only))
        if (wanted.length === 0) continue
        const context = await site.browser.newContext({ viewport, colorScheme, locale })
        context.setDefaultTimeout(TIMEOUT_MS)
        await freezeTime(context, site.nowMs)
        const page = await context.newPage()
        for (const screenshot of wanted) {
          await open(page, site, screenshot.path)
          await screenshot.prepare?.(page)
          await page.screenshot({ path: join(directory, nameOf(screenshot)) })
          process.stdout.write(`${nameOf(screenshot)}\n`)
        }
        await context.close()
      }
}

/** Fixes the browser's clock, and the responses' Date header from which the console reads the node's clock. */
async function freezeTime(context: BrowserContext, nowMs: number): Promise<void> {
  await context.clock.setFixedTime(nowMs)
  await context.route('**/api/**', async route => {
    const response = await route.fetch()
    const { 'content-encoding': _, 'content-length': __, ...otherHeaders } = response.headers()
    const headers = { ...otherHeaders, date: new Date(nowMs).toUTCString() }
    await route.fulfill({ response, headers })
  })
}

/** Opens a page and waits until it has loaded. */
export async function open(page: Page, { url }: Site, path: string): Promise<void> {
  const [cidr = '', query] = path.split('?')
  let to = path
  if (/\/\d+$/.test(cidr)) {
    const response = await page.request.get(`${url}/api/v1/networks?cidr=${cidr}`)
    const [network] = (await response.json()) as { id: string }[]
    to = `networks/${network?.id}${query === undefined ? '' : `?${query}`}`
  }
  await page.goto(`${url}/ui/${to}`)
  await page.getByRole('heading').first().waitFor({ state: 'attached' })
  await page.waitForLoadState('networkidle')
  await page.locator('.loading, .waiting').first().waitFor({ state: 'detached' })
}
