// The warnings in an import's rows name no record that is hidden from the caller, whoever applies or undoes it.

import { TestNode } from '../../export/properties/test-node.js'
import { grant } from '../../ledger/granted.js'
import { network } from '../../ledger/world.js'
import { record, zone } from '../../ledger/zone-commands.js'
import { t } from '../../support/tap.js'
import { Desk, type Shown } from './preview-desk.js'

const options = { vrf: 'default', existing: 'fill' } as const
const upload = { name: 'hosts', bytes: Buffer.from('IP,Hostname\n10.1.0.8,a\n'), options }

function reasonIn({ rows }: Shown): string | null | undefined {
  return rows[0]?.reason
}

t.test('a member does not see the warnings of a zone that only the admin sees', async t => {
  const node = await TestNode.empty(Date.UTC(2025, 0, 1))
  t.teardown(() => node.close())
  await Desk.use(node, async desk => {
    const admin = desk.addToken(desk.addUser('admin'))
    const memberId = desk.addUser('member')
    const member = desk.addToken(memberId)
    node.run(network('10.1.0.0/24'))
    node.run(zone('corp.example'))
    node.run(record('secret', 'A', '10.1.0.8'))
    node.run(grant(memberId, 'manage', '10.1.0.0/24'))
    t.match(reasonIn(await desk.preview(admin, upload)), /secret.corp.example points to/)
    const preview = await desk.preview(member, upload)
    t.equal(reasonIn(preview), null)
    t.equal(reasonIn(await desk.apply(member, preview)), null)
    t.match(reasonIn(await desk.undo(admin, preview)), /secret.corp.example still points to/)
    const path = `/api/v1/imports/${preview.about.id}`
    t.notMatch(JSON.stringify(await desk.call(member, 'GET', `${path}/rows`)), /secret/)
    t.same((await desk.call(member, 'GET', path)).notes, preview.about.notes)
  })
})
