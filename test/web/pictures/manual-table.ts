// The table of the manual's pictures. Each row becomes docs/use/pictures/NAME.png.
import type { Page } from 'playwright-core'

export const PICTURES_FOLDER = 'docs/use/pictures'

export type ManualPicture = {
  readonly name: string
  /** As for `open` in pages.ts. */
  readonly path: string
  /** The height of the picture, in CSS pixels. */
  readonly height: number
  /** For a screen that needs a wider window than the default. */
  readonly width?: number
  /** Includes the top bar, which is otherwise cropped. */
  readonly hasTabs?: true
  /** Steps to perform before the screenshot. */
  readonly prepare?: (page: Page) => Promise<void>
}

/** Just wide enough for every tab, and for the subnet map. */
const WIDE = 1280

/** Has new hosts and a mistyped address. */
const spreadsheet = `IP address,Host name,MAC,Description
10.1.0.120,nas-1,a4:bb:6d:11:02:9e,Rack A4
10.1.0.121,nas-2,a4:bb:6d:11:02:a1,Rack A4
10.1.0.1222,nas-3,a4:bb:6d:11:02:c0,Rack A5
10.1.0.123,backup-1,a4:bb:6d:11:02:c4,Rack A5
10.1.0.124,backup-2,a4:bb:6d:11:02:d7,Rack A5
`

export const manualPictures: readonly ManualPicture[] = [
  {
    name: 'address-grid',
    path: '10.1.1.0/24?a=10.1.1.42',
    height: 994,
    width: WIDE,
    hasTabs: true,
  },
  { name: 'network-tree', path: '', height: 562, width: WIDE, hasTabs: true },
  { name: 'subnet-map', path: '10.1.0.0/20', height: 700, width: WIDE },
  { name: 'site', path: 'sites/hamburg', height: 470 },
  { name: 'overview', path: 'overview', height: 365 },
  { name: 'vlans', path: 'vlans', height: 350 },
  { name: 'dns', path: 'dns/zones/corp.example', height: 628 },
  { name: 'dhcp', path: 'dhcp', height: 240 },
  {
    name: 'history',
    path: 'history',
    height: 410,
    width: WIDE,
    prepare: page => page.locator('.row-link').first().click(),
  },
  {
    name: 'import',
    path: 'import',
    height: 540,
    prepare: async page => {
      const file = { name: 'storage.csv', mimeType: 'text/csv', buffer: Buffer.from(spreadsheet) }
      await page.locator('input[type=file]').setInputFiles(file)
      await page.locator('.import-rows tbody tr').first().waitFor()
    },
  },
  { name: 'cluster', path: 'cluster', height: 445 },
]
