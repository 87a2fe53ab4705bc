// Tests the habits of network plans that people write by hand.
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'
import { type Example, summarizeRows } from '../summary.js'

const examples: readonly Example[] = [
  [
    'two columns with tabs and a header are no hosts file',
    'IP\tDescription\n10.1.0.5\tlabel printer\n10.1.0.6\tdoor\n10.1.0.7\tscale\n',
    [
      'address 10.1.0.5 description=label printer',
      'address 10.1.0.6 description=door',
      'address 10.1.0.7 description=scale',
    ],
  ],
  [
    'a column "Network" that only has names',
    'Network,Value,Notes\nTills,10.2.0.0/25,\nTill server,10.2.0.9,\n',
    ['network 10.2.0.0/25 description=Tills', 'address 10.2.0.9 description=Till server'],
  ],
  [
    'VLANs under "Interface"',
    'IP,Interface\n10.3.0.0/24,VLAN 30\n10.3.0.4,VLAN 30 (untagged)\n',
    ['network 10.3.0.0/24 vlanId=30', 'address 10.3.0.4 vlanId=30'],
  ],
  [
    'a gateway that only other rows name',
    'Host,IP,Gateway\nfw,10.4.0.1,\npc,10.4.0.9,10.4.0.1\n',
    ['address 10.4.0.1 hostname=fw', 'address 10.4.0.9 gateway=10.4.0.1 hostname=pc'],
  ],
  [
    'a list of gateways',
    "Subnet,Gateways\n10.5.0.0/24,['10.5.0.254']\n",
    ['network 10.5.0.0/24 gateway=10.5.0.254'],
  ],
  [
    'a name behind the number of a VLAN',
    'VLAN,Subnet\n70 (Tills),10.7.0.0/24\n',
    ['network 10.7.0.0/24 description=Tills vlan=pool:null,name:Tills,sites:, vlanId=70'],
  ],
  [
    'a remark in place of a DHCP range',
    'Subnet,DHCP range\n10.8.0.0/24,no pool\n10.8.1.0/24,10.8.1.9-10.8.1.20\n',
    [
      'network 10.8.0.0/24',
      "left-out no pool: 'no pool' is not an address",
      'network 10.8.1.0/24',
      'range 10.8.1.9-10.8.1.20 description=DHCP tags=status=dhcp',
    ],
  ],
  [
    'a list that goes on with last octets',
    'IP;Use\n10.9.0.5 / .7;a\n10.9.0.8, .9;b\n',
    [
      'address 10.9.0.5 description=a',
      'address 10.9.0.7 description=a',
      'address 10.9.0.8 description=b',
      'address 10.9.0.9 description=b',
    ],
  ],
]
for (const [name, file, rows] of examples) t.strictSame(summarizeRows(file), rows, name)

const aliases = `| Host | IP |
|---|---|
| web | 10.6.0.5 |

| Name | Points to |
|---|---|
| shop | 10.6.0.5 |
| wiki | later |
| mail | later |
`
t.strictSame(
  parseImportFile(Buffer.from(aliases)).unread,
  { count: 1, lines: [{ row: 7, sheet: null, text: 'shop | 10.6.0.5' }] },
  'a name in a table that is not read is reported, although its address has a row',
)
