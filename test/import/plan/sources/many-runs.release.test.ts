// Each run starts a process to read its listing, so 200 of them take too long for CI.
import { t } from '../../../support/tap.js'
import { hosts, startRunner } from './runner.js'

t.test("200 runs do not evict a person's import", async t => {
  const { runner } = await startRunner(t)
  const manual = await runner.import(hosts('10.2.0.5,manual'))
  // Every third run has a change, so that these alone exceed the limit for people's imports.
  for (let count = 0; count < 200; count++)
    await runner.run(hosts(`192.168.0.5,web-${Math.floor(count / 3)}`))
  t.equal((await runner.ask('GET imports')).json.length, 4)
  t.match(await runner.finish(manual.id, 'undo'), { state: 'undone', kept: 0 })
  t.same(await runner.entries('10.2.0.5'), [])
})
