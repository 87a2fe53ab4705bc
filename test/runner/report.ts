// The output of a test run: a progress line, then each failure with its location and a command that reruns it.
import type { Result } from 'tap-parser'
import { fileCostLines, groupCostLines } from './costs.js'
import type { Cost, Depth } from './durations.js'
import { CURE, type Excess } from './limits.js'
import { isAllowedInCi, type Skip } from './skips.js'
import { nameOf } from './tiers.js'

const LOG_LINE_EVERY_MS = 30_000
const TERMINAL_LINE_EVERY_MS = 100

type Run = { readonly fileCount: number; readonly forbidsSkips: boolean }
type Output = { readonly isTTY?: boolean; write(text: string): unknown }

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
  private readonly skipped: Skip[] = []
  private readonly incomplete = new Set<string>()
  readonly costs: Cost[] = []

  constructor(
    private readonly out: Output,
    private readonly run: Run,
  ) {}

  get ok(): boolean {
    return this.failed === 0 && this.filesEnded === this.run.fileCount
  }

  result(result: Result): void {
    if (result.skip || result.todo) this.skip(result)
    else if (result.ok) this.passed += 1
    else this.failure(...describeFailure(result.fullname, result.diag))
    this.progress()
  }

  fileEnded(): void {
    this.filesEnded += 1
    this.progress()
  }

  cost(cost: Cost): void {
    this.costs.push(cost)
  }

  /** Records a test process that crashed, and so did not report all its results. */
  broken(files: readonly string[], why: string): void {
    this.failure(why, `  again: node dist/test/runner/run-files.js ${files.join(' ')}\n`)
  }

  tooSlow({ file, message }: Excess): void {
    const cure = CURE.map(line => `    ${line}\n`).join('')
    this.failure(message, `${cure}  alone: npm test -- ${nameOf(file)}\n`)
  }

  /** Prints the summary; with `costs`, also how long each file took. */
  end({ costs, depth }: { readonly costs: boolean; readonly depth: Depth }): void {
    this.write('')
    const lines = [
      ...(costs ? fileCostLines(this.costs) : []),
      ...groupCostLines(this.costs, depth),
    ]
    this.write(`\n${lines.join('\n')}\n`)
    for (const failure of this.failures) this.write(failure)
    this.writeSkips()
    this.write(`\n${this.filesEnded} files in ${this.elapsedText()}\n`)
    this.write(
      `${this.passed} passed, ${this.failed} failed` +
        (this.skipped.length > 0 ? `, ${this.skipped.length} skipped\n` : '\n'),
    )
  }

  /** Whether the file skipped a test that CI requires, as when a program is missing. */
  isIncomplete(file: string): boolean {
    return this.incomplete.has(file)
  }

  private skip({ fullname, name, skip, todo }: Result): void {
    const [path = ''] = fullname.split(' > ')
    const given = skip || todo
    const skipped = { file: nameOf(path), reason: typeof given === 'string' ? given : name }
    if (!isAllowedInCi(skipped)) this.incomplete.add(path)
    if (!this.run.forbidsSkips || isAllowedInCi(skipped)) return void this.skipped.push(skipped)
    const cure = 'CI skips only what test/runner/skips.ts lists.'
    this.failure(`${name}: skipped, as ${skipped.reason}`, `  at ${path}\n    ${cure}\n`)
  }

  /** One line for each reason, so that a missing program is named once. */
  private writeSkips(): void {
    if (this.skipped.length > 0) this.write('\n')
    for (const reason of new Set(this.skipped.map(skip => skip.reason))) {
      const files = this.skipped.filter(skip => skip.reason === reason).map(({ file }) => file)
      this.write(`skipped, as ${reason}: ${[...new Set(files)].join(', ')}\n`)
    }
  }

  /** Prints the failure now, so that it can be fixed while a long run goes on. The summary repeats it. */
  private failure(what: string, details: string): void {
    const text = `\nFAILED  ${what}\n${details}`
    this.failed += 1
    this.failures.push(text)
    this.write(text)
  }

  private elapsedText(): string {
    const seconds = Math.round((Date.now() - this.startedMs) / 1000)
    return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')} minutes`
  }

  private progress(): void {
    const everyMs = this.out.isTTY ? TERMINAL_LINE_EVERY_MS : LOG_LINE_EVERY_MS
    if (Date.now() - this.lastProgressMs < everyMs) return
    this.lastProgressMs = Date.now()
    const line = `${this.filesEnded} of ${this.run.fileCount} files, ${this.passed} passed, ${this.failed} failed, ${this.elapsedText()}`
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
  return [names.join(' > '), `  at ${place}\n${details}  alone: npm test -- ${nameOf(file)}\n`]
}
