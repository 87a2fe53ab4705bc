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

type Exception = { readonly cpuSeconds: number; readonly why: string }

/** The files that have a higher limit. */
export const LIMIT_EXCEPTIONS: Readonly<Record<string, Exception>> = {
  'system/upgrade.long': {
    cpuSeconds: 120,
    why: 'CI keeps the rolling upgrade and its rollback, whatever they cost.',
  },
}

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
