// Imports files into a real store without a process for each, and shows the result as a user would see it.
import type { Test } from 'tap'
import type { PlanOptions } from '../../src/import/index.js'
import type { Command } from '../../src/ledger/index.js'
import { Harness } from '../http/harness.js'
import { StoreGateway } from '../support/store-gateway.js'
import { type Preview, previewOn } from './plan/rehearsed.js'
import { parseImportFile } from './read.js'

export type { Preview }
export type Entry = { readonly [field: string]: unknown }

type Choices = Parameters<typeof parseImportFile>[1]

export class Importer {
  #count = 0

  private constructor(readonly harness: Harness) {}

  static async start(t: Test, version?: number): Promise<Importer> {
    const harness = await new Harness(await StoreGateway.openFor(t, version)).start()
    t.teardown(() => harness.server.close())
    return new Importer(harness)
  }

  preview(file: string | Buffer, options: Partial<PlanOptions> = {}, choices?: Choices): Preview {
    return previewOn(
      this.harness.gateway.store,
      parseImportFile(Buffer.from(file), choices),
      options,
    )
  }

  import(file: string | Buffer, options: Partial<PlanOptions> = {}, choices?: Choices): Preview {
    return this.apply(this.preview(file, options, choices))
  }

  apply(preview: Preview): Preview {
    const { parts } = preview
    const [uid, partCount, stepCount] = [this.#uid(++this.#count), parts.count, parts.stepCount]
    this.#run({
      type: 'import.create',
      uid,
      name: null,
      about: '{}',
      partCount,
      stepCount,
      ...parts.part(0),
    })
    for (let part = 1; part < partCount; part++)
      this.#run({ type: 'import.fill', uid, part, ...parts.part(part) })
    this.#run({ type: 'import.apply', uid })
    return preview
  }

  /** @param back 0 for the last import */
  undo(back = 0): void {
    this.#run({ type: 'import.undo', uid: this.#uid(this.#count - back) })
  }

  /** The entries of an export, without the stamps that tie them to this cluster. */
  async entries(query = ''): Promise<Entry[]> {
    return (await this.stampedEntries(query)).map(({ export_stamp: _, ...entry }) => entry)
  }

  async stampedEntries(query = ''): Promise<Entry[]> {
    return (await this.harness.call('GET', `/api/v1/export?format=json${query}`)).json.entries
  }

  #uid(count: number): string {
    return String(count).padStart(12, '0')
  }

  /** Applies the command, and then does the leader's job. */
  #run(command: Command): void {
    const { gateway } = this.harness
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    for (const { uid, part, step } of gateway.store.reads.imports.running(1))
      this.#run({ type: 'import.advance', uid, part, step })
  }
}
