// One build's command line, aimed at a site.
import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { ADMIN } from '../support/api-examples.js'
import type { Run } from '../support/command-line.js'
import { projectRoot } from '../support/processes.js'
import { documentOf, Table } from './output.js'
import type { Site } from './site.js'
import type { Transcript } from './transcript.js'

export type Format = 'json' | 'csv'

const HOST = join(projectRoot(), 'test', 'programs', 'command-host.cjs')
const UNKNOWN = /unknown (command|option)|too many arguments/
/** `ipam watch` runs until it is stopped. */
const WATCHED_LINES = 6

export class CommandLine {
  readonly #host: ChildProcess
  readonly #ended: Promise<unknown>
  readonly #environment: NodeJS.ProcessEnv

  private constructor(
    readonly program: string,
    readonly site: Site,
    readonly transcript: Transcript,
  ) {
    const { directory, clockArgs } = site.setting
    this.#environment = {
      IPAM_SERVER: site.url,
      IPAM_API_TOKEN: site.token,
      IPAM_PASSWORD: ADMIN.password,
      // It does not exist, which hides a node that is installed on this machine.
      IPAM_CONFIG: join(directory, 'none.yaml'),
      XDG_CONFIG_HOME: directory,
      TMPDIR: directory,
    }
    this.#host = fork(HOST, [program], {
      env: this.#environment,
      execArgv: [...clockArgs],
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    })
    this.#ended = once(this.#host, 'exit')
  }

  static async with(
    { program, site, transcript }: Pick<CommandLine, 'program' | 'site' | 'transcript'>,
    work: (commandLine: CommandLine) => Promise<void>,
  ): Promise<void> {
    const commandLine = new CommandLine(program, site, transcript)
    try {
      await work(commandLine)
    } finally {
      commandLine.#host.kill('SIGKILL')
      await commandLine.#ended
    }
  }

  /**
   * Notes the exit code and standard output. Standard error is for people.
   * @param format null for a command without `-o`
   * @param typed what to run, if it is not the line itself
   * @returns what was noted; null if the old build does not know the line
   */
  async ask(line: string, format: Format | null, typed = line): Promise<object | null> {
    const step = `ipam ${line}${format === null ? '' : ` -o ${format}`}`
    const { old, unknown } = this.transcript
    if (old !== null && unknown.has(step)) return null
    const words = [...this.#wordsOf(typed), ...(format === null ? [] : ['-o', format])]
    const { code, out, err } = await (words[0] === 'watch' ? this.#watch(words) : this.#run(words))
    if (old === null && code !== 0 && UNKNOWN.test(err)) {
      unknown.add(step)
      return null
    }
    // A stream has no header.
    const isCsv = (format === 'csv' && words[0] !== 'watch') || line.includes('--format csv')
    const result = { code, out: isCsv ? new Table(out) : documentOf(out) }
    this.transcript.note(step, result)
    return result
  }

  #wordsOf(line: string): string[] {
    const words = [...this.site.withOwnHooks(line).matchAll(/"([^"]*)"|\S+/g)]
    const { directory } = this.site.setting
    return words.map(([word, quoted]) => (quoted ?? word).replace('DIR', directory))
  }

  async #run(words: readonly string[]): Promise<Run> {
    this.#host.send(words)
    const answer = await Promise.race([once(this.#host, 'message'), this.#ended.then(() => null)])
    if (answer === null) throw new Error(`ipam ${words.join(' ')} has crashed`)
    return answer[0]
  }

  async #watch(words: readonly string[]): Promise<Run> {
    const child = spawn(process.execPath, [this.program, ...words], {
      env: this.#environment,
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const ended = once(child, 'exit')
    const lines: string[] = []
    for await (const line of createInterface({ input: child.stdout }))
      if (lines.push(line) === WATCHED_LINES) break
    child.kill('SIGKILL')
    const [code] = await ended
    return { code: code ?? 0, out: lines.join('\n'), err: '' }
  }
}
