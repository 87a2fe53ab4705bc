// The keys of formats other than tables: each is stored, or a note names it.
import { t } from '../../support/tap.js'
import { testOutcomes } from '../outcome.js'

testOutcomes(t, [
  {
    name: 'YAML with a VRF above its lists',
    file: 'title: plan\nvrfs:\n  - vrf: red\n    team: ops\n    networks:\n      - prefix: 10.1.1.0/24\n        name: shop\n        dns: 2\n        hosts:\n          - {name: a, ip: 10.1.1.5}',
    stored: [
      'vrf vrf=red',
      'network 10.1.1.0/24 vrf=red description=shop',
      'address 10.1.1.5 in 10.1.1.0/24 vrf=red hostname=a',
    ],
    told: ['Columns that are left out: dns.', 'Fields that are left out: vrfs.team, title.'],
  },
  {
    name: 'keys that tell lists apart',
    file: '{"north":{"nets":[{"cidr":"10.1.1.0/24"}]},"south":{"nets":[{"cidr":"10.1.2.0/24"}]}}',
    stored: ['network 10.1.1.0/24', 'network 10.1.2.0/24'],
    told: ['Fields that are left out: north, south.'],
  },
  {
    name: 'Infoblox',
    file: 'header-network,address*,netmask*,lease_time,EA-Team,disabled\nnetwork,10.1.1.0,255.255.255.0,7200,ops,',
    stored: ['network 10.1.1.0/24'],
    told: ['Fields that are left out: lease_time, EA-Team.'],
  },
  {
    name: 'phpIPAM',
    file: "INSERT INTO `vlans` (`vlanId`,`name`,`number`) VALUES (1,'a',20),(2,'b',30);\nINSERT INTO `vrf` (`vrfId`,`name`,`rd`) VALUES (1,'v','1:8');\nINSERT INTO `subnets` (`id`,`subnet`,`mask`,`vlanId`) VALUES (1,'167837952','24',1);\nINSERT INTO `ipaddresses` (`subnetId`,`ip_addr`,`port`,`custom_x`) VALUES (1,'167837957','p1','y');",
    stored: [
      'vrf vrf=v custom_fields={rd:1:8}',
      'network 10.1.1.0/24 vlan=20 custom_fields={vlan_name:a}',
      'address 10.1.1.5 in 10.1.1.0/24 custom_fields={port:p1}',
    ],
    told: [
      'VLANs that are left out, as no network has them: 30 b.',
      'Fields that are left out: ipaddresses.custom_x.',
    ],
  },
  {
    name: 'an Ansible host in two groups',
    before: 'Subnet\n10.1.1.0/24',
    file: '[web]\na ansible_host=10.1.1.5 rack=4\n[db]\na',
    stored: ['address 10.1.1.5 in 10.1.1.0/24 hostname=a tags=[group=web db]'],
    told: ['Fields that are left out: rack.'],
  },
  {
    name: 'our JSON with its keys sorted',
    file: '{"entries":[{"colour":"red","entry":"network","gateway":"10.1.1.1","network":"10.1.1.0/24"}],"note":"x"}',
    stored: ['network 10.1.1.0/24 gateway=10.1.1.1'],
    told: ['Fields that are left out: note, network.colour.'],
  },
  {
    name: 'our JSON without its object',
    file: '[{"entry":"network","gateway":"10.1.1.1","network":"10.1.1.0/24"},null]',
    stored: ['network 10.1.1.0/24 gateway=10.1.1.1'],
    told: [],
  },
  {
    name: 'our CSV with a field of another kind',
    file: 'entry,vrf,network,owner\nnetwork,default,10.1.1.0/24,Ida',
    stored: ['network 10.1.1.0/24'],
    told: ['Fields that are left out: network.owner.'],
  },
])
