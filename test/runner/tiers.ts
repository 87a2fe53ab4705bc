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

/** A file belongs to the first group of its tier that matches. */
export const GROUPS: readonly Group[] = [
  { name: 'quick', tier: 'quick', cpuMinutesMax: 3 },
  {
    name: 'simulations',
    tier: 'long',
    pattern: /^(sim\/|ledger\/(walk\/|model)|system\/disk-faults\/)/,
    cpuMinutesMax: 8,
  },
  {
    name: 'acceptance',
    tier: 'long',
    pattern: /^(acceptance\/|system\/installed-package)/,
    cpuMinutesMax: 7,
  },
  { name: 'system', tier: 'long', pattern: /^(system|programs)\//, cpuMinutesMax: 18 },
  {
    name: 'smoke',
    tier: 'long',
    pattern: /^(web\/|netbox\/|dhcp\/clients|dns\/(secondaries|update\/update-owners))/,
    cpuMinutesMax: 6,
  },
  { name: 'integration', tier: 'long', cpuMinutesMax: 20 },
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
