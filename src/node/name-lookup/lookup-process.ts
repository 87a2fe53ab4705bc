// Looks names up in a child process, where a lookup that hangs blocks nothing. Worker threads would not help, because
// all threads of a process share one libuv thread pool, whose size is fixed when the process starts.
import { type ChildProcess, fork } from 'node:child_process'
import { getDefaultResultOrder } from 'node:dns'
import { fileURLToPath } from 'node:url'
import { type Deferred, deferred } from '../../lib/index.js'
import type { LookupReply, LookupRequest } from './lookup-worker.js'
import type { LookupAnswer, LookupQuestion } from './system-lookup.js'

/** libuv uses at most half of its threads for lookups. */
const THREADS = 256
const IDLE_MS = 30_000
const IS_SOURCE = import.meta.url.endsWith('.ts')
const WORKER_URL = new URL(`./lookup-worker.${IS_SOURCE ? 'ts' : 'js'}`, import.meta.url)
/** The child needs neither the node's secrets nor its preloads. The resolver reads other variables, such as LOCALDOMAIN. */
const WITHHELD_VARIABLE = /^(IPAM_|NODE_)/

/** Starts the child for the first question, and ends it when it is idle. The child never keeps the node running. */
export class LookupProcess {
  readonly #idleMs: number
  readonly #pending = new Map<number, Deferred<LookupAnswer>>()
  #child: ChildProcess | null = null
  #idleTimer: NodeJS.Timeout | undefined
  #nextId = 0

  constructor(idleMs: number = IDLE_MS) {
    this.#idleMs = idleMs
  }

  /** undefined while no child runs. */
  get pid(): number | undefined {
    return this.#child?.pid
  }

  /** @throws if the child cannot be started, or ends before it has answered */
  async ask(question: LookupQuestion): Promise<LookupAnswer> {
    clearTimeout(this.#idleTimer)
    this.#child ??= this.#start()
    const request: LookupRequest = { id: this.#nextId++, question }
    const answer = deferred<LookupAnswer>()
    this.#pending.set(request.id, answer)
    // Sending fails only if the child has ended or never started, which its events report.
    if (this.#child.connected) this.#child.send(request, () => {})
    return answer.promise
  }

  #start(): ChildProcess {
    const inherited = Object.entries(process.env).filter(([name]) => !WITHHELD_VARIABLE.test(name))
    const loader = IS_SOURCE ? ['--import', 'tsx'] : []
    const child = fork(fileURLToPath(WORKER_URL), {
      execArgv: [...loader, `--dns-result-order=${getDefaultResultOrder()}`],
      env: { ...Object.fromEntries(inherited), UV_THREADPOOL_SIZE: String(THREADS) },
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    child.on('message', (reply: LookupReply) => this.#onReply(child, reply))
    child.on('error', () => this.#end(child))
    child.on('exit', () => this.#end(child))
    child.unref()
    child.channel?.unref()
    return child
  }

  #onReply(child: ChildProcess, { id, answer }: LookupReply): void {
    if (child !== this.#child) return
    this.#pending.get(id)?.resolve(answer)
    this.#pending.delete(id)
    if (this.#pending.size === 0)
      this.#idleTimer = setTimeout(() => this.#end(child), this.#idleMs).unref()
  }

  #end(child: ChildProcess): void {
    if (child !== this.#child) return
    this.#child = null
    if (child.pid !== undefined) child.kill('SIGKILL')
    for (const answer of this.#pending.values())
      answer.reject(new Error('The process for name lookups has ended.'))
    this.#pending.clear()
  }
}
