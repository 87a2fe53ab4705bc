// Writes the command's metrics for the textfile collector of Prometheus's node_exporter.
import { readFile } from 'node:fs/promises'
import { replaceFile } from '../lib/index.js'
import { PushError } from './errors.js'

export type Figures = {
  readonly conflicts: number
  readonly pending: number
  readonly owned: number
  readonly unowned: number
  readonly zones: ReadonlySet<string>
}
type Values = Figures & { readonly successSeconds: number }

export const ZONE_GAUGE = 'ipam_dns_push_zone_info'
const ZONE_HELP = 'Always 1, for each zone that the command pushes.'
export const PUSH_GAUGES: readonly (readonly [Exclude<keyof Values, 'zones'>, string, string])[] = [
  [
    'successSeconds',
    'ipam_dns_push_last_success_timestamp_seconds',
    'When the server was last up to date, apart from conflicts. 0 means never.',
  ],
  ['conflicts', 'ipam_dns_push_conflicts', 'Record sets that have a problem of their own name.'],
  ['pending', 'ipam_dns_push_pending_sets', 'Record sets that are refused, held back or queued.'],
  ['owned', 'ipam_dns_push_owned_sets', 'Record sets that the command has written or adopted.'],
  ['unowned', 'ipam_dns_push_unowned_sets', 'Record sets that equal ours, but that others wrote.'],
]

/** While nothing else changes, the time of the last success is written this often. */
const RENEW_SECONDS = 30

export class MetricsFile {
  private constructor(
    private readonly path: string,
    private readonly server: string,
    private values: Values,
  ) {}

  /** Keeps the values of an earlier run, so that a run that fails does not hide for how long it has failed. @throws PushError */
  static async open(path: string, server: string): Promise<MetricsFile> {
    const text = await readFile(path, 'utf8').catch(() => '')
    const earlier = PUSH_GAUGES.map(([field, name]) => [
      field,
      Number(new RegExp(`^${name}\\S* (\\d+)$`, 'm').exec(text)?.[1] ?? 0),
    ])
    const values = { ...Object.fromEntries(earlier), zones: new Set() }
    const file = new MetricsFile(path, server, values)
    if (text === '') file.#write(file.values)
    return file
  }

  /** @throws PushError */
  async update(figures: Figures, isSuccess: boolean, force = false): Promise<void> {
    const nowSeconds = Math.floor(Date.now() / 1000)
    const successSeconds = isSuccess ? nowSeconds : this.values.successSeconds
    const hasChanged = Object.entries(figures).some(
      ([field, value]) => this.values[field as keyof Figures] !== value,
    )
    const isOld = Math.abs(successSeconds - this.values.successSeconds) >= RENEW_SECONDS
    if (force || hasChanged || isOld) this.#write({ successSeconds, ...figures })
  }

  #write(values: Values): void {
    const server = `server="${this.server}"`
    const headOf = (name: string, help: string): string =>
      `# HELP ${name} ${help}\n# TYPE ${name} gauge\n`
    const text = [
      ...PUSH_GAUGES.map(
        ([field, name, help]) => `${headOf(name, help)}${name}{${server}} ${values[field]}\n`,
      ),
      headOf(ZONE_GAUGE, ZONE_HELP),
      ...Array.from(values.zones, zone => `${ZONE_GAUGE}{${server},zone="${zone}"} 1\n`),
    ].join('')
    try {
      // node_exporter runs as another user.
      replaceFile(this.path, text, { mode: 0o644, fsync: false })
    } catch (error) {
      throw new PushError(`cannot write the metrics file: ${(error as Error).message}`)
    }
    this.values = values
  }
}
