// The rules by which the test of read costs accepts or rejects a measurement.
import { t } from '../../support/tap.js'
import { type Exception, findOffenders, findUnneeded } from './findings.js'
import { type Cost, type Measurement, SITES } from './growth.js'

function measured(costAt: (sites: number) => Partial<Cost>): Measurement[] {
  const fixed = { rows: 5, items: 50, bytes: 100, status: 200, error: null, sql: '' }
  const small = { ...fixed, ...costAt(SITES.small) }
  const large = { ...fixed, ...costAt(SITES.large) }
  return [{ path: '/a', variant: 'sort=name', caller: 'admin', url: '/a', small, large }]
}

function except(variants: string, more: Partial<Exception> = {}): Exception[] {
  return [{ reason: 'A test.', allows: 'rows', requests: { '/a': variants }, ...more }]
}

const lookup = measured(() => ({}))
const scan = measured(sites => ({ rows: 30 * sites }))

t.test('reads may grow only with the response, or under a matching exception', async t => {
  const list = measured(sites => ({ rows: 30 * sites, bytes: 900 * sites }))
  const quadratic = measured(sites => ({ items: 30 * sites ** 2, bytes: 900 * sites }))
  t.strictSame(findOffenders([...lookup, ...list], []), [])
  for (const variants of ['sort', 'sort=name', '* -id'])
    t.strictSame(findOffenders(scan, except(variants)), [])
  for (const exceptions of [
    [],
    except('id'),
    except('* -sort'),
    except('*', { allows: 'items' }),
    except('*', { caller: 'member' }),
  ])
    t.equal(findOffenders(scan, exceptions).length, 1, JSON.stringify(exceptions))
  t.equal(findOffenders(quadratic, except('*')).length, 1)
})

t.test('an exception is reported once its request is cheap or gone', async t => {
  t.strictSame(findUnneeded(scan, except('sort id')), ['/a id (rows)'])
  t.strictSame(findUnneeded(lookup, except('*')), ['/a sort=name (rows)'])
  t.strictSame(findUnneeded([], except('*')), ['/a * (rows)'])
})
