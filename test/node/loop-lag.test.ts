// The statistics of event loop lag come from the lateness of Raft's ticks.

import { addLoopLag, createRegistry } from '../../src/observe/index.js'
import { stallLog } from '../../src/raft/stall-log.js'
import { Ticker } from '../../src/raft/ticker.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

t.test('a blocked loop shows in the next scrape, and not in the one after', async t => {
  const registry = createRegistry()
  const scrapeMs = async () => {
    const lines = (await registry.metrics()).matchAll(
      /^nodejs_eventloop_lag_(\w+)_seconds (\S+)$/gm,
    )
    return Object.fromEntries(
      [...lines].map(([, name, value]) => [name, Math.round(Number(value) * 1000)]),
    )
  }
  const clock = new SimClock()
  const process = clock.node()
  const ignore = () => {}
  new Ticker(
    { tickMs: 25, stallTicksMax: 4 },
    {
      clock: process,
      ...stallLog({
        clock: process,
        log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
        metrics: { loopLagSeconds: addLoopLag(registry) },
      }),
      onTicks: ignore,
    },
  ).start()
  await clock.run(235)
  process.pause()
  await clock.run(215)
  process.resume()
  await clock.run(1)
  t.strictSame(await scrapeMs(), {
    min: 0,
    max: 200,
    mean: 20,
    stddev: 60,
    p50: 0,
    p90: 0,
    p99: 200,
  })
  await clock.run(1_000)
  t.match(await scrapeMs(), { max: 0, p99: 0 })
  t.match(await registry.metrics(), /^nodejs_eventloop_lag_seconds \d/m)
})

t.test(
  'the registry starts no frequent timer, and omits the metrics that would need one',
  async t => {
    const intervals = t.capture(globalThis, 'setInterval', setInterval)
    const registry = createRegistry()
    for (const { args } of intervals()) t.ok(Number(args[1]) >= 3_600_000, `every ${args[1]} ms`)
    t.notMatch(await registry.metrics(), 'nodejs_eventloop_utilization')
  },
)
