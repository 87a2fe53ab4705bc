// A test file's suffix names its tier, and its path names the group that it is reported and budgeted with.

export const TIERS = ['quick', 'long', 'release'] as const
export type Tier = (typeof TIERS)[number]

type Group = {
  readonly name: string
  readonly tier: Tier
  readonly pattern?: RegExp
  /** On two cores, a minute of CPU time takes about half a minute. */
  readonly cpuMinutesMax: number
}

/** The limit of a file of the quick or long tier. Its child processes count. */
export const CPU_SECONDS_MAX = { plain: 5, withNodes: 20 } as const

type Exceptions = { readonly why: string; readonly cpuSeconds: Readonly<Record<string, number>> }

/** The files that have a higher limit. */
export const LIMIT_EXCEPTIONS: readonly Exceptions[] = [
  {
    why: 'CI keeps the upgrade, the rollback, compatibility and all stored data, whatever they cost.',
    cpuSeconds: {
      'programs/programs.long': 300,
      'store/golden-log.long': 30,
      'store/migrations.long': 35,
      'store/older-deletions.long': 25,
      'system/old-data/backup.long': 80,
      'system/old-data/cluster.long': 190,
      'system/old-data/standalone.long': 80,
      'system/upgrade.long': 300,
    },
  },
  {
    why: 'One scenario starts many real processes, or needs clients that keep writing.',
    cpuSeconds: {
      'system/backup.long': 35,
      'system/haproxy-membership.long': 50,
      'system/join.long': 28,
      'system/kill.long': 40,
      'system/membership.long': 35,
      'system/power-loss.long': 40,
      'system/put-back.long': 35,
      'system/recover.long': 35,
      'system/snapshot.long': 35,
      'web/console.long': 30,
    },
  },
  {
    why: 'It asks every route, list or field.',
    cpuSeconds: {
      'http/access/access-matrix.long': 12,
      'http/access/access-two-worlds.long': 25,
      'http/paging/all-lists.long': 15,
      'http/properties/writes.long': 15,
      'http/search/indexed-filters.long': 10,
    },
  },
  {
    why: 'Its data must exceed a size that the product fixes, such as that of a page or a slice.',
    cpuSeconds: {
      'http/access/member-reads.long': 12,
      'http/netbox/netbox-change-log.long': 10,
      'http/page-walks.long': 10,
      'http/server/preview-budget.long': 8,
      'store/checkpoint.long': 8,
      'store/dry-run/long-previews.long': 8,
      'store/vacuum.long': 25,
      'system/main-thread/no-fsync.long': 50,
    },
  },
  {
    why: 'It compares random or exhaustive cases with a slow judge, or simulates a long time.',
    cpuSeconds: {
      'effects/cluster/clock-cases.long': 30,
      'export/whole.long': 8,
      'import/plan/preview-true.long': 35,
      'import/plan/sources/following/following.long': 12,
      'ledger/features/allocations/placements.long': 15,
      'ledger/model.long': 12,
      'ledger/space/free-space/deep-choice.long': 12,
      'ledger/space/free-space/index-tree.long': 10,
      'ledger/walk/episodes.long': 15,
      'sim/simulation.long': 40,
      'store/search-index/addresses.long': 12,
    },
  },
  {
    why: 'Each case opens a store on disk, which starts worker threads.',
    cpuSeconds: {
      'store/check/check.long': 10,
      'store/restore/dhcp.long': 8,
      'store/search-index/lives.long': 10,
      'store/search-index/parts.long': 8,
    },
  },
]

/** A file belongs to the first group of its tier that matches. */
export const GROUPS: readonly Group[] = [
  { name: 'quick', tier: 'quick', cpuMinutesMax: 3 },
  {
    name: 'simulations',
    tier: 'long',
    pattern: /^(sim\/|ledger\/(walk\/|model)|system\/disk-faults\/)/,
    cpuMinutesMax: 2.5,
  },
  {
    name: 'acceptance',
    tier: 'long',
    pattern: /^(acceptance\/|system\/installed-package)/,
    cpuMinutesMax: 1,
  },
  { name: 'system', tier: 'long', pattern: /^(system|programs)\//, cpuMinutesMax: 5 },
  {
    name: 'smoke',
    tier: 'long',
    pattern: /^(web\/|netbox\/|dhcp\/clients|dns\/(secondaries|update\/update-owners))/,
    cpuMinutesMax: 1,
  },
  { name: 'integration', tier: 'long', cpuMinutesMax: 13 },
  { name: 'release', tier: 'release', cpuMinutesMax: 80 },
]

/** `dist/test/ledger/model.long.test.js` and `test/ledger/model.long.test.ts` are both `ledger/model.long`. */
export function nameOf(path: string): string {
  return path.replace(/^(\.\/)?(dist\/)?test(\/|$)/, '').replace(/\.test(\.[jt]s)?$/, '')
}

export function tierOf(file: string): Tier {
  return TIERS.find(tier => nameOf(file).endsWith(`.${tier}`)) ?? 'quick'
}

export function groupOf(file: string): string {
  const matches = ({ tier, pattern }: Group): boolean =>
    tier === tierOf(file) && (pattern?.test(nameOf(file)) ?? true)
  return GROUPS.find(matches)?.name ?? tierOf(file)
}
