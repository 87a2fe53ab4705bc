// What is read from a phpIPAM dump, and what must not get from it into a stored preview.
import { t } from '../../support/tap.js'
import { Importer } from '../importer.js'
import { parseImportFile } from '../read.js'

const dump = `INSERT INTO \`devices\` (id, hostname, ip_addr, snmp_community) VALUES (1,'sw','10.0.0.2','SECRET'),
(2,'sw2','10.0.0.3','SECRET'),(3,'SECRET');
INSERT INTO \`ipaddresses\` (id, subnetId, ip_addr, custom_login) VALUES (1,1,'167772165','SECRET@10.0.0.20-29 SECRET');
CREATE TABLE \`racks\` (\`id\` int);
INSERT INTO \`subnets\` (id, subnet, mask, description, isPool) VALUES (1,'167772160','24','R&amp;D',1);
INSERT INTO \`users\` (id, password, ip) VALUES (1,'SECRET','10.0.0.99');
`

t.test('only imported fields and addresses are quoted', async t => {
  const file = parseImportFile(Buffer.from(dump))
  t.notMatch(JSON.stringify(file), /SECRET/)
  t.same(
    file.mentioned.map(({ first, last }) => [first, last]),
    [
      ['10.0.0.2', undefined],
      ['10.0.0.3', undefined],
      ['10.0.0.20', '10.0.0.29'],
    ],
  )
  t.match(file.unread.lines, [
    { row: 1, text: 'devices: … 10.0.0.2' },
    { row: 2, text: /row 3 of/ },
  ])
  const cutOff = dump.slice(0, dump.indexOf('INSERT INTO `ipaddresses`'))
  t.throws(() => parseImportFile(Buffer.from(cutOff)), /an SQL dump that lacks/)
})

t.test('entities are decoded, a pool is all usable, and skipped tables are named', async t => {
  const { rows, notes } = parseImportFile(Buffer.from(dump))
  t.match(rows[0], { item: { description: 'R&D', allUsable: true } })
  t.ok(notes.includes('Tables that have data and are left out: users.'))
})

t.test('a subnet that is marked as full hands out no address, but its subnets do', async t => {
  const file = `INSERT INTO \`ipaddresses\` (id, subnetId, ip_addr, state, is_gateway) VALUES
(1,1,'167772161',2,1),(2,1,'167772165',2,0),(3,1,'167772166',3,0);
INSERT INTO \`subnets\` (id, subnet, mask, isFull) VALUES (1,'167772160','24',1),
(2,'167772224','26',0),(3,'167772416','32',1),(4,'42540766411282592856903984951653826560','64',1);`
  const importer = await Importer.start(t)
  const resultsOfImport = () => new Set(importer.import(file).rows.map(({ result }) => result))
  t.notOk(resultsOfImport().has('refused'))
  t.same([...resultsOfImport()], ['same'])
  for (const [network, status] of [
    ['10.0.0.0/24', 409],
    ['10.0.1.0/32', 409],
    ['2001:db8::/64', 409],
    ['10.0.0.64/26', 201],
  ] as const) {
    const answer = await importer.harness.call('POST', '/api/v1/allocations', {
      network_id: network,
    })
    t.equal(answer.status, status, answer.text)
  }
})
