// Maps each screen of the console to the page of the manual that describes it.

const CONSOLE_PAGE = 'use/console'

/** Keys are paths after /ui/. Values are paths under docs/, without the extension. */
export const manualPages: ReadonlyMap<string, string> = new Map([
  ['', CONSOLE_PAGE],
  ['networks', CONSOLE_PAGE],
  ['addresses', CONSOLE_PAGE],
  ['vlans', 'use/vlans'],
  ['vrfs', 'use/vrfs'],
  ['sites', 'use/sites'],
  ['overview', CONSOLE_PAGE],
  ['pools', 'use/vlans'],
  ['history', 'use/history'],
  ['dns', 'use/dns'],
  ['dhcp', 'use/dhcp'],
  ['import', 'use/import'],
  ['cluster', 'operate/cluster'],
  ['confirm-login', 'use/command-line'],
  ['places', CONSOLE_PAGE],
  ['settings', 'operate/users'],
  ['settings/users', 'operate/users'],
  ['settings/teams', 'operate/access'],
  ['settings/grants', 'operate/access'],
  ['settings/tokens', 'operate/users'],
  ['settings/tags', 'use/tags'],
  ['settings/fields', 'use/tags'],
  ['settings/webhooks', 'integrate/webhooks'],
  ['settings/links', 'operate/security'],
  ['settings/mail', 'operate/mail'],
  ['settings/you', 'operate/users'],
])

/** @param path the path after /ui/, such as "settings/webhooks/5" */
export function manualPageOf(path: string, query: URLSearchParams): string {
  const [screen = '', section = ''] = path.split('/')
  if (screen === 'networks') {
    if (query.has('dhcp')) return 'use/dhcp'
    if (query.has('range')) return 'use/networks'
    if (query.get('view') === 'seen') return 'use/discovery'
  }
  return manualPages.get(`${screen}/${section}`) ?? manualPages.get(screen) ?? CONSOLE_PAGE
}

/** The link is relative to the console's base URL, so that it also works under a public path prefix. */
export const manualLink = (page: string): string => `../manual/${page}.html`
