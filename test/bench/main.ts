// npm run bench -- NAME [arguments]: runs one benchmark of this folder; without a name, the comparison with etcd.

/** Each is a script that measures as it is loaded. */
const benchmarks = new Map<string, () => Promise<unknown>>([
  ['aged', () => import('./aged/main.js')],
  ['apply', () => import('./apply.js')],
  ['bulk', () => import('./bulk.js')],
  ['cli', () => import('./command-line.js')],
  ['company', () => import('./company/main.js')],
  ['deletion', () => import('./deletion.js')],
  ['dhcp', () => import('./dhcp.js')],
  ['distance', () => import('./distance/main.js')],
  ['dns', () => import('./dns.js')],
  ['dns-updates', () => import('./dns-updates.js')],
  ['dns-once', () => import('./dns-once.js')],
  ['dns-push', () => import('./dns-push.js')],
  ['etcd', () => import('./bench.js')],
  ['export', () => import('./export.js')],
  ['lists', () => import('./lists.js')],
  ['failover', () => import('./failover.js')],
  ['search-index', () => import('./search-index-queries.js')],
  ['flatness', () => import('./flatness.js')],
  ['free-space', () => import('./free-space.js')],
  ['choice', () => import('./choice.js')],
  ['references', () => import('./references.js')],
  ['route-targets', () => import('./route-targets.js')],
  ['grants', () => import('./grants.js')],
  ['holders', () => import('./holders.js')],
  ['http', () => import('./http.js')],
  ['import', () => import('./import.js')],
  ['ipam', () => import('./ipam.js')],
  ['keys', () => import('./keys.js')],
  ['membership', () => import('./membership.js')],
  ['office', () => import('./office.js')],
  ['postgres', () => import('./postgres.js')],
  ['preview', () => import('./preview.js')],
  ['profile', () => import('./profile.js')],
  ['restart', () => import('./restart.js')],
  ['sources', () => import('./sources.js')],
  ['start', () => import('./start.js')],
  ['table', () => import('./table.js')],
  ['member-table', () => import('./member-table.js')],
])

// The name is taken out, so that a benchmark finds its arguments where they are when it runs alone.
const [name = 'etcd'] = process.argv.splice(2, 1)
const run = benchmarks.get(name)
if (run === undefined) {
  const names = [...benchmarks.keys()].join(', ')
  process.stderr.write(`There is no benchmark "${name}". There are: ${names}.\n`)
  process.exit(2)
}
await run()
