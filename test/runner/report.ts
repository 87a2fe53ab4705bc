// The output of a test run: a progress line, then each failure with its location and a command that reruns it.
import type { Result } from 'tap-parser'

const LOG_LINE_EVERY_MS = 30_000
const TERMINAL_LINE_EVERY_MS = 100

/** tap's diagnostics for a failed assertion. */
type Diagnostics = {
  readonly at?: { readonly fileName?: string; readonly lineNumber?: number }
  readonly diff?: string
  readonly stack?: string
  readonly [more: string]: unknown
}

export class Report {
  private readonly startedMs = Date.now()
  private lastProgressMs = Date.now()
  private filesEnded = 0
  private passed = 0
  private failed = 0
  private readonly failures: string[] = []
  private readonly skipped: string[] = []
  private readonly durations: { readonly file: string; readonly ms: number }[] = []

  constructor(
    private readonly out: NodeJS.WriteStream,
    private readonly fileCount: number,
  ) {}

  get ok(): boolean {
    return this.failed === 0 && this.filesEnded === this.fileCount
  }

  result(result: Result): void {
    if (result.skip) this.skipped.push(`${result.fullname}: ${result.skip}`)
    else if (result.ok || result.todo) this.passed += 1
    else this.failure(...describeFailure(result.fullname, result.diag))
    this.progress()
  }

  fileEnded(): void {
    this.filesEnded += 1
    this.progress()
  }

  /** Records how long a file took. */
  cost(file: string, ms: number): void {
    this.durations.push({ file, ms })
  }

  /** Records a test process that crashed, and so did not report all its results. */
  broken(files: readonly string[], why: string): void {
    this.failure(why, `  again: node dist/test/runner/run-files.js ${files.join(' ')}\n`)
  }

  /** Prints the summary; with `costs`, also how long each file took. */
  end({ costs }: { readonly costs: boolean }): void {
    this.write('')
    if (costs) this.writeDurations()
    for (const failure of this.failures) this.write(failure)
    if (this.skipped.length > 0) this.write('\n')
    for (const test of this.skipped) this.write(`skipped ${test}\n`)
    this.write(`\n${this.filesEnded} files in ${this.elapsedText()}\n`)
    this.write(
      `${this.passed} passed, ${this.failed} failed` +
        (this.skipped.length > 0 ? `, ${this.skipped.length} skipped\n` : '\n'),
    )
  }

  private writeDurations(): void {
    this.write('\nseconds by file\n')
    for (const { file, ms } of this.durations.sort((a, b) => b.ms - a.ms)) {
      this.write(`${(ms / 1000).toFixed(2).padStart(8)}  ${file}\n`)
    }
  }

  /** Prints the first line now, and the details at the end of the run. */
  private failure(what: string, details: string): void {
    this.failed += 1
    this.failures.push(`\nFAILED  ${what}\n${details}`)
    this.write(`FAILED  ${what.split('\n', 1)}\n`)
  }

  private elapsedText(): string {
    const seconds = Math.round((Date.now() - this.startedMs) / 1000)
    return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')} minutes`
  }

  private progress(): void {
    const everyMs = this.out.isTTY ? TERMINAL_LINE_EVERY_MS : LOG_LINE_EVERY_MS
    if (Date.now() - this.lastProgressMs < everyMs) return
    this.lastProgressMs = Date.now()
    const line = `${this.filesEnded} of ${this.fileCount} files, ${this.passed} passed, ${this.failed} failed, ${this.elapsedText()}`
    this.out.write(this.out.isTTY ? `\r\x1b[K${line}` : `${line}\n`)
  }

  /** Erases the progress line and prints text that stays. */
  private write(text: string): void {
    this.out.write(this.out.isTTY ? `\r\x1b[K${text}` : text)
  }
}

/** @returns the test's full name, and lines with its location, its diagnostics and a command that reruns it. */
function describeFailure(fullname: string, diagnostics: Diagnostics | null): [string, string] {
  const [file = '', ...names] = fullname.split(' > ')
  const { at, diff, stack, source: _, ...more } = diagnostics ?? {}
  const place = at?.fileName ? `${at.fileName}:${at.lineNumber}` : file
  const facts = Object.entries(more).map(
    ([name, value]) => `${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
  const details = (diff ?? [...facts, stack ?? ''].join('\n'))
    .replace(/^(?=.)/gm, '    ')
    .replace(/\n*$/, '\n')
  return [names.join(' > '), `  at ${place}\n${details}  alone: npx tap ${file}\n`]
}
