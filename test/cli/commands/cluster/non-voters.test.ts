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
