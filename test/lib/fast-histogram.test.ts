// `FastHistogram`, a cheaper histogram, must produce the same /metrics output as the library's Histogram.

import { Histogram, type Metric, Registry } from '@prometheus-io/client'
import * as fc from 'fast-check'
import { FastHistogram } from '../../src/lib/index.js'
import { runs } from '../support/depth.js'
import { t } from '../support/tap.js'

t.test('its output equals the library’s for any observations', async t => {
  const value = fc.double({ min: 0, max: 20, noNaN: true })
  const label = fc.constantFrom('a', 'b')
  await fc.assert(
    fc.property(fc.array(fc.tuple(label, value), { minLength: 1 }), async observations => {
      const bounds = [0.5, 1, 10]
      const common = { name: 'seconds', help: 'Seconds.' }
      const [ours, theirs] = [new Registry(), new Registry()]
      const tallyHistogram = new FastHistogram({ ...common, bounds })
      ours.registerMetric(tallyHistogram as unknown as Metric)
      const histogram = new Histogram({
        ...common,
        buckets: bounds,
        labelNames: ['kind'],
        registers: [theirs],
      })
      const byKind = new Map<string, ReturnType<FastHistogram['add']>>()
      for (const [kind, seconds] of observations) {
        const series = byKind.get(kind) ?? tallyHistogram.add({ kind })
        byKind.set(kind, series)
        series.observe(seconds)
        histogram.labels(kind).observe(seconds)
      }
      t.equal(await ours.metrics(), await theirs.metrics())
    }),
    runs(50),
  )
})

t.test('a value equal to a bound counts in that bucket', async t => {
  const tallyHistogram = new FastHistogram({ name: 'n', help: 'h', bounds: [1, 2] })
  const series = tallyHistogram.add({})
  for (const value of [1, 2, 3]) series.observe(value)
  const { values } = await tallyHistogram.get()
  // Three cumulative buckets (1, 2, +Inf), then the sum and the count.
  t.strictSame(
    values.map(({ value }) => value),
    [1, 2, 3, 6, 3],
  )
})
