// A Site column gives its site to the networks that the import creates.
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'

t.test('a new network gets the site on which its hosts agree', async t => {
  const importer = await Importer.start(t)
  importer.import('Network,Site\n10.1.0.0/24,\n10.2.0.0/16,hull\n')
  const before = await importer.entries()
  const sheet = `Site,Subnet,IP Address,Hostname
Leeds,,10.1.0.5,in-existing
Leeds,10.2.1.0/24,10.2.1.5,in-inheriting
Leeds,,10.3.0.5,in-guessed
leeds,,10.3.0.6,other-spelling
,,10.3.0.7,blank
New York,10.4.0.0/25,10.4.0.5,in-named
Leeds,,10.5.0.5,disputed-1
New York,,10.5.0.6,disputed-2
`
  importer.import(sheet)
  const { json } = await importer.harness.call('GET', '/api/v1/networks')
  const tags = json.map((one: { cidr: string; tags: string[] }) => `${one.cidr} ${one.tags}`.trim())
  t.same(tags.sort(), [
    '10.1.0.0/24',
    '10.2.0.0/16 site=hull',
    '10.2.1.0/24',
    '10.3.0.0/24 site=leeds',
    '10.4.0.0/25 site=new-york',
    '10.5.0.0/24',
  ])
  t.equal(importer.preview(sheet, { existing: 'overwrite' }).parts.stepCount, 0)
  importer.undo()
  t.same(await importer.entries(), before)
})
