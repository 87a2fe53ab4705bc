// The data and the command lines of dry-run.long.test.ts. IMPORT stands for the id of an applied import.
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'

export const SHEET =
  'Subnet,IP Address,Hostname,Notes\n10.7.1.0/24,10.7.1.1,db-1,Console at 10.7.1.2\n'

export const SETUP: readonly string[] = [
  'network add 10.1.0.0/24 --site jena',
  'network add 10.2.0.0/16',
  'network add 10.2.0.0/24',
  'network add 10.2.1.0/24',
  'network add 2001:db8::/64',
  'vrf add lab',
  'range add 10.1.0.20-49 --name printers',
  'allocate -n net-1 --ip 10.1.0.70-79',
  'dhcp set net-1 --range 10.1.0.100-199',
  'zone add empty.example',
  'zone add lab.example',
  'zone key add lab.example certs --names www --types TXT',
  'record add lab.example www TXT hello',
  'pool create links 10.100.0.0/24',
  'rtrd create targets rt 65000 1000 1999',
  'number create campus vlan 100 199',
  'vlan add 120',
  'webhook add https://hooks.example/ipam',
  'user add robot --service',
  'team add servers',
  'grant add 10.1.0.0/24 --team servers --level allocate',
  'backup DIR/backup --no-check',
  'restore DIR/backup --data-dir DIR/restored',
]

/** The arguments of each mode that needs a value. The test itself adds each option that takes none. */
export const COMMANDS: { readonly [command: string]: readonly string[] } = {
  allocate: ['-n net-1 -k 2', '--ip 10.1.0.9 --holder ci', '-n net-1 -n 2001:db8::/64'],
  edit: ['10.1.0.5 --mac 02:00:00:00:00:01', '10.1.0.5 db-1 -d spare'],
  move: ['10.1.0.5 10.1.0.9', '10.1.0.5 db-1 -n net-3'],
  'vrf edit': ['lab --name test', 'lab --target-from targets'],
  'cluster remove': ['2 --force'],
  'cluster recover': ['--data-dir DIR/restored'],
  'dhcp disable': ['net-1'],
  'dhcp off': ['net-1'],
  'dhcp set': ['net-1 --range 10.1.0.200-220', '--all --lease-time 2h'],
  downgrade: [`--data-dir DIR/held --to ${PREVIOUS_RELEASE.version}`],
  vacuum: ['--data-dir DIR/held'],
  release: ['10.1.0.5', '10.1.0.5 db-1'],
  'grant delete': ['grant-1'],
  import: ['--undo IMPORT', '--free IMPORT'],
  'network add': [
    '10.9.0.0/24 --vlan 130 --gateway 10.9.0.1 --gateway-name gw',
    '--parent net-2 --prefix-length 24 --holder ci',
    '--family 4 --prefix-length 24',
  ],
  'network delete': ['net-3'],
  'network merge': ['net-3 net-4'],
  'network move': ['net-3 lab'],
  'network resize': ['net-3 10.2.0.0/25'],
  'network split': ['net-3 25'],
  'number delete': ['campus --with-contents'],
  'pool delete': ['links'],
  'pool edit': ['links --cidr 10.100.0.0/23'],
  'range delete': ['printers'],
  'range edit': ['printers --last 10.1.0.30'],
  'range open': ['10.1.0.70'],
  'record delete': ['lab.example www'],
  'rtrd delete': ['targets'],
  scan: ['127.0.0.1/32'],
  'seen forget': ['net-1'],
  'site delete': ['jena --with-contents'],
  'site rename': ['jena gera'],
  'source forget': ['listing'],
  'team delete': ['servers'],
  undo: ['REVISION'],
  'user delete': ['robot'],
  'vlan delete': ['120'],
  'vrf delete': ['lab'],
  'webhook delete': ['webhook-1'],
  'zone delete': ['empty.example'],
  'zone key delete': ['lab.example certs'],
  'zone push': ['lab.example --to DNS_SERVER --state DIR/pushed'],
}

/** These store their plan for `import --apply`, which takes one revision per part. They must write nothing else. */
export const PLANNING_COMMANDS: typeof COMMANDS = {
  import: ['DIR/plan.csv --yes --existing overwrite --clear-empty --outside --zones --leases'],
  'network copy': ['net-3=10.8.0.0/24', 'net-3 --parent net-2 --site ulm --yes'],
}

export type RouteCase = { readonly query?: string; readonly body?: object }

function withAndWithoutCarry(body: object): RouteCase[] {
  return [{ body }, { body: { ...body, carry: ['zones', 'grants'] } }]
}

/** `{id}` is net-3, and `{name}` is the site jena. */
export const ROUTES: { readonly [route: string]: readonly RouteCase[] } = {
  'POST /api/v1/networks': [
    { body: { cidr: '10.9.0.0/24', gateway: '10.9.0.1', gateway_name: 'gw' } },
    { body: { parent: 'net-2', prefix_length: 24, holder: 'ci' } },
    { body: { parents: ['net-1', 'net-2'], prefix_length: 24 } },
    { body: { network_filter: { family: 4 }, prefix_length: 24 } },
  ],
  'DELETE /api/v1/networks/{id}': [
    {},
    { query: 'to_parent=true' },
    { query: 'with_contents=true' },
  ],
  'POST /api/v1/sites/{name}/rename': [{ body: { name: 'gera' } }],
  'DELETE /api/v1/sites/{name}': [{ query: 'with_contents=true' }],
  'POST /api/v1/networks/{id}/merge': withAndWithoutCarry({ with: ['net-4'] }),
  'POST /api/v1/networks/{id}/move': withAndWithoutCarry({ vrf: 'lab' }),
  'POST /api/v1/networks/{id}/resize': withAndWithoutCarry({ cidr: '10.2.0.0/25' }),
  'POST /api/v1/networks/{id}/split': withAndWithoutCarry({ prefix_length: 25 }),
}
