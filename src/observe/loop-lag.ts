// The statistics of event loop lag, under the Prometheus client's names. The client would wake an idle process 100 times
// a second to sample it; here the samples come from a timer that runs anyway.
import { createHistogram, type Histogram } from 'node:perf_hooks'
import { Gauge, type Registry } from '@prometheus-io/client'

const MICROSECONDS = 1e6
/** Over the samples since the last scrape. */
const STATISTICS: readonly (readonly [string, string, (lag: Histogram) => number])[] = [
  ['min', 'The minimum', lag => lag.min],
  ['max', 'The maximum', lag => lag.max],
  ['mean', 'The mean', lag => lag.mean],
  ['stddev', 'The standard deviation', lag => lag.stddev],
  ['p50', 'The 50th percentile', lag => lag.percentile(50)],
  ['p90', 'The 90th percentile', lag => lag.percentile(90)],
  ['p99', 'The 99th percentile', lag => lag.percentile(99)],
]

/** Replaces the client's gauges. Returns a function that records how late a timer fired. */
export function addLoopLag(registry: Registry): (seconds: number) => void {
  const samples = createHistogram()
  // A scrape collects in the order of registration, so the first gauge can set them all.
  const collect = (): void => {
    // Without new samples the last figures stand.
    if (samples.count === 0) return
    for (const { gauge, read } of gauges) gauge.set(read(samples) / MICROSECONDS)
    samples.reset()
  }
  const gauges = STATISTICS.map(([statistic, title, read], index) => {
    const name = `nodejs_eventloop_lag_${statistic}_seconds`
    const help = `${title} of the recorded event loop delays.`
    registry.removeSingleMetric(name)
    const options = { name, help, registers: [registry] }
    return { gauge: new Gauge(index === 0 ? { ...options, collect } : options), read }
  })
  // The histogram takes only positive integers.
  return seconds => samples.record(Math.max(1, Math.round(seconds * MICROSECONDS)))
}
