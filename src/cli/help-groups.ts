// The headings of `ipam help`, and the order of the commands under them.

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Addresses:': ['allocate', 'list', 'edit', 'move', 'renew', 'release', 'holder'],
  'Planning:': ['network', 'site', 'vrf', 'range', 'reservation', 'vlan', 'pool', 'number', 'rtrd'],
  'Search and history:': ['search', 'who', 'history', 'undo', 'watch'],
  'DNS, DHCP and scans:': ['zone', 'record', 'dhcp', 'scan', 'seen'],
  'Import, export and integrations:': ['import', 'source', 'export', 'webhook', 'docker-plugin'],
  'Users and permissions:': ['user', 'team', 'grant', 'access', 'token'],
  'Cluster operations:': [
    'serve',
    'cluster',
    'backup',
    'restore',
    'set-aside',
    'check',
    'downgrade',
    'vacuum',
    'effects',
    'clock',
  ],
  'CLI:': ['login', 'logout', 'profile', 'completion', 'version', 'help'],
}

export function headingOf(name: string): string {
  return Object.entries(GROUPS).find(([, names]) => names.includes(name))?.[0] ?? 'Commands:'
}

export function inHelpOrder<Entry extends { readonly name: string }>(
  entries: readonly Entry[],
): Entry[] {
  const names = Object.values(GROUPS).flat()
  return entries.toSorted((left, right) => names.indexOf(left.name) - names.indexOf(right.name))
}
