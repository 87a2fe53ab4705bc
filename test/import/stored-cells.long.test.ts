// Cells of a table that are easily lost or misread: each is stored, or the preview names it.
import { t } from '../support/tap.js'
import { testOutcomes } from './outcome.js'

testOutcomes(t, [
  {
    name: 'two masks',
    file: 'IP,Subnet,Mask\n10.1.1.5/24,,255.255.255.128\n10.1.2.5,10.1.2.0/24,25\n10.1.1.6,10.1.2.0/24,',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.5 in 10.1.1.0/24',
      'address 10.1.1.6 in 10.1.1.0/24',
      'network 10.1.2.0/24',
      'address 10.1.2.5 in 10.1.2.0/24',
    ],
    told: [
      'add 10.1.1.5: the mask 255.255.255.128 contradicts /24 and is left out',
      'add 10.1.2.5: the mask 25 contradicts /24 and is left out',
      'add 10.1.1.6: it is not in its subnet 10.1.2.0/24',
      'Columns with cells that are left out, as their rows say: Mask.',
    ],
  },
  {
    name: 'rows of every kind',
    file: 'IP,Status,Owner,Location,Expires\n10.1.1.5/24,reserved,Ida,hall,2091-01-01\n10.1.1.10-20,,Bo,yard,2091-01-01\n10.1.1.30,DHCP,Cy,,\n10.1.1.31,DHCP,Cy,,\n10.1.1.32,DHCP,Di,,',
    stored: [
      'network 10.1.1.0/24',
      'range 10.1.1.10 in 10.1.1.0/24 last_address=10.1.1.20 owner=Bo location=yard expires_at=2091-01-02T00:00:00Z',
      'range 10.1.1.30 in 10.1.1.0/24 last_address=10.1.1.31 owner=Cy tags=[status=dhcp]',
      'address 10.1.1.32 in 10.1.1.0/24 owner=Di tags=[status=dhcp]',
      'reservation 10.1.1.5 in 10.1.1.0/24 owner=system expires_at=2091-01-02T00:00:00Z host_owner=Ida',
    ],
    told: [
      "add 10.1.1.5: its Location 'hall' is left out",
      'Columns with cells that are left out, as their rows say: Location.',
    ],
  },
  {
    name: 'statuses with symbols and remarks',
    file: 'IP,Status\n10.1.1.1/24,🟢 Used\n10.1.1.2,⚪ Free\n10.1.1.3,Free (was a)\n10.1.1.4,Free from May\n10.1.1.5,❌ Available',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.1 in 10.1.1.0/24',
      'address 10.1.1.4 in 10.1.1.0/24 tags=[status=Free from May]',
      'address 10.1.1.5 in 10.1.1.0/24 tags=[status=❌ Available]',
    ],
    told: [
      'left-out 10.1.1.2: the file marks it as free',
      'left-out 10.1.1.3: the file marks it as free',
      'Statuses that were not understood, and count as in use: Free from May, ❌ Available.',
    ],
  },
  {
    name: 'an address that is only mentioned',
    file: 'IP,Description\n10.1.1.2/24,VRRP 10.1.1.1 with 10.1.1.3 to 192.0.2.1\n10.1.1.3,b',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.2 in 10.1.1.0/24 description=VRRP 10.1.1.1 with 10.1.1.3 to 192.0.2.1',
      'address 10.1.1.3 in 10.1.1.0/24 description=b',
    ],
    told: ['kept 10.1.1.1'],
  },
  {
    name: 'an unread cell of an imported row',
    file: 'IP,Hostname,Old IP\n10.1.1.2/24,a,10.9.9.9',
    stored: ['network 10.1.1.0/24', 'address 10.1.1.2 in 10.1.1.0/24 hostname=a'],
    told: ['Columns that are left out: Old IP.', 'unread 2: the cell Old IP: 10.9.9.9'],
  },
  {
    name: 'a column that only one table uses',
    file: 'IP,Location\n10.1.1.2/24,hall\n\nASN,Location\n65001,yard',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.2 in 10.1.1.0/24 location=hall',
      'pool pool=asns kind=asn number=1 last_number=4294967295',
      'number pool=asns kind=asn number=65001',
    ],
    told: ['Columns that are left out: Location (row 4).'],
  },
  {
    name: 'remarks on addresses',
    file: 'IP,Owner\n10.1.1.3/24 (eth0),Ida\n10.1.1.50+,Bo',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.3 in 10.1.1.0/24 owner=Ida description=eth0',
      'address 10.1.1.50 in 10.1.1.0/24 owner=Bo',
    ],
    told: [
      'add 10.1.1.50: the + after 10.1.1.50 names no end, so the addresses above it stay free',
    ],
  },
  {
    name: 'a virtual machine beside its host, and row numbers',
    file: 'Number,Host,VM,IP\n1,esx,wiki,10.1.1.5/24',
    stored: [
      'network 10.1.1.0/24',
      'address 10.1.1.5 in 10.1.1.0/24 hostname=wiki custom_fields={device:esx}',
    ],
    told: ['Columns that are left out: Number.'],
  },
  {
    name: 'switch ports name no VLANs',
    file: 'Hostname,Port,VLAN\nsw,1,10',
    stored: [
      'pool pool=vlans kind=vlan number=1 last_number=4094',
      'number pool=vlans kind=vlan number=10',
    ],
    told: ['Columns that are left out: Hostname, Port.'],
  },
  {
    name: 'common headers',
    file: 'CIDR,Allocated to,LAN GW,site_name,lan_vlan\n10.1.1.0/24,Ida,10.1.1.1,lund,１２',
    stored: [
      'network 10.1.1.0/24 gateway=10.1.1.1 vlan=12 location=lund tags=[owner=Ida,site=lund]',
    ],
    told: ['Columns that were guessed from their contents: LAN GW, lan_vlan.'],
  },
  {
    name: 'a table of last octets',
    file: '## Shop 10.1.1.0/24\n\n| Range | Usage |\n|---|---|\n| .1 - .9 | switches |\n\n| Name | IP |\n|---|---|\n| a | 10.1.1.20 |',
    stored: ['network 10.1.1.0/24 description=Shop', 'address 10.1.1.20 in 10.1.1.0/24 hostname=a'],
    told: [
      ...Array.from({ length: 9 }, (_, at) => `kept 10.1.1.${at + 1}`),
      'The table at row 3 has no column of addresses, networks, VLANs or AS numbers and is left out.',
      'unread 5: .1 - .9 | switches',
    ],
  },
  {
    name: 'site, tenant and is_pool',
    before: 'Subnet,Tenant\n10.2.0.0/24,Birch AB',
    file: 'prefix,tenant,site,is_pool\n10.1.1.0/29,BIRCH ab,Malmö,true',
    stored: [
      'network 10.1.1.0/29 location=Malmö tags=[tenant=birch-ab,site=Malmö] all_usable=true',
    ],
    told: [],
  },
  {
    name: 'another site is a difference',
    before: 'Subnet,Site,Location\n10.1.1.0/24,a,x',
    file: 'Subnet,Site,Location\n10.1.1.0/24,b,x',
    stored: [],
    told: ['left-out 10.1.1.0/24: it already exists: a tag is site=a here and site=b in the file'],
  },
  {
    name: 'a VRF by RD, or typed differently',
    before: 'name,rd\nCafé 1,65000:7',
    file: 'prefix,vrf\n10.1.1.0/24,CAFE\u0301  1\n10.1.2.0/24,65000:7\n10.1.3.0/24,Café 1 (65000:7)',
    stored: [
      'network 10.1.1.0/24 vrf=Café 1',
      'network 10.1.2.0/24 vrf=Café 1',
      'network 10.1.3.0/24 vrf=Café 1',
    ],
    told: [
      "'Café 1 (65000:7)' is read as the VRF Café 1.",
      "'CAFÉ 1' is read as the VRF Café 1.",
      "'65000:7' is read as the VRF Café 1.",
    ],
  },
  {
    name: 'a new VRF with its RD',
    file: 'prefix,vrf\n10.1.1.0/24,65000:7\n10.1.2.0/24,plant (65000:7)',
    stored: [
      'vrf vrf=plant custom_fields={rd:65000:7}',
      'network 10.1.1.0/24 vrf=plant',
      'network 10.1.2.0/24 vrf=plant',
    ],
    told: ["'plant (65000:7)' is read as the VRF plant.", "'65000:7' is read as the VRF plant."],
  },
  {
    name: 'a name that may mean two VRFs',
    before: 'name,rd\nred,\nRed,',
    file: 'prefix,vrf\n10.1.1.0/24,RED\n10.1.2.0/24,Red',
    stored: ['network 10.1.2.0/24 vrf=Red'],
    told: ['refused 10.1.1.0/24: the VRF RED may be red or Red'],
  },
])
