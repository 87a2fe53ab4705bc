// Runs a worker in a child process, with a cap on memory and time. A worker thread of the node itself is not enough:
// when its heap fills up in one large step, V8 ends the whole process, and its buffers are not counted at all.
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { type Deferred, deferred } from './deferred.js'
import type { FromHost, HostStart } from './host-worker.js'

export type Caps = {
  /** Resident memory of the process. Half of it may be JavaScript heap. */
  readonly memoryMb: number
  /** The time spent waiting for all answers together. */
  readonly timeMs: number
}

export class CapExceeded extends Error {
  override readonly name = 'CapExceeded'
  constructor(readonly cap: 'memory' | 'time') {
    super(`The work takes too much ${cap}.`)
  }
}

const MB = 1024 * 1024
/** The size for pieces of a large message. Each is copied on the node's main thread. */
export const PIECE_BYTES = MB
/** In a container that reaches its memory limit, the kernel may end every process. So work is ended before that. */
const CONTAINER_SHARE_MAX = 0.85
/** No secrets, and no NODE_OPTIONS: a heap size given there would replace the cap. */
const INHERITED_VARIABLES = ['TZ', 'LANG', 'LC_ALL', 'LD_LIBRARY_PATH']
/** How the kernel and V8 end a process that is out of memory. */
const MEMORY_SIGNALS: readonly (string | null)[] = ['SIGKILL', 'SIGABRT', 'SIGTRAP']
const IS_SOURCE = import.meta.url.endsWith('.ts')
const HOST_URL = new URL(`./host-worker.${IS_SOURCE ? 'ts' : 'js'}`, import.meta.url)

/** The resident bytes of each running child, as it last reported them. */
const residentBytes = new Map<ChildProcess, number>()

/** The worker gets `workerData` and its `parentPort` as in a thread, and must answer each message with one message. */
export class CappedProcess<Question, Answer> {
  readonly #child: ChildProcess
  readonly #closed = deferred<void>()
  readonly #memoryBytesMax: number
  #msLeft: number
  #answer: Deferred<Answer> | null = null
  #failure: Error | null = null

  /** @param entry the worker's built file: `…/x-worker.js` @param signal ends the work @throws the signal's reason */
  constructor(entry: URL, workerData: unknown, caps: Caps, signal: AbortSignal) {
    signal.throwIfAborted()
    this.#memoryBytesMax = caps.memoryMb * MB
    this.#msLeft = caps.timeMs
    const child = fork(fileURLToPath(HOST_URL), {
      execArgv: IS_SOURCE ? ['--import', 'tsx'] : [],
      env: Object.fromEntries(INHERITED_VARIABLES.map(name => [name, process.env[name]])),
      serialization: 'advanced',
      // V8's report of a full heap would break the format of the node's log.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    this.#child = child
    const abort = () => this.#end(signal.reason)
    signal.addEventListener('abort', abort)
    child.on('message', (message: FromHost) => this.#onMessage(message))
    child.on('error', error => this.#end(error))
    child.on('close', (code, killedBy) => {
      signal.removeEventListener('abort', abort)
      residentBytes.delete(child)
      this.#end(
        MEMORY_SIGNALS.includes(killedBy)
          ? new CapExceeded('memory')
          : new Error(`The process for ${entry} ended too early, with ${killedBy ?? code}.`),
      )
      this.#closed.resolve()
    })
    this.#send({ entry: entry.href, workerData, heapMb: caps.memoryMb / 2 } satisfies HostStart)
  }

  /** One question at a time. @throws CapExceeded, the signal's reason, or an Error if the worker fails */
  async ask(question: Question): Promise<Answer> {
    if (this.#failure !== null) throw this.#failure
    this.#answer = deferred<Answer>()
    const startedMs = performance.now()
    const timer = setTimeout(() => this.#end(new CapExceeded('time')), Math.max(0, this.#msLeft))
    try {
      this.#send({ question })
      return await this.#answer.promise
    } finally {
      clearTimeout(timer)
      this.#msLeft -= performance.now() - startedMs
      this.#answer = null
    }
  }

  /** Resolves when the process is gone. */
  close(): Promise<void> {
    this.#end(new Error('The process was closed.'))
    return this.#closed.promise
  }

  #send(message: object): void {
    // Sending fails only if the process has ended or never started, and its events say why.
    if (this.#child.connected) this.#child.send(message, () => {})
  }

  #onMessage(message: FromHost): void {
    switch (message.type) {
      case 'answer':
        this.#answer?.resolve(message.answer as Answer)
        break
      case 'resident':
        residentBytes.set(this.#child, message.bytes)
        if (message.bytes > this.#memoryBytesMax || crowdsContainer(message.bytes))
          this.#end(new CapExceeded('memory'))
        break
      case 'failed':
        this.#end(message.isOutOfMemory ? new CapExceeded('memory') : message.error)
        break
    }
  }

  #end(reason: Error): void {
    this.#failure ??= reason
    this.#answer?.reject(this.#failure)
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL')
  }
}

/** Whether the node and its children are near the memory limit of their cgroup, and this child is the largest. */
function crowdsContainer(bytes: number): boolean {
  const limit = process.constrainedMemory()
  if (!limit) return false
  const children = [...residentBytes.values()]
  const total = children.reduce((sum, one) => sum + one, process.memoryUsage.rss())
  return total > limit * CONTAINER_SHARE_MAX && bytes === Math.max(...children)
}
