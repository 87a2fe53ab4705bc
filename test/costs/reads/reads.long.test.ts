// No GET route reads in proportion to the plan for a response of fixed size, unless exceptions.ts says why.
import { routes } from '../../http/contract/recorded-answers-world.js'
import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { EXCEPTIONS, UNMEASURED } from './exceptions.js'
import { findOffenders, findRejected, findUnneeded } from './findings.js'
import { COUNTERS, type Measurement } from './growth.js'
import { hasChosenRoutes, isChosen, measureInProcess, TIMEOUT_MS } from './measure-in-process.js'

const withParameters = isDeep || hasChosenRoutes

t.setTimeout(TIMEOUT_MS)

t.test('a read costs what its response costs', { timeout: TIMEOUT_MS }, async t => {
  const measurements = await measureInProcess<Measurement>('measure', withParameters)
  const measured = new Set(measurements.map(({ path }) => path))
  const paths = routes.filter(({ method }) => method === 'GET').map(({ paths }) => paths[0])
  t.strictSame(
    paths.filter(path => isChosen(path) && !measured.has(path)).sort(),
    Object.keys(UNMEASURED).filter(isChosen).sort(),
    'all other routes are measured',
  )
  const counted = COUNTERS.filter(name => measurements.some(({ large }) => large[name] > 0))
  if (!hasChosenRoutes) t.strictSame(counted, COUNTERS, 'the meter sees both kinds of work')
  t.strictSame(findRejected(measurements), [], 'every request is valid')
  t.strictSame(findOffenders(measurements, EXCEPTIONS), [], 'no request reads too much')
  if (!withParameters) return
  t.strictSame(
    findUnneeded(measurements, EXCEPTIONS).filter(isChosen),
    [],
    'every exception is needed',
  )
})
