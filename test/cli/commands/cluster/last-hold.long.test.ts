// Removing or replacing the last node with the upgrade hold needs consent, in the REST API and in the CLI.
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../../../src/ledger/index.js'
import { mayHaveLastHold } from '../../../../src/lib/index.js'
import { Harness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { StoreGateway } from '../../../support/store-gateway.js'
import { t } from '../../../support/tap.js'

async function heldBy(t: Test, holders: number[]): Promise<Harness> {
  const harness = await new Harness(await StoreGateway.openFor(t, COMMAND_VERSION - 1)).start({})
  t.teardown(() => harness.server.close())
  for (const id of [2, 3])
    await harness.call('POST', '/cluster/nodes', { node_id: id, addr: `n${id}:5001` })
  harness.upgradeHolders = holders
  return harness
}

t.test('a node of unknown version counts only if no other node has the hold', async t => {
  t.ok(mayHaveLastHold({ nodeId: 3, isVersionKnown: false }, []))
  t.notOk(mayHaveLastHold({ nodeId: 3, isVersionKnown: false }, [1]))
  t.notOk(mayHaveLastHold({ nodeId: 3, isVersionKnown: true }, []))
})

t.test('REST drops the last hold only on request', async t => {
  const body = { old_node_id: 3, node_id: 4, addr: 'n4:5001' }
  const refused = { status: 409, json: { reason: 'last-upgrade-hold', error: /drop_upgrade_hold/ } }
  const harness = await heldBy(t, [3])
  t.match(await harness.call('POST', '/cluster/replace', body), refused)
  t.match(await harness.call('DELETE', '/cluster/nodes/3?force=true'), refused)
  const { status, headers } = await harness.call(
    'POST',
    '/cluster/replace?drop_upgrade_hold=true',
    body,
  )
  t.match([status, headers.get('ipam-warnings')], [204, /last-upgrade-hold/])
  t.notMatch(await harness.call('POST', '/cluster/replace', body), refused, 'a repeated request')
  const second = await heldBy(t, [3])
  const removal = await second.call(
    'DELETE',
    '/dry-run/api/v1/cluster/nodes/3?force=true&drop_upgrade_hold=true',
  )
  t.match(removal, { status: 200, json: { warnings: [{ code: 'last-upgrade-hold' }] } })
  const other = await (await heldBy(t, [1, 3])).call('POST', '/cluster/replace', body)
  t.same([other.status, other.headers.get('ipam-warnings')], [204, null])
})

t.test('the CLI needs --yes in a script, and warns once before it requests the change', async t => {
  const { url, gateway } = await heldBy(t, [3])
  const submitCount = gateway.submitsAsked.length
  const countsAtWarning: number[] = []
  const args = ['cluster', 'replace', '3', '4', 'n4:5001', '--no-wait']
  t.match(await ipam(args, { IPAM_SERVER: url }), { code: 1, err: /add --yes/ })
  const { code } = await ipam([...args, '--yes'], { IPAM_SERVER: url }, undefined, text => {
    if (text.includes('upgrade hold')) countsAtWarning.push(gateway.submitsAsked.length)
  })
  t.strictSame([code, countsAtWarning], [0, [submitCount]])
})
