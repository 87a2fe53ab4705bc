// The benchmark of writes is run by hand, so this test notices a route that it would miss.
import { routes } from '../../../http/contract/recorded-answers-world.js'
import { t } from '../../../support/tap.js'
import { LEFT_OUT, SCENARIOS, withoutSample } from './samples.js'
import { routeOf } from './steps.js'

t.test('every write route has a sample request, or a reason to be left out', async t => {
  const writes = routes
    .filter(({ method }) => !['GET', 'OPTIONS'].includes(method))
    .map(({ id }) => id)
  t.same(withoutSample(writes), [])
  const sampled = SCENARIOS.flat().map(routeOf)
  const leftOut = Object.values(LEFT_OUT).flat()
  t.same(
    [...sampled, ...leftOut].filter(route => !writes.includes(route)),
    [],
    'every named route exists',
  )
  t.same(
    leftOut.filter(route => sampled.includes(route)),
    [],
    'no route has both',
  )
})
