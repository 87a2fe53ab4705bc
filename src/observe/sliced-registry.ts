// The Prometheus client collects and prints all metrics in one piece, which blocks the event loop if there are very many
// series.
import { Registry } from '@prometheus-io/client'

type SlicedGauge = {
  readonly name: string
  readonly help: string
  readonly label: string
  /** Calls `emit` for each series, and yields to the event loop regularly. Label values are printed without escaping. */
  readonly collect: (emit: (labelValue: string, value: number) => void) => Promise<void>
}

/** A registry that also has gauges whose series are collected and printed in time slices. */
export class SlicedRegistry extends Registry {
  readonly slicedGauges: SlicedGauge[] = []

  override async metrics(): Promise<string> {
    const texts = [await super.metrics()]
    for (const { name, help, label, collect } of this.slicedGauges) {
      const lines = [`# HELP ${name} ${help}\n`, `# TYPE ${name} gauge\n`]
      await collect((labelValue, value) =>
        lines.push(`${name}{${label}="${labelValue}"} ${value}\n`),
      )
      texts.push(lines.join(''))
    }
    return texts.join('\n')
  }
}
