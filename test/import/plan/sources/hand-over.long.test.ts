// Which source inherits an entry that its owner no longer lists.
import { t } from '../../../support/tap.js'
import { hosts, PRUNE_NOW, type Runner, startRunner } from './runner.js'

const [DB, WEB] = ['10.1.2.5,db-1', '10.1.2.6,web-1']

async function ownerOfDb({ ask }: Runner): Promise<string | undefined> {
  return (await ask('GET allocations/alloc-1')).json.source
}

t.test('a source inherits what it listed before anybody owned it', async t => {
  const { runner, member } = await startRunner(t)
  await runner.import(hosts(DB))
  await member.run(hosts(DB), '', 'shop')
  await runner.run(hosts(DB, WEB), 'adopt=true')
  await member.run(hosts('10.1.2.500,db-1'), '', 'shop')
  const dropped = await runner.run(hosts(WEB), PRUNE_NOW)
  t.equal(await ownerOfDb(runner), 'shop', 'an incomplete listing keeps the record')
  await runner.finish(dropped.import.id, 'undo')
  t.equal(await ownerOfDb(runner), 'git')
})

t.test('a source inherits nothing that its user may only view', async t => {
  const { runner, member, make } = await startRunner(t)
  const [db, web] = ['10.2.0.5,db-1', '10.2.0.6,web-1']
  const scope = { vrf: 'default', cidr: '10.2.0.0/16' }
  await make('grants', { user: 'anna', level: 'view', scope })
  await runner.run(hosts(db, web))
  t.equal((await member.run(hosts(db), '', 'shop')).summary.same, 1)
  t.equal((await runner.run(hosts(web), PRUNE_NOW)).summary.remove, 1)
})
