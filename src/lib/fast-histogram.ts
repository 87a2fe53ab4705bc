// A cheap histogram for the registry of @prometheus-io/client. The library's own looks up labels on every observation,
// which costs more than routing the request.

type Labels = Readonly<Record<string, string>>

type Sample = {
  readonly metricName: string
  readonly labels: Readonly<Record<string, string | number>>
  readonly value: number
}

/** One series of a histogram: the bucket counts, sum and count for one set of labels. */
export class HistogramSeries {
  readonly labels: Labels
  readonly #bounds: readonly number[]
  /** One count per bound, plus a final overflow bucket. */
  readonly #counts: number[]
  #sum = 0
  #count = 0

  constructor(labels: Labels, bounds: readonly number[]) {
    this.labels = labels
    this.#bounds = bounds
    this.#counts = [...bounds, Number.POSITIVE_INFINITY].map(() => 0)
  }

  get count(): number {
    return this.#count
  }

  observe(value: number): void {
    let bucket = 0
    while (bucket < this.#bounds.length && value > (this.#bounds[bucket] as number)) bucket++
    this.#counts[bucket] = (this.#counts[bucket] as number) + 1
    this.#sum += value
    this.#count += 1
  }

  samples(name: string): Sample[] {
    const { labels } = this
    let cumulative = 0
    const buckets = this.#bounds.map((bound, bucket) => {
      cumulative += this.#counts[bucket] as number
      return { metricName: `${name}_bucket`, labels: { le: bound, ...labels }, value: cumulative }
    })
    return [
      ...buckets,
      { metricName: `${name}_bucket`, labels: { le: '+Inf', ...labels }, value: this.#count },
      { metricName: `${name}_sum`, labels, value: this.#sum },
      { metricName: `${name}_count`, labels, value: this.#count },
    ]
  }
}

export class FastHistogram {
  readonly name: string
  readonly help: string
  readonly type = 'histogram'
  readonly aggregator = 'sum'
  readonly #bounds: readonly number[]
  readonly #tallies: HistogramSeries[] = []

  /** @param bounds upper bounds of the buckets, ascending */
  constructor(options: {
    readonly name: string
    readonly help: string
    readonly bounds: readonly number[]
  }) {
    this.name = options.name
    this.help = options.help
    this.#bounds = options.bounds
  }

  get tallies(): readonly HistogramSeries[] {
    return this.#tallies
  }

  /** Adds a series. It does not look for one with the same labels, so call it once and keep the result. */
  add(labels: Labels): HistogramSeries {
    const tally = new HistogramSeries(labels, this.#bounds)
    this.#tallies.push(tally)
    return tally
  }

  /** Called by the registry to collect the metric. */
  async get() {
    const { name, help, type, aggregator } = this
    const values = this.#tallies.flatMap(tally => tally.samples(name))
    return { name, help, type, aggregator, values }
  }
}
