// Tables import their VXLAN network identifiers (VNIs).
import { t } from '../../support/tap.js'
import { Importer } from '../importer.js'
import { parseImportFile } from '../read.js'

function itemsOf(file: string): string[] {
  return [...parseImportFile(Buffer.from(file)).rows].map(row => {
    if (!('item' in row)) return 'refused'
    const { item } = row
    return item.type === 'number' ? `${item.kind} ${item.value} ${item.name}` : item.type
  })
}

t.test('a table lists VNIs alone, or beside its VLANs or VRFs', async t => {
  t.strictSame(itemsOf('VNI;Name\n10100;web\nVNI 10200;db\n10,300;mail\n1.5;a\n16777216;b\n0;c'), [
    'vni 10100 web',
    'vni 10200 db',
    'vni 10300 mail',
    ...['refused', 'refused', 'refused'],
  ])
  t.strictSame(itemsOf('VLAN ID,Name,L2 VNI\n100,web,10100\n200,local,'), [
    'vlan 100 web',
    'vni 10100 web',
    'vlan 200 local',
  ])
  t.strictSame(itemsOf('VRF,RD,L3VNI\nred,65000:1,50001'), ['vrf', 'vni 50001 red'])
  t.strictSame(itemsOf('VLAN,Name,VXLAN\n100,web,yes'), ['vlan 100 web'])
})

t.test('beside networks, the column is read like any other', async t => {
  const read = (title: string) => {
    const { rows } = parseImportFile(Buffer.from(`Subnet,${title}\n10.0.0.0/24,10100`))
    return JSON.stringify([...rows]).replaceAll(new RegExp(title, 'gi'), 'TITLE')
  }
  t.equal(read('VNI'), read('Xyz'))
})

const poolsOf = async (importer: Importer) =>
  (await importer.entries()).filter(({ entry }) => entry === 'pool')

t.test('VNIs get a pool, are exported and imported back, and the import is undone', async t => {
  const [source, copy] = [await Importer.start(t), await Importer.start(t)]
  const before = await source.entries()
  source.import('VNI,Name\n10100,web')
  t.has(await poolsOf(source), [{ pool: 'vnis', last_number: 16_777_215 }])
  const exported = async () => (await source.harness.call('GET', '/api/v1/export?format=csv')).text
  copy.import(await exported())
  t.strictSame(await copy.entries(), await source.entries())

  const entries = await copy.entries()
  copy.import((await exported()).replace('16777215', '19999'), { existing: 'overwrite' })
  t.has(await poolsOf(copy), [{ last_number: 19_999 }], 'an edit resizes the pool')
  copy.undo()
  t.strictSame(await copy.entries(), entries)
  source.undo()
  t.strictSame(await source.entries(), before)
})
