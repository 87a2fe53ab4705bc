// Tests tables in Markdown and in a terminal's boxes, and the prose around them.
import { t } from '../../support/tap.js'
import { summarizeRows } from '../summary.js'

const switches = [
  'address 10.20.0.5 description=core hostname=sw1 location=cellar',
  'address 10.20.0.6 description=edge hostname=sw2 location=attic',
]
const examples: readonly (readonly [name: string, file: string, rows: readonly string[]])[] = [
  [
    'a long rule under the header',
    `| Room   | Hostname | Management IP | Notes |
     | :----- | :------: | ------------: | ----- |
     | cellar | sw1      | 10.20.0.5     | core  |
     | attic  | sw2      | 10.20.0.6     | edge  |`,
    switches,
  ],
  [
    'a box of dashes',
    `+--------+----------+---------------+-------+
     | Room   | Hostname | Management IP | Notes |
     +========+==========+===============+=======+
     | cellar | sw1      | 10.20.0.5     | core  |
     +--------+----------+---------------+-------+
     | attic  | sw2      | 10.20.0.6     | edge  |
     +--------+----------+---------------+-------+`,
    switches,
  ],
  [
    'a box of lines, with a title',
    `┌───────────────────────────────────────┐
     │ Switches                              │
     ├────────┬──────────┬───────────┬───────┤
     │ Room   │ Hostname │ Static IP │ Notes │
     ├────────┼──────────┼───────────┼───────┤
     │ cellar │ sw1      │ 10.20.0.5 │ core  │
     │ attic  │ sw2      │ 10.20.0.6 │ edge  │
     └────────┴──────────┴───────────┴───────┘`,
    switches,
  ],
  [
    'no border, and an empty first cell',
    ' room | name | ip\n------+------+----\n attic | a | 10.0.0.5\n      | b | 10.0.0.6\n(2 rows)',
    ['address 10.0.0.5 hostname=a location=attic', 'address 10.0.0.6 hostname=b'],
  ],
  [
    'a long rule in an aligned table',
    'Hostname       Management IP\n-------------- ---------------\nsw1            10.20.0.5',
    ['address 10.20.0.5 hostname=sw1'],
  ],
  [
    'code, emphasis, links and escapes',
    `| **Address** | Hostname | Notes |
     |---|---|---|
     | \`10.20.0.5\` | \`nas\` | a \\| b, "c |
     | **10.20.0.6** | _printer_ | snake_case_name |
     | [10.20.0.7](http://10.20.0.7/) | **[cam\\_1](cam.md)** | 2 * 3 * 4 |
     | 10.20.0.8<br>10.20.0.9 | <b>two</b> | \`*raw*\` |
     | ~~10.20.0.10~~ | gone | |`,
    [
      'address 10.20.0.5 description=a | b, "c hostname=nas',
      'address 10.20.0.6 description=snake_case_name hostname=printer',
      'address 10.20.0.7 description=2 * 3 * 4 hostname=cam_1',
      'address 10.20.0.8 description=*raw* hostname=two',
      'address 10.20.0.9 description=*raw* hostname=two',
      "refused ~~10.20.0.10~~: '~~10.20.0.10~~' is not an address, although it contains one",
    ],
  ],
  [
    'several tables, each under its own header',
    `| Network | Subnet |
     |---|---|
     | Tunnel net | 10.20.9.0/24 |

     Ask first, then change, then tell.
     ## Tunnel ends

     | Far side | Remote end IP | Notes |
     |---|---|---|
     | hub | 10.20.9.1 | rack |

     | Source | Destination |
     |---|---|
     | 10.1.0.0/16 | 192.0.2.0/24 |

     That is all, folks.`,
    [
      'network 10.20.9.0/24 description=Tunnel net',
      'address 10.20.9.1 description=rack hostname=hub',
    ],
  ],
  [
    'a sentence names the network, but does not describe it',
    'The shop uses `10.40.0.0/24`. Ask first.\n\n| Hostname | IP |\n|---|---|\n| till1 | 10.40.0.11 |',
    ['network 10.40.0.0/24', 'address 10.40.0.11 hostname=till1 prefixLength=24'],
  ],
  [
    'headings name the networks, of which the innermost holds the table',
    `# Site 10.4.0.0/16
     ## VLAN 10 - Servers (\`10.4.10.0/24\`)
     | IP | Name |
     |---|---|
     | .5 | a |

     ## Voice (10.4.20.0/25)
     | .5 | b |`,
    [
      'network 10.4.0.0/16',
      'network 10.4.10.0/24 description=Servers vlanId=10',
      'address 10.4.10.5 hostname=a prefixLength=24',
      'network 10.4.20.0/25 description=Voice',
      'address 10.4.20.5 hostname=b prefixLength=25',
    ],
  ],
  [
    'a table of facts about the network lists no hosts',
    `| Setting | Value |
     |---|---|
     | Subnet | 10.5.0.0/25 |
     | Gateway | 10.5.0.1 |
     | DNS | 192.0.2.53 |

     | IP | Name |
     |---|---|
     | 10.5.0.7 | a |`,
    ['network 10.5.0.0/25 gateway=10.5.0.1', 'address 10.5.0.7 hostname=a prefixLength=25'],
  ],
  [
    'an aligned table in a fenced block',
    '| IP | Name |\n|---|---|\n| 10.0.0.5 | a |\n\n```text\nName  IP\nb     10.0.0.6\n```',
    ['address 10.0.0.5 hostname=a', 'address 10.0.0.6 hostname=b'],
  ],
  [
    'commands, diagrams and hosts in prose make no rows',
    [
      '| IP | Name |\n|---|---|\n| 10.0.0.5 | [[a]] |\n',
      '```sh\nip route add 10.8.0.0/24 dev tun0\n```',
      '```\n+----------+\n| 10.0.0.1 |\n+----------+\n     |\n```',
      'The modem has 192.0.2.7/24.\n',
      '| IP | Name |\n|---|---|\n| 10.0.0.6 | b |',
    ].join('\n'),
    ['address 10.0.0.5 hostname=a', 'address 10.0.0.6 hostname=b'],
  ],
  [
    'a table with an empty header, or none, is not read under the one before',
    [
      '| Subnet | Notes |\n|---|---|\n| 10.0.0.0/24 | lan |',
      '| | |\n|---|---|\n| a | 10.0.0.5 |',
      '| 10.0.0.6 | b | in the hall |',
    ].join('\n\n'),
    [
      'network 10.0.0.0/24 description=lan',
      'address 10.0.0.5 hostname=a',
      'address 10.0.0.6 description=in the hall hostname=b',
    ],
  ],
  [
    'Markdown in a cell of a CSV file',
    'IP,Name,Extra\n10.0.0.5,a,"| x | y |\n|---|---|\n| 1 | 2 |"\n10.0.0.6,b,"c\n| x | y |"',
    ['address 10.0.0.5 hostname=a', 'address 10.0.0.6 hostname=b'],
  ],
]

t.test('drawn tables are read without their rules and markup', async t => {
  for (const [name, file, rows] of examples) t.strictSame(summarizeRows(file), rows, name)
})
