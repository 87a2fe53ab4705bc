// The process's Prometheus registry. It starts with Node's default metrics, and each module adds its own.
import {
  Counter,
  collectDefaultMetrics,
  Gauge,
  type Metric,
  type Registry,
} from '@prometheus-io/client'
import { FastHistogram, type HistogramSeries } from '../lib/index.js'
import { standardError, standardOutput } from './line-output.js'
import { SlicedRegistry } from './sliced-registry.js'

/** Bucket bounds in seconds for things that take from 50 µs to seconds. */
export const secondsBuckets = [
  0.000_05, 0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1,
  2.5, 10,
]

/**
 * The library's sampling of the event loop would keep waking an idle process. It cannot be turned off, only slowed.
 * `addLoopLag` takes its place.
 */
const UNUSED_SAMPLING_MS = 86_400_000

export function createRegistry(): SlicedRegistry {
  const registry = new SlicedRegistry()
  collectDefaultMetrics({
    register: registry,
    eventLoopMonitoringPrecision: UNUSED_SAMPLING_MS,
    eventLoopUtilizationTimeout: UNUSED_SAMPLING_MS,
  })
  for (const kind of ['summary', 'histogram'])
    registry.removeSingleMetric(`nodejs_eventloop_utilization_${kind}`)
  const name = 'ipam_log_lines_dropped_total'
  const help = 'Lines that could not be written to standard error or standard output'
  addLabelledCounter(registry, { name, help, labels: ['stream'] }, () => [
    { labels: { stream: 'stderr' }, value: standardError.droppedCount },
    { labels: { stream: 'stdout' }, value: standardOutput.droppedCount },
  ])
  return registry
}

export function addCounter(registry: Registry, name: string, help: string): Counter {
  return new Counter({ name, help, registers: [registry] })
}

/** A gauge that is computed only when somebody scrapes. */
export function addGauge(registry: Registry, name: string, help: string, read: () => number): void {
  new Gauge({
    name,
    help,
    registers: [registry],
    collect() {
      this.set(read())
    },
  })
}

/** The current value of one series. */
export type LabelledValue = {
  readonly labels: { readonly [name: string]: string }
  readonly value: number
}
type LabelledOptions = { readonly name: string; readonly help: string; readonly labels: string[] }

/** Like `addGauge`, with one series per item from `read`. A series disappears once `read` stops returning it. */
export function addLabelledGauge(
  registry: Registry,
  { labels, ...options }: LabelledOptions,
  read: () => readonly LabelledValue[],
): void {
  new Gauge({
    ...options,
    labelNames: labels,
    registers: [registry],
    collect() {
      this.reset()
      for (const { labels: seriesLabels, value } of read()) this.set(seriesLabels, value)
    },
  })
}

/** Like `addLabelledGauge`, for counters whose totals are kept elsewhere. */
export function addLabelledCounter(
  registry: Registry,
  { labels, ...options }: LabelledOptions,
  read: () => readonly LabelledValue[],
): void {
  new Counter({
    ...options,
    labelNames: labels,
    registers: [registry],
    collect() {
      this.reset()
      for (const { labels: seriesLabels, value } of read()) this.inc(seriesLabels, value)
    },
  })
}

/** Adds a counter with one label, cheap enough for each packet. Returns a function that counts a value of the label. */
export function addTally(
  registry: Registry,
  { label, ...options }: { readonly name: string; readonly help: string; readonly label: string },
  values: readonly string[],
): (value: string) => void {
  const counts = new Map(values.map(value => [value, 0]))
  addLabelledCounter(registry, { ...options, labels: [label] }, () =>
    [...counts].map(([key, value]) => ({ labels: { [label]: key }, value })),
  )
  return value => void counts.set(value, (counts.get(value) ?? 0) + 1)
}

/** Adds a histogram without labels. Returns its only series (a `HistogramSeries`), on which to observe values. */
export function addHistogram(
  registry: Registry,
  name: string,
  help: string,
  bounds: readonly number[],
): HistogramSeries {
  const histogram = new FastHistogram({ name, help, bounds })
  registry.registerMetric(histogram as unknown as Metric)
  return histogram.add({})
}
