// Rounding of utilization percentages to one and two decimals.

import { percentHundredths, percentTenths } from '../../src/http/answer/percent.js'
import { t } from '../support/tap.js'

t.test('rounding never gives 100 % unless full, nor 0 % unless empty', async t => {
  for (const [part, whole, tenths, hundredths] of [
    [0n, 0n, 0, 0],
    [0n, 256n, 0, 0],
    [256n, 256n, 100, 100],
    [127n, 254n, 50, 50],
    [1n, 65_534n, 0.1, 0.01],
    [65_533n, 65_534n, 99.9, 99.99],
    [1n, 1n << 64n, 0.1, 0.01],
    [(1n << 64n) - 1n, 1n << 64n, 99.9, 99.99],
    [1n, 3n, 33.3, 33.33],
    [2n, 3n, 66.7, 66.67],
  ] as const) {
    const title = `${part} of ${whole}`
    t.strictSame(
      [percentTenths(part, whole), percentHundredths(part, whole)],
      [tenths, hundredths],
      title,
    )
  }
})
