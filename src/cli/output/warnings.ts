// Prints each warning of a command once, although both its preview and its write return it.
import type { Api } from '../../client/index.js'
import { escapeControls } from '../../lib/index.js'

export class WarningPrinter {
  readonly #printed = new Set<string>()
  /** null unless `collect` is running. */
  #collected: Api.Warning[] | null = null

  constructor(private readonly stderr: (text: string) => void) {}

  print(message: string): void {
    if (!this.#printed.has(message)) this.stderr(`warning: ${escapeControls(message)}\n`)
    this.#printed.add(message)
  }

  /** Takes a warning from a response. */
  receive(warning: Api.Warning): void {
    if (this.#collected === null) this.print(warning.message)
    else this.#collected.push(warning)
  }

  /** Returns the warnings of the responses to `work` instead of printing them, so that they can follow other text. */
  async collect<Result>(work: () => Promise<Result>): Promise<[Result, readonly Api.Warning[]]> {
    const collected: Api.Warning[] = []
    this.#collected = collected
    try {
      return [await work(), collected]
    } finally {
      this.#collected = null
    }
  }
}
