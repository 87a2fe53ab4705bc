// Every node serves the rendered manual, whatever its state.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { openGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'
import { Harness } from './harness.js'

t.test('the manual is served while a node is starting, and afterwards', async t => {
  const harness = await new Harness(await openGateway(t)).listen()
  t.teardown(() => harness.server.close())
  const get = (path: string): Promise<Response> => fetch(`${harness.url}/manual${path}`)
  for (const state of ['starting', 'serving']) {
    if (state === 'serving') await harness.serve()
    t.match(await get(''), { status: 200, url: /\/manual\/$/ }, state)
    const cited = await get('/docs/operate/recover.md')
    t.equal(cited.url, `${harness.url}/manual/operate/recover.html`)
    t.match(cited.headers.get('content-security-policy'), "script-src 'self'")
    t.match(await cited.text(), /<h1 .*ipam cluster recover/s)
    for (const path of ['/gone.html', '/operate', '/..%2F..%2Fpackage.json'])
      t.equal((await get(path)).status, 404, path)
  }
})

/** What the messages, alert rules and console of the last release cite. Renew the list after each release. */
const CITED_BY_LAST_RELEASE: readonly string[] = [
  'docs/reference/options.md',
  ...[
    'command-line',
    'console',
    'dhcp',
    'discovery',
    'dns',
    'history',
    'import',
    'networks',
    'sites',
    'tags',
    'vlans',
    'vrfs',
  ].map(page => `use/${page}.html`),
  ...['access', 'cluster', 'deploy', 'mail', 'security', 'users'].map(
    page => `operate/${page}.html`,
  ),
  'integrate/webhooks.html',
  ...[
    'backup.md',
    'cluster.md#a-node-is-lost',
    'compose.md',
    'disk-space.md',
    'kubernetes.md',
    'recover.md',
    'recover.md#repair-a-node-with-corrupt-data',
    'recover.md#undo-a-mistaken-recovery',
    'sizing.md',
    'split-brain.md#cloned-machines-a-copy-of-a-node',
    'split-brain.md#resolve-a-split-brain',
    'tls.md#renew-a-ca-that-expires',
    'troubleshooting.md#a-client-gets-no-address',
    'troubleshooting.md#a-command-meets-a-bug',
    'troubleshooting.md#a-disk-is-full-or-fails',
    'troubleshooting.md#a-disk-is-slow',
    'troubleshooting.md#a-link-between-nodes-is-down',
    'troubleshooting.md#a-node-is-stalled',
    'troubleshooting.md#a-node-is-unreachable-or-behind',
    'troubleshooting.md#a-node-takes-itself-out',
    'troubleshooting.md#names-do-not-reach-another-dns-server',
    'troubleshooting.md#no-leader',
    'troubleshooting.md#other-alerts',
    'troubleshooting.md#requests-get-503',
    'troubleshooting.md#search-fails',
    'troubleshooting.md#state-comparisons-do-not-finish',
    'troubleshooting.md#the-leader-keeps-changing',
    'upgrade.md#upgrade-from-an-older-release',
  ].map(page => `docs/operate/${page}`),
]

// A redirected anchor is a link with that id, so the test of all links below checks that its target exists.
t.test('the pages and anchors that the last release cites exist or are redirected', async t => {
  const harness = await new Harness(await openGateway(t)).listen()
  t.teardown(() => harness.server.close())
  for (const citation of CITED_BY_LAST_RELEASE) {
    const [page, anchor] = citation.split('#')
    const response = await fetch(`${harness.url}/manual/${page}`)
    const html = await response.text()
    const hasAnchor = anchor === undefined || html.includes(` id="${anchor}"`)
    t.ok(response.ok && hasAnchor, citation)
  }
})

t.test('every link in the rendered manual works, and the navigation has every page', async t => {
  const directory = join(projectRoot(), 'dist', 'manual')
  const names = readdirSync(directory, { recursive: true, encoding: 'utf8' })
  const pages = new Map(
    names
      .filter(name => name.endsWith('.html'))
      .map(name => [name, readFileSync(join(directory, name), 'utf8')]),
  )
  const dead: string[] = []
  for (const [name, html] of pages)
    for (const [, attribute, link = ''] of html.matchAll(/ (href|src|action)="([^"]*)"/g)) {
      const { protocol, pathname, hash } = new URL(link, `file:///manual/${name}`)
      const leavesManual = protocol !== 'file:' || pathname === '/ui/'
      if (leavesManual && attribute === 'href') continue
      const target = pathname.replace('/manual/', '')
      const hasAnchor = hash === '' || pages.get(target)?.includes(` id="${hash.slice(1)}"`)
      if (!names.includes(target) || !hasAnchor) dead.push(`${name}: ${link}`)
    }
  t.same(dead, [])
  const guides = [...pages].filter(([name]) => /^(?!project\/).*\//.test(name))
  t.ok(guides.length > 50, 'the pages were found')
  t.same(
    guides.filter(([, html]) => !html.includes('aria-current')).map(([name]) => name),
    [],
  )
})
