// Requests and commands say when they run, so that the log can name the cause of a stall.
import { activities } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'
import { startScoped } from '../access/scoped.js'

t.test('a request runs under its route, without anything that the client sent', async t => {
  const { admin, gateway } = await startScoped(t)
  const { reads } = gateway.store
  const names = new Set<string | null>()
  const network = reads.network.bind(reads)
  reads.network = id => {
    names.add(activities.current)
    return network(id)
  }
  t.equal((await admin('GET networks/net-4?level=linearizable')).status, 200)
  t.strictSame([...names], ['request GET /api/v1/networks/:id'])
  t.equal(activities.current, null)
})

t.test('a command runs under its type, and then its request resumes', async t => {
  const { make } = await startScoped(t)
  const names: (string | null)[] = []
  const switchTo = activities.switchTo.bind(activities)
  activities.switchTo = name => {
    if (name !== null && name !== names.at(-1)) names.push(name)
    switchTo(name)
  }
  t.teardown(() => void Reflect.deleteProperty(activities, 'switchTo'))
  await make('vrfs', { name: 'secret-project' })
  const request = 'request POST /api/v1/vrfs'
  t.strictSame(names, [request, 'command vrf.create', request])
})
