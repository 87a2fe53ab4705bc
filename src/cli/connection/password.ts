// Reads a password from IPAM_PASSWORD, else from the terminal without echo, else from the first line of stdin. Never
// from an argument, which would show up in the process list and shell history.
import { createInterface } from 'node:readline'
import { Writable } from 'node:stream'
import type { ProcessIo } from '../context.js'
import { InterruptedError } from '../errors.js'

/**
 * @param question the prompt, such as `Password for anna`
 * @throws Error if no password is given; InterruptedError on Ctrl-C
 */
export async function readPassword(io: ProcessIo, question: string): Promise<string> {
  const [password = ''] = await ask(io, [question])
  return password
}

/** Prompts twice on a terminal, as the input is hidden. @throws if the two differ; otherwise as `readPassword` */
export async function readNewPassword(io: ProcessIo, question: string): Promise<string> {
  const [first = '', second = first] = await ask(io, [question, 'Repeat the password'])
  if (first === second) return first
  throw new Error('the two passwords differ; nothing was changed')
}

/** Prompts with echo on. @param fallback used if the input is empty or stdin is not a terminal */
export async function promptLine(
  { stderr }: ProcessIo,
  question: string,
  fallback: string,
): Promise<string> {
  if (!process.stdin.isTTY) return fallback
  const lines = createInterface({ input: process.stdin, output: process.stderr, historySize: 0 })
  return new Promise((resolve, reject) => {
    lines.once('SIGINT', () => {
      stderr('\n')
      reject(new InterruptedError())
      lines.close()
    })
    lines.question(`${question} (${fallback}): `, answer => {
      resolve(answer.trim() || fallback)
      lines.close()
    })
    lines.once('close', () => resolve(fallback))
  })
}

async function ask(
  { environment, stderr }: ProcessIo,
  questions: readonly string[],
): Promise<string[]> {
  const fromEnvironment = environment.IPAM_PASSWORD
  if (fromEnvironment !== undefined && fromEnvironment !== '') return [fromEnvironment]
  const answers = process.stdin.isTTY
    ? await readFromTerminal(questions, stderr)
    : [await readFromPipe()]
  if (answers[0] !== '') return answers
  throw new Error('a password is needed: type it, pipe it in, or set IPAM_PASSWORD')
}

/** One reader for all questions: with several, pasted lines would get lost. */
function readFromTerminal(
  questions: readonly string[],
  show: (text: string) => void,
): Promise<string[]> {
  const discard = new Writable({ write: (_chunk, _encoding, done) => done() })
  const lines = createInterface({
    input: process.stdin,
    // readline echoes input to its output, so discard that.
    output: discard,
    terminal: true,
    historySize: 0,
  })
  const answers: string[] = []
  return new Promise((resolve, reject) => {
    const promptNext = () => show(`${questions[answers.length]}: `)
    lines.on('line', line => {
      if (answers.length === questions.length) return
      answers.push(line)
      show('\n')
      // An empty password is refused anyway.
      if (answers.length < questions.length && line !== '') return promptNext()
      resolve(answers)
      lines.close()
    })
    lines.once('SIGINT', () => {
      show('\n')
      reject(new InterruptedError())
      lines.close()
    })
    // Ctrl-D.
    lines.once('close', () => resolve(['']))
    promptNext()
  })
}

function readFromPipe(): Promise<string> {
  const lines = createInterface({ input: process.stdin })
  return new Promise(resolve => {
    lines.once('line', line => {
      resolve(line)
      lines.close()
    })
    lines.once('close', () => resolve(''))
  })
}
