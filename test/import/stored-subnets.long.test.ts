// The networks, gateways and VLANs that a table gives, as they are stored.
import { t } from '../support/tap.js'
import { testOutcomes } from './outcome.js'

testOutcomes(t, [
  {
    name: 'a subnet is made inside a larger network',
    before: 'Subnet\n10.0.0.0/8',
    file: 'Subnet,Gateway,VLAN,IP Address,Hostname\n10.1.1.0/24,10.1.1.1,30,10.1.1.5,a',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1 vlan=30',
      'address 10.1.1.5 in 10.1.1.0/24 hostname=a',
    ],
    told: ['add 10.1.1.0/24: the file names it inside 10.0.0.0/8'],
  },
  {
    name: 'so is that of a mask',
    before: 'Subnet\n10.0.0.0/8',
    file: 'IP,Mask,Gateway\n10.1.1.5,255.255.255.0,.254\n10.1.2.5/25,,',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.254',
      'address 10.1.1.5 in 10.1.1.0/24',
      'network 10.1.2.0/25',
      'address 10.1.2.5 in 10.1.2.0/25',
    ],
    told: [
      'add 10.1.1.0/24: the file names it inside 10.0.0.0/8',
      'add 10.1.2.0/25: the file names it inside 10.0.0.0/8',
    ],
  },
  {
    name: 'a title does not swallow the subnets, and passes on its gateway',
    file: 'Campus 10.1.0.0/16 gateway 10.1.1.1\nIP,Mask\n10.1.1.5,24\n10.1.2.5,24',
    stored: [
      'network 10.1.0.0/16 description=Campus',
      'network 10.1.1.0/24 gateway=10.1.1.1',
      'address 10.1.1.5 in 10.1.1.0/24',
      'network 10.1.2.0/24',
      'address 10.1.2.5 in 10.1.2.0/24',
    ],
    told: [
      'add 10.1.1.0/24: the file names it inside 10.1.0.0/16; it takes the gateway of 10.1.0.0/16',
      'add 10.1.2.0/24: the file names it inside 10.1.0.0/16',
    ],
  },
  {
    name: 'subnets without a host in use',
    file: 'Subnet,Gateway,IP,Status,Description\n10.1.1.0/24,10.1.1.1,10.1.1.5,free,\n10.1.2.0/24,10.1.2.1,,,guests\n,,10.1.2.5,used,',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1',
      'network 10.1.2.0/24 gateway=10.1.2.1 description=guests',
      'address 10.1.2.5 in 10.1.2.0/24',
    ],
    told: ['left-out 10.1.1.5: the file marks it as free'],
  },
  {
    name: 'an existing network gets what it lacks',
    before: 'Subnet\n10.1.1.0/24',
    file: 'Subnet,Gateway,VLAN,IP Address,Hostname\n10.1.1.0/24,10.1.1.1,30,10.1.1.5,a',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1 vlan=30',
      'address 10.1.1.5 in 10.1.1.0/24 hostname=a',
    ],
    told: ['change 10.1.1.0/24: gateway: 10.1.1.1; vlanId: 30'],
  },
  {
    name: 'an existing gateway stays, and the other router is not free',
    before: 'Subnet,Gateway\n10.1.0.0/23,10.1.0.1',
    file: 'IP,Gateway\n10.1.0.5,10.1.0.2',
    stored: [
      'address 10.1.0.2 in 10.1.0.0/23 description=Gateway',
      'address 10.1.0.5 in 10.1.0.0/23',
    ],
    told: [
      'left-out 10.1.0.0/23: it already exists: gateway is 10.1.0.1 here and 10.1.0.2 in the file',
      'add 10.1.0.5: 10.1.0.2 does not become the gateway of its network',
      'add 10.1.0.2: the file names it as a gateway, so it is in use',
    ],
  },
  {
    name: 'a wrong mask does not take a gateway away',
    before: 'Subnet,Gateway\n10.1.0.0/23,10.1.0.1',
    file: 'IP,Mask\n10.1.0.5,24\n10.1.1.5/28,',
    stored: [
      'address 10.1.0.5 in 10.1.0.0/23',
      'address 10.1.1.5 in 10.1.0.0/23 custom_fields={mask_length:28}',
    ],
    told: ['left-out 10.1.0.0/24: it would take the gateway of 10.1.0.0/23'],
  },
  {
    name: 'a reverse zone does not divide a network',
    before: 'Subnet\n10.1.0.0/23',
    file: '$ORIGIN 1.1.10.in-addr.arpa.\n@ IN SOA ns. root. (1 2 3 4 5)\n5 IN PTR a.example.',
    stored: ['address 10.1.1.5 in 10.1.0.0/23 hostname=a.example'],
    told: [],
  },
  {
    name: 'hosts without a mask say nothing about a /8',
    before: 'Subnet\n10.0.0.0/8',
    file: 'IP,Gateway,VLAN\n10.1.1.5,10.1.1.1,30',
    stored: [
      'address 10.1.1.1 in 10.0.0.0/8 description=Gateway',
      'address 10.1.1.5 in 10.0.0.0/8',
    ],
    told: [
      'add 10.1.1.5: 10.1.1.1 does not become the gateway of its network; 30 does not become the VLAN of its network',
      'add 10.1.1.1: the file names it as a gateway, so it is in use',
    ],
  },
  {
    name: 'most rows decide the gateway',
    file: 'IP,Gateway\n10.1.1.5/24,10.1.1.9\n10.1.1.6/24,10.1.1.1\n10.1.1.7/24,10.1.1.9',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.9',
      'address 10.1.1.1 in 10.1.1.0/24 description=Gateway',
      'address 10.1.1.5 in 10.1.1.0/24',
      'address 10.1.1.6 in 10.1.1.0/24',
      'address 10.1.1.7 in 10.1.1.0/24',
    ],
    told: [
      'add 10.1.1.6: 10.1.1.1 does not become the gateway of its network',
      'add 10.1.1.1: the file names it as a gateway, so it is in use',
    ],
  },
  {
    name: 'a gateway keeps its details',
    file: 'IP,Hostname,MAC,Owner,Gateway,DNS\n10.1.1.1/24,fw,02:00:00:00:00:01,Ida,,\n10.1.1.9/24,,,Bo,10.1.1.1,10.1.1.1',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1',
      'address 10.1.1.1 in 10.1.1.0/24 hostname=fw mac=02:00:00:00:00:01 owner=Ida',
      'address 10.1.1.9 in 10.1.1.0/24 owner=Bo',
    ],
    told: ['Columns that are left out: DNS.'],
  },
  {
    name: 'a gateway of each family',
    file: 'IP,IPv6,Gateway,IPv6 Gateway\n10.1.1.5/24,2001:db8::5/64,10.1.1.1,fe80::1',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1',
      'address 10.1.1.5 in 10.1.1.0/24',
      'network 2001:db8::/64 gateway=fe80::1',
      'address 2001:db8::5 in 2001:db8::/64',
    ],
    told: ['Columns that were guessed from their contents: IPv6 Gateway.'],
  },
  {
    name: 'a gateway that no host can have',
    file: 'Subnet,Gateway\n10.1.1.0/24,10.1.1.255',
    stored: ['network 10.1.1.0/24'],
    told: ['add 10.1.1.0/24: the gateway 10.1.1.255 is not usable in it and is left out'],
  },
  {
    name: 'a router in a sentence',
    file: 'Our router announces 10.1.1.0/24.\n\n| Name | IP |\n|---|---|\n| a | 10.1.1.5 |',
    stored: ['network 10.1.1.0/24', 'address 10.1.1.5 in 10.1.1.0/24 hostname=a'],
    told: [],
  },
  {
    name: 'networks by their ends and mask',
    file: 'Name,Mask,Gateway,First usable,Last usable\nshop,/24,,10.1.1.1,10.1.1.254\nlab,/25,10.1.2.1,10.1.2.2,10.1.2.126',
    stored: [
      'network 10.1.1.0/24 description=shop',
      'network 10.1.2.0/25 gateway=10.1.2.1 description=lab',
    ],
    told: [
      'add 10.1.1.0/24: 10.1.1.1-10.1.1.254 is read as the network 10.1.1.0/24',
      'add 10.1.2.0/25: 10.1.2.2-10.1.2.126 is read as the network 10.1.2.0/25',
    ],
  },
  {
    name: 'networks by their ends alone',
    file: 'Name,From,To\nshop,10.1.1.1,10.1.1.62\nlab,10.1.1.65,10.1.1.94',
    stored: ['network 10.1.1.0/26 description=shop', 'network 10.1.1.64/27 description=lab'],
    told: [
      'add 10.1.1.0/26: 10.1.1.1-10.1.1.62 is read as the network 10.1.1.0/26',
      'add 10.1.1.64/27: 10.1.1.65-10.1.1.94 is read as the network 10.1.1.64/27',
    ],
  },
  {
    name: 'a network by its ends in one cell',
    file: 'Name,IP range\nshop,10.1.1.0 - 10.1.1.255',
    stored: ['network 10.1.1.0/24 description=shop'],
    told: ['add 10.1.1.0/24: 10.1.1.0-10.1.1.255 is read as the network 10.1.1.0/24'],
  },
  {
    name: 'usable ends beside an address without a mask',
    file: 'Network Address,First Usable,Last Usable,Broadcast\n10.1.1.0,10.1.1.1,10.1.1.30,10.1.1.31',
    stored: ['network 10.1.1.0/27'],
    told: [
      'add 10.1.1.0/27: 10.1.1.1-10.1.1.30 is read as the network 10.1.1.0/27',
      'Columns that are left out: Broadcast.',
    ],
  },
  {
    name: 'a range that nearly fills its network says so',
    file: 'Subnet,Start IP,End IP\n10.1.1.0/24,10.1.1.10,10.1.1.254',
    stored: ['network 10.1.1.0/24', 'range 10.1.1.10 in 10.1.1.0/24 last_address=10.1.1.254'],
    told: ['add 10.1.1.10-10.1.1.254: it counts as in use, so 10.1.1.0/24 is nearly full'],
  },
  {
    name: 'round ranges are no networks',
    file: 'Name,From,To\ntills,10.1.1.16,10.1.1.31\nscales,10.1.1.32,10.1.1.63',
    stored: [
      'network 10.1.1.0/24',
      'range 10.1.1.16 in 10.1.1.0/24 last_address=10.1.1.31 description=tills',
      'range 10.1.1.32 in 10.1.1.0/24 last_address=10.1.1.63 description=scales',
    ],
    told: [
      'add 10.1.1.0/24: for addresses that lie in no network yet; its size is a guess',
      'Networks that are guessed, as the file gives no mask for them: 10.1.1.0/24. If they are wrong, create the right ones first, or import the addresses without a network (--outside).',
    ],
  },
  {
    name: 'a DHCP range may fill its network',
    file: 'Subnet,DHCP start,DHCP end\n10.1.1.0/24,10.1.1.1,10.1.1.254',
    stored: [
      'network 10.1.1.0/24',
      'range 10.1.1.1 in 10.1.1.0/24 last_address=10.1.1.254 description=DHCP tags=[status=dhcp]',
    ],
    told: [],
  },
])
