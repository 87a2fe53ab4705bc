// Takes the manual's pictures. The nodes run in network namespaces, so that they really serve DNS and DHCP.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { Lab, needsLab } from '../../dhcp/lab.js'
import { ipamProgram, projectRoot } from '../../support/processes.js'
import { PASSWORD } from '../world.js'
import { createCompany, RELAYS } from './manual-company.js'
import { type ManualPicture, manualPictures, PICTURES_FOLDER } from './manual-table.js'
import { open, type Site } from './pages.js'
import { withPalette } from './palette.js'

/** Close to the width of the manual's text, so that the picture is hardly scaled down. */
const DEFAULT_WIDTH = 1040
const TOP_BAR_HEIGHT = 46
const SCALE = 1.5

const environment = {
  IPAM_ADMIN_PASSWORD: PASSWORD,
  IPAM_AUTH_CORE: 'required',
  IPAM_DHCP_INTERFACES: 'e0',
  IPAM_DHCP_RELAYS: RELAYS.join(','),
}
/** Runs in each node, so that the Cluster tab does not show the name of this machine. */
const SET_HOST_NAME = `
  import { syncBuiltinESMExports } from 'node:module'
  import os from 'node:os'
  os.hostname = () => 'ipam-' + process.argv[process.argv.indexOf('--node') + 1]
  syncBuiltinESMExports()`
const nodeArgs = ['--import', `data:text/javascript,${encodeURIComponent(SET_HOST_NAME)}`]

/** The reason why this machine cannot take the pictures, or false. */
export const noManualPictures = needsLab().skip

/** @param only takes only the pictures with this in their name; empty for all */
export async function takeManualPictures(browser: Browser, only: string): Promise<void> {
  const wanted = manualPictures.filter(({ name }) => name.includes(only))
  if (wanted.length === 0) return
  const directory = mkdtempSync(join(tmpdir(), 'ipam-pictures-'))
  const lab = await Lab.open(directory)
  try {
    const [node] = await lab.startNodes(environment, 3, ipamProgram(), nodeArgs)
    const context = await browser.newContext({ locale: 'en-GB', deviceScaleFactor: SCALE })
    const data = { username: 'admin', password: PASSWORD }
    await context.request.post(`${node.url}/api/v1/session`, { data, failOnStatusCode: true })
    await createCompany(lab, node, PASSWORD)
    const page = await context.newPage()
    const blankPage = await browser.newPage()
    const site = { browser, url: node.url, nowMs: Date.now() }
    mkdirSync(join(projectRoot(), PICTURES_FOLDER), { recursive: true })
    for (const picture of wanted) {
      const file = `${PICTURES_FOLDER}/${picture.name}.png`
      const png = await screenshot(page, site, picture)
      writeFileSync(join(projectRoot(), file), await withPalette(blankPage, png))
      process.stdout.write(`${file}\n`)
    }
    await context.close()
  } finally {
    await lab.close()
    rmSync(directory, { recursive: true, force: true })
  }
}

async function screenshot(page: Page, site: Site, picture: ManualPicture): Promise<Buffer> {
  const { path, width = DEFAULT_WIDTH, height, hasTabs, prepare } = picture
  const y = hasTabs ? 0 : TOP_BAR_HEIGHT
  await page.setViewportSize({ width, height: y + height })
  await open(page, site, path)
  await prepare?.(page)
  await page.locator('.loading, .waiting').first().waitFor({ state: 'detached' })
  await page.mouse.move(0, 0)
  return page.screenshot({ clip: { x: 0, y, width, height }, animations: 'disabled' })
}
