// Tells systemd that the service is ready, so that `systemctl start` and `restart` wait until then (Type=notify), and
// sets the status line that `systemctl status` shows.
import { execFile } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { ProcessIo } from '../index.js'

/** systemd discards a message of more than 4,096 bytes. */
const STATUS_CHARACTERS_MAX = 1_000
const SEND_MS_MAX = 10_000
const RETRY_MS = 5_000
/** A busy systemd must not hold up the start. */
const WAIT_MS_MAX = 1_000

/** Uses systemd-notify, as Node has no Unix datagram sockets. Only one runs at a time, so messages stay in order. */
export class SystemdNotifier {
  readonly #environment: ProcessIo['environment']
  readonly #stderr: ProcessIo['stderr']
  /** Arguments for systemd-notify. A newer status replaces one that has not been sent. */
  #unsent: { ready?: string; status?: string } = {}
  #sending: Promise<void> = Promise.resolve()
  #retry: NodeJS.Timeout | undefined
  #hasWarned = false

  /** @returns null if systemd is not listening */
  static open(io: Pick<ProcessIo, 'environment' | 'stderr'>): SystemdNotifier | null {
    return io.environment.NOTIFY_SOCKET ? new SystemdNotifier(io) : null
  }

  private constructor({ environment, stderr }: Pick<ProcessIo, 'environment' | 'stderr'>) {
    this.#environment = environment
    this.#stderr = stderr
  }

  ready(): void {
    this.#unsent.ready = '--ready'
    this.#enqueue()
  }

  status(text: string): Promise<void> {
    // The text may quote a peer or a path, and systemd would read a second line as another instruction.
    const line = text.replace(/\p{Cc}+/gu, ' ').slice(0, STATUS_CHARACTERS_MAX)
    this.#unsent.status = `--status=${line}`
    this.#enqueue()
    return Promise.race([this.#sending, delay(WAIT_MS_MAX, undefined, { ref: false })])
  }

  #enqueue(): void {
    this.#sending = this.#sending.then(() => this.#send())
  }

  async #send(): Promise<void> {
    const message = this.#unsent
    const args = Object.values(message)
    if (args.length === 0) return
    this.#unsent = {}
    clearTimeout(this.#retry)
    try {
      const options = { env: this.#environment, timeout: SEND_MS_MAX }
      await promisify(execFile)('systemd-notify', args, options)
      this.#hasWarned = false
    } catch (error) {
      // Without another attempt, one lost message would leave `systemctl start` waiting forever.
      this.#unsent = { ...message, ...this.#unsent }
      const { code, message: cause } = error as NodeJS.ErrnoException
      if (code !== 'ENOENT') this.#retry = setTimeout(() => this.#enqueue(), RETRY_MS).unref()
      if (!this.#hasWarned)
        this.#stderr(`could not tell systemd whether this service is ready: ${cause.trim()}\n`)
      this.#hasWarned = true
    }
  }
}

/** Reports readiness for a service that has no status line. */
export function tellSystemd(
  environment: ProcessIo['environment'],
  stderr: ProcessIo['stderr'],
): void {
  SystemdNotifier.open({ environment, stderr })?.ready()
}
