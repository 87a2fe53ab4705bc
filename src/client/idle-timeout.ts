// A timeout that measures silence, so that a long response is not abandoned while it is arriving.

export class IdleTimeout {
  readonly #controller = new AbortController()
  readonly #timer: NodeJS.Timeout
  readonly #totalTimer: NodeJS.Timeout | undefined
  readonly signal: AbortSignal = this.#controller.signal

  /** @param totalMs a further limit, which arriving data does not extend */
  constructor(idleMs: number, totalMs?: number) {
    const abortAfter = (ms: number, cause: string): NodeJS.Timeout =>
      setTimeout(
        () => this.#controller.abort(new ClientTimeout(`${cause} ${ms / 1000} s`)),
        ms,
      ).unref()
    this.#timer = abortAfter(idleMs, 'nothing arrived for')
    if (totalMs !== undefined) this.#totalTimer = abortAfter(totalMs, 'the request took over')
  }

  /** Restarts the timeout with each chunk, and stops it at the end. */
  async *watch(body: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
    try {
      this.#timer.refresh()
      for await (const chunk of body) {
        this.#timer.refresh()
        yield chunk
      }
    } finally {
      this.stop()
    }
  }

  stop(): void {
    clearTimeout(this.#timer)
    clearTimeout(this.#totalTimer)
  }
}

class ClientTimeout extends Error {
  override readonly name = 'TimeoutError'
}

/** Why the client stopped waiting; null unless a timeout aborted the signal. */
export function describeTimeout({ reason }: AbortSignal): string | null {
  if (reason?.name !== 'TimeoutError') return null
  return reason instanceof ClientTimeout
    ? `the client timed out: ${reason.message}`
    : 'the client timed out'
}
