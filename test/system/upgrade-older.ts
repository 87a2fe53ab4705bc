// Fills a cluster of an older release, and checks later that this release can work with that data.
import type { Test } from 'tap'
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { openDatabase } from '../../src/store/open.js'
import { BLOCK_LINES } from '../../src/store/tables/change-packer.js'
import { type Daemon, dataDirectoryOf } from '../support/processes.js'
import { listAllocations } from './cluster-queries.js'
import { type Allocation, allocate, createNetwork } from './http.js'
import { runIpam } from './run-ipam.js'
import { fillFeatures } from './upgrade-features.js'
import { type History, type Lists, listPathsOf, readHistory, readLists } from './upgrade-lists.js'
import {
  fillPlan,
  IMPORT_ROWS,
  previewImport,
  runImport,
  type Site,
  WRITERS_PREFIX,
  write,
} from './upgrade-plan.js'

/** The creation of this network is the older release's last change. */
export const LAST_OLD_CIDR = '203.0.113.0/25'

/** The ids of two imports. */
type Imports = { readonly applied: string; readonly previewed: string }

/** What the older version was given, and what it answered. */
export type Older = {
  readonly writersNetworkId: string
  readonly lease: Allocation
  /** null if that version has none. */
  readonly imports: Imports | null
  readonly paths: readonly string[]
  readonly lists: Lists
  readonly history: History
}

/** Fills the older cluster, and notes what it answers. @param addMore stores further data before the lists are read */
export async function prepareOlder(
  site: Site,
  addMore: () => Promise<unknown> = async () => {},
): Promise<Older> {
  const { url } = site
  await fillPlan(site)
  await write(site, '/api/v1/vrfs', { name: 'writers' })
  const network = { cidr: `${WRITERS_PREFIX}16.0.0/12`, vrf: 'writers' }
  const { id } = await write(site, '/api/v1/networks', network)
  const lease = await allocate(url, { network_id: id, ttl_hours: 5 })
  const paths = await listPathsOf(url)
  const hasZones = paths.includes('/api/v1/zones')
  if (hasZones) paths.push(...(await fillFeatures(site)))
  await addMore()
  const imports = paths.includes('/api/v1/imports') ? await prepareImports(site) : null
  if (imports) paths.push(...Object.values(imports).map(each => `/api/v1/imports/${each}/rows`))
  await createNetwork(url, LAST_OLD_CIDR)
  const lists = await readLists(site, paths)
  const history = await readHistory(site, LAST_OLD_CIDR)
  return { writersNetworkId: id, lease, imports, paths, lists, history }
}

async function prepareImports(site: Site): Promise<Imports> {
  const applied = await previewImport(site.url, '192.168.100')
  await runImport(site, applied, 'apply')
  return { applied, previewed: await previewImport(site.url, '192.168.102') }
}

/** What the older version applied is undone, and what it previewed is applied and undone. */
export async function checkImports(t: Test, site: Site, { imports }: Older): Promise<void> {
  if (!imports) return t.comment('the older version has no import')
  t.match(await runImport(site, imports.previewed, 'apply'), { state: 'applied' })
  t.equal(await countImported(site), 2 * IMPORT_ROWS)
  await checkUndo(t, site, imports.applied)
  await checkUndo(t, site, imports.previewed)
}

export async function checkUndo(t: Test, site: Site, id: string): Promise<void> {
  const count = await countImported(site)
  t.match(await runImport(site, id, 'undo'), { state: 'undone', kept: 0 })
  t.equal(await countImported(site), count - IMPORT_ROWS, 'its rows are gone')
}

export async function stopAndCheck(t: Test, daemon: Daemon, { history }: Older): Promise<void> {
  await daemon.end('SIGTERM')
  const directory = dataDirectoryOf(daemon)
  t.match(await runIpam('check', '--data-dir', directory), { code: 0 })
  const path = currentDatabasePath(directory) as string
  const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
  const packed = db.prepare('SELECT total(line_count) FROM change_blocks').pluck().get() as number
  db.close()
  t.ok(packed > history.audit.length - BLOCK_LINES, `${packed} changes are packed`)
}

async function countImported({ url }: Site): Promise<number> {
  return (await listAllocations(url)).filter(row => row.hostname?.startsWith('imported-')).length
}
