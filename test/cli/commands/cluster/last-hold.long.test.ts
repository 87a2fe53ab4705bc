// Removing or replacing the last node with the upgrade hold warns, in the REST API and in the CLI.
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

t.test('REST warns only about the last holder', async t => {
  for (const [holders, expected] of [
    [[3], /last-upgrade-hold/],
    [[1, 3], /^$/],
  ] as const) {
    const harness = await heldBy(t, [...holders])
    const body = { old_node_id: 3, node_id: 4, addr: 'n4:5001' }
    const { status, headers } = await harness.call('POST', '/cluster/replace', body)
    t.match([status, headers.get('ipam-warnings') ?? ''], [204, expected])
  }
  const harness = await heldBy(t, [1])
  harness.removed = true
  const { headers } = await harness.call('DELETE', '/cluster/nodes/1?force=true')
  t.match(headers.get('ipam-warnings'), /last-upgrade-hold/)
})

t.test('the CLI warns once, before it requests the change', async t => {
  const { url, gateway } = await heldBy(t, [3])
  const submitCount = gateway.submitsAsked.length
  const countsAtWarning: number[] = []
  const args = ['cluster', 'replace', '3', '4', 'n4:5001', '--no-wait']
  const { code } = await ipam(args, { IPAM_SERVER: url }, undefined, text => {
    if (text.includes('upgrade hold')) countsAtWarning.push(gateway.submitsAsked.length)
  })
  t.strictSame([code, countsAtWarning], [0, [submitCount]])
})
