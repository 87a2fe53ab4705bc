// A reserved region refuses rows inside it, also those of a caller who may not see the region.

import { fileOf } from '../../export/properties/edited-file.js'
import { TestNode } from '../../export/properties/test-node.js'
import { t } from '../../support/tap.js'
import { Desk } from './preview-desk.js'

const options = { vrf: 'default', existing: 'fill' } as const

t.test('a preview does not name a reserved region that is hidden', async t => {
  const node = await TestNode.empty(Date.UTC(2025, 0, 1))
  t.teardown(() => node.close())
  await Desk.use(node, async desk => {
    const userId = desk.addUser('admin')
    const admin = desk.addToken(userId)
    const bytes = fileOf('json', [
      { entry: 'region', network: '10.1.0.0/24', name: 'North', status: 'Reserved' },
      { entry: 'network', network: '10.1.0.0/26' },
    ])
    await desk.apply(admin, await desk.preview(admin, { name: 'plan', bytes, options }))
    const scopes = [{ kind: 'cidr', id: 1, cidr: '10.1.0.0/26' }] as const
    const narrowed = desk.addToken(userId, { scopes, level: 'manage' })
    const upload = { name: 'hosts', bytes: Buffer.from('IP,Hostname\n10.1.0.8,a\n'), options }
    t.match((await desk.preview(admin, upload)).rows[0]?.reason, /^Region North /)
    t.match((await desk.preview(narrowed, upload)).rows[0]?.reason, /^Region outside your scope /)
  })
})
