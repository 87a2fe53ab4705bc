// Every screen of the console links to a page of the manual that exists.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

const { manualPages, manualPageOf, manualLink } = await importWebModule<{
  manualPages: ReadonlyMap<string, string>
  manualPageOf: (path: string, query: URLSearchParams) => string
  manualLink: (page: string) => string
}>('frame/manual-pages.ts')

const exists = (page: string): boolean => existsSync(join(projectRoot(), 'docs', `${page}.md`))

/** The route tables are read as text, because their modules load only in a browser. */
function pathsIn(file: string): string[] {
  const source = readFileSync(join(projectRoot(), 'src', 'web', file), 'utf8')
  return source.match(/(?<=\bto: ')[^']*/g) ?? []
}

t.test('every screen maps to a page under docs/', async t => {
  const sections = pathsIn('settings/SettingsPage.tsx').map(section => `settings/${section}`)
  const screens = ['networks', ...pathsIn('frame/pages.ts'), ...sections]
  t.strictSame([...manualPages.keys()].sort(), screens.sort())
  for (const [screen, page] of manualPages) t.ok(exists(page), `/ui/${screen}: ${page}`)
})

t.test('the most specific part of the URL selects the page', async t => {
  const expected = {
    'dhcp/why': 'use/dhcp',
    'settings/webhooks/5': 'integrate/webhooks',
    'networks/net-1': 'use/console',
    'networks/net-1?dhcp': 'use/dhcp',
    'networks/net-1?range=range-2': 'use/networks',
    'networks/net-1?view=seen': 'use/discovery',
    unknown: 'use/console',
  }
  for (const [url, page] of Object.entries(expected)) {
    const [path = '', query] = url.split('?')
    t.equal(manualPageOf(path, new URLSearchParams(query)), page, url)
    t.ok(exists(page), page)
  }
})

t.test('a link stays under the public path prefix', async t => {
  const { pathname } = new URL(manualLink('use/dhcp'), 'https://example.com/net/ipam/ui/')
  t.equal(pathname, '/net/ipam/manual/use/dhcp.html')
})
