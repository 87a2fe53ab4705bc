// Which networks a filter by tenant, site or role finds if a tag looks like the name of a definition.
import { ANY_NETWORK, COMMAND_VERSION, labelKeys } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, network, World } from '../world.js'

for (const key of labelKeys)
  t.test(`the name of a defined ${key} wins over a tag from version 20`, async t => {
    for (const version of [19, COMMAND_VERSION]) {
      const world = new World(true, version)
      const find = (text: string, cidr: string): boolean => {
        const filter = { ...ANY_NETWORK, [key]: text, cidr }
        return world.run({ ...allocate(0), among: { ids: [], filter } }).ok
      }
      world.run(network('10.3.0.0/24', { tags: [`${key}=fra1`] }))
      world.run(network('10.9.0.0/24', { tags: [`${key}=Frankfurt`] }))
      t.notOk(find('Frankfurt', '10.3.0.0/24'))
      const details = { title: 'Frankfurt' }
      world.run({
        type: 'tag.create',
        name: `${key}=fra1`,
        color: null,
        description: null,
        details,
      })
      t.equal(find('Frankfurt', '10.3.0.0/24'), version > 19)
      t.equal(find('fra1', '10.9.0.0/24'), version > 19)
      t.ok(find('frankfurt', '10.9.0.0/24'))
    }
  })
