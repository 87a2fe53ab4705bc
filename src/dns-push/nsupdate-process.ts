// One nsupdate process, which sends many updates, one at a time.
import type { ChildProcessWithoutNullStreams } from 'node:child_process'
import { type Deferred, deferred } from '../lib/index.js'
import type { Credentials } from './credentials.js'
import { oneLine, startFailure, startProgram } from './programs.js'

const TIMEOUT_MS = 15_000
/** `show` prints this line even if there was no response, so it marks the end of an update's output. */
const END_MARK = 'Outgoing update query:'
const HEADER = /^Answer:\n.*opcode: UPDATE, status: (\w+), id: +(\d+)/m
const TSIG_ERROR = /\sTSIG\s.* (BAD[A-Z]+) \d+/

export type Reply =
  | { readonly rcode: string; readonly tsigError: string | null }
  /** There was no response, so the update may or may not have been applied. */
  | { readonly rcode: null; readonly complaint: string }

export class NsupdateProcess {
  readonly #child: ChildProcessWithoutNullStreams
  #waiting: Deferred<Reply> | null = null
  #out = ''
  #err = ''
  #lastId: string | undefined
  #isOpen = true

  constructor({ args, launch }: Credentials) {
    // Over UDP, a repeated update would fail its own prerequisites. -v selects TCP.
    this.#child = startProgram('nsupdate', ['-v', ...args], launch)
    // The server decides which names it accepts. nsupdate would exit at an underscore.
    this.#child.stdin.write('check-names off\n')
    this.#child.stdout.on('data', bytes => this.#receive(String(bytes)))
    this.#child.stderr.on('data', bytes => {
      this.#err += bytes
    })
    this.#child.on('error', error => this.#waiting?.reject(startFailure('nsupdate', error)))
    this.#child.on('close', () => {
      this.#isOpen = false
      this.#waiting?.resolve({ rcode: null, complaint: complaintIn(this.#err) })
    })
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** The exit code and most complaints are ignored: with Samba and Windows, both report errors after a success. */
  async send(script: string): Promise<Reply> {
    const timer = setTimeout(() => this.close(), TIMEOUT_MS)
    this.#waiting = deferred()
    this.#err = ''
    this.#child.stdin.write(`${script}send\nanswer\nshow\n`)
    return this.#waiting.promise.finally(() => clearTimeout(timer))
  }

  close(): void {
    this.#isOpen = false
    this.#child.kill('SIGKILL')
  }

  #receive(text: string): void {
    this.#out += text
    const end = this.#out.indexOf(END_MARK)
    if (end < 0) return
    const answer = this.#out.slice(0, end)
    this.#out = this.#out.slice(end + END_MARK.length)
    const [, rcode, id] = HEADER.exec(answer) ?? []
    // Without a response, `answer` may print the previous one again. The complaint is complete once the process has ended.
    if (rcode === undefined || id === this.#lastId) this.close()
    else this.#waiting?.resolve({ rcode, tsigError: TSIG_ERROR.exec(answer)?.[1] ?? null })
    this.#lastId = id
  }
}

/** A key file that was damaged after the start could be quoted, so complaints about it are replaced. */
function complaintIn(err: string): string {
  if (/could not (read|create) key/.test(err)) return 'nsupdate cannot use the key file'
  const lines = err.split('\n').filter(line => !/tsig verify failure|^update failed/.test(line))
  return oneLine(lines.join(' ')).replace(/^; /, '') || 'no response in time'
}
