// The manual's search, run on the real manual, finds the right page first for what people type.
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

/** The search words of a task, and the pages that may be the first result. */
const TASKS: readonly (readonly [words: string, ...pages: string[]])[] = [
  ['standalone', 'start/install'],
  ['haproxy health check', 'operate/load-balancer'],
  ['remove a node', 'operate/cluster'],
  ['next free address curl', 'integrate/http-api'],
  ['next free subnet', 'use/networks'],
  ['import csv', 'use/import'],
  ['who had this address', 'use/history'],
  ['route target', 'use/vrfs'],
  ['bulk edit', 'use/bulk-edit', 'use/console'],
  ['read-only user', 'operate/users'],
  ['restore backup', 'operate/restore'],
  ['utilization', 'use/networks'],
  ['resize subnet', 'use/networks'],
  ['forgot admin password', 'operate/troubleshooting', 'operate/users'],
  ['create api key', 'operate/users'],
  ['pxe boot', 'use/dhcp-options'],
  ['ping sweep', 'use/discovery'],
  ['ssl certificate', 'operate/tls'],
  ['email notifications', 'operate/mail'],
  ['delete subnet', 'use/networks'],
  ['schedule nightly backups', 'operate/backup'],
  ['hardware requirements', 'operate/sizing'],
  ['allocate vlan id', 'use/vlans'],
  ['zone transfer', 'use/dns-secondaries'],
  ['2fa', 'operate/single-sign-on'],
  ['reboot a node', 'operate/maintenance'],
  ['two datacenters', 'operate/multi-site'],
  ['high availability', 'operate/cluster'],
  ['replacing a dead node', 'operate/cluster'],
  ['non-voting', 'operate/branch-office'],
  ['disaster recovery', 'operate/recover'],
  ['network partition', 'operate/recover'],
  ['corrupt', 'operate/recover'],
  ['split brain', 'operate/split-brain'],
  ['rolling upgrade', 'operate/upgrade'],
  ['rollback', 'operate/upgrade'],
  ['breaking changes', 'operate/upgrade'],
  ['rotation', 'operate/change-secrets'],
  ['at rest', 'operate/security'],
  ['reverse proxy', 'operate/security'],
  ['terminates', 'operate/security'],
  ['CPU', 'operate/sizing'],
  ['RBAC', 'operate/access'],
  ['SSO', 'operate/single-sign-on'],
  ['MFA', 'operate/single-sign-on'],
  ['pool exhaustion', 'operate/troubleshooting'],
  ['cutover', 'use/migrate-dhcp'],
  ['phpipam migration', 'use/migrate-phpipam'],
  ['moving from phpIPAM', 'use/migrate-phpipam'],
  ['child', 'use/networks'],
  ['supernet', 'use/networks'],
  ['how do I add a host', 'use/hosts'],
  ['dual-stack', 'use/hosts'],
  ['segment', 'use/dhcp-relays'],
  ['ip helper-address', 'use/dhcp-relays'],
  ['DDNS', 'use/dns-updates'],
  ['CLI', 'use/command-line'],
  ['prompts', 'use/command-line'],
  ['pagination', 'integrate/http-api'],
  ['atomic', 'integrate/transactions'],
  ['optimistic', 'integrate/transactions'],
  ['learner', 'reference/cluster'],
  ['too-many-imports', 'reference/errors'],
  ["node won't start", 'operate/troubleshooting'],
  ['take a backup', 'operate/backup'],
  ['upgrade cluster', 'operate/upgrade'],
  ['utilisation', 'use/networks'],
  ['restor', 'operate/restore'],
  ['kuberntes', 'operate/kubernetes'],
  ['--carry', 'use/networks'],
  ['IPAM_RAFT_TAIL_ENTRIES', 'reference/options'],
  ['sso oidc login', 'operate/single-sign-on'],
  ['dhcp reservation mac', 'use/dhcp-hosts'],
  ['vxlan vni', 'use/vlans'],
  ['replace failed node', 'operate/cluster'],
  ['prometheus metrics', 'operate/monitoring'],
  ['create api token', 'operate/users'],
  ['migrate netbox', 'use/migrate-netbox'],
  ['lost quorum', 'operate/recover'],
  ['export excel', 'use/export'],
  ['ping scan subnet', 'use/discovery'],
  ['error codes', 'reference/errors'],
]

type Search = (query: string) => { section: { url: string } }[]

const importBuilder = (name: string) =>
  import(pathToFileURL(join(projectRoot(), 'bin', 'manual', name)).href)
const { renderPages } = await importBuilder('build.mjs')
const { searchSectionsOf } = await importBuilder('sections.mjs')
const { createSearch } = await importWebModule<{ createSearch: (sections: unknown) => Search }>(
  'manual/search.ts',
)
const search = createSearch(searchSectionsOf(await renderPages()))

function pagesFor(words: string): string[] {
  return search(words).map(({ section }) => section.url.replace(/\.html.*/, ''))
}

t.test('the first result is the page for the task', async t => {
  for (const [words, ...accepted] of TASKS) {
    const [first = 'nothing'] = pagesFor(words)
    t.ok(accepted.includes(first), `"${words}" finds ${first}; accepted: ${accepted.join(', ')}`)
  }
})

t.test('design pages are listed only if nothing else matches', async t => {
  const isDesign = (page: string): boolean => page.startsWith('design/')
  t.same(pagesFor('raft log').filter(isDesign), [])
  t.ok(pagesFor('msgpackr').includes('design/dependencies'))
})

t.test('a query without a known word finds nothing', async t => {
  for (const words of ['', 'how do I', '<>', 'qqqqzzzz']) t.same(pagesFor(words), [], words)
})
