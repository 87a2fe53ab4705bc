// Tests that a request for a non-voting node never results in a voter, and that other requests stay as released.
import { GatewayError } from '../../../../src/gateway/index.js'
import { type Harness, startHarness } from '../../../http/harness.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

const cluster = ({ url }: Harness, line: string) =>
  ipam(['cluster', ...line.split(' ')], { IPAM_SERVER: url })

t.test('only voters count towards the warning about two voters', async t => {
  const harness = await startHarness(t)
  t.has(await cluster(harness, 'add 2 n2:5001 --no-vote --no-wait'), { code: 0, err: '' })
  t.match(await cluster(harness, 'add 3 n3:5001 --no-wait'), { code: 0, err: /two vot/i })
  t.notOk('voting' in Object(harness.gateway.submitsAsked.at(-1)?.command), 'no flag, no field')
  t.has(await cluster(harness, 'add 4 n4:5001 --no-vote --no-wait'), { code: 0, err: '' })
})

t.test('correcting an address neither changes nor ignores the voting setting', async t => {
  const harness = await startHarness(t)
  await cluster(harness, 'add 4 typo4:5001 --no-wait')
  await cluster(harness, 'add 5 typo5:5001 --no-vote --no-wait')
  t.has(await cluster(harness, 'add 4 n4:5001 --no-vote --no-wait'), { code: 1 })
  t.has(await cluster(harness, 'add 5 n5:5001 --no-wait'), { code: 0 })
  t.has(harness.gateway.store.reads.cluster()?.members.slice(1), [
    { raftAddress: 'typo4:5001' },
    { raftAddress: 'n5:5001', nonVoting: true },
  ])
})

t.test('during an upgrade, the commands fail instead of retrying', async t => {
  const harness = await startHarness(t)
  harness.gateway.failure = new GatewayError('version-gate', 'known', 'a node is too old')
  for (const line of [
    'add 4 n4:5001 --no-vote',
    'replace 1 4 a:1 --no-vote',
    'promote 1',
    'demote 1',
  ])
    t.match(
      await cluster(harness, line),
      { code: 1, err: /1.5.0 or later.*Nothing was changed/ },
      line,
    )
})
