// A confirmation for commands that may run unattended on a terminal, such as under `docker run -t`. Without an answer,
// the command continues.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { canAsk } from './confirm.js'
import type { ProcessIo } from './context.js'
import { CommandError, exitCodes } from './errors.js'

type Answer = 'yes' | 'no' | 'none' | 'interrupted'

const WAIT_MS = 30_000
/** These need handlers, because the first process of a container ignores any signal that has none. */
const INTERRUPTS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** A background job is not asked, as reading the terminal would suspend it. @throws CommandError if the user declines */
export async function confirmOrTimeOut(io: ProcessIo, question: string): Promise<void> {
  if (!canAsk(io) || !isInForeground()) return
  const pendingAnswer = readAnswer()
  io.stderr(`${question} Continuing in ${WAIT_MS / 1000} seconds unless you answer. yes or no: `)
  const answer = await pendingAnswer
  if (answer === 'no') throw new CommandError('nothing was changed', exitCodes.refused)
  if (answer === 'interrupted')
    throw new CommandError('interrupted; nothing was changed', exitCodes.interrupted)
  if (answer === 'none') io.stderr('\nNo answer; continuing.\n')
}

/** The end of input is not an answer. The timer keeps running, so Ctrl-C still works after Ctrl-D. */
function readAnswer(): Promise<Answer> {
  return new Promise(resolve => {
    const lines = createInterface({ input: process.stdin, terminal: false })
    const timer = setTimeout(() => finish('none'), WAIT_MS)
    const interrupt = (): void => finish('interrupted')
    const stopReadingInBackground = (): void => {
      if (!isInForeground()) lines.close()
    }
    const finish = (answer: Answer): void => {
      clearTimeout(timer)
      lines.close()
      for (const signal of INTERRUPTS) process.off(signal, interrupt)
      process.off('SIGCONT', stopReadingInBackground)
      resolve(answer)
    }
    for (const signal of INTERRUPTS) process.on(signal, interrupt)
    process.on('SIGCONT', stopReadingInBackground)
    lines.on('error', () => lines.close())
    lines.once('line', line => finish(/^y(es)?$/i.test(line.trim()) ? 'yes' : 'no'))
  })
}

function isInForeground(): boolean {
  const [ownGroup, foregroundGroup] = readProcessGroups()
  return Number(ownGroup) > 0 && ownGroup === foregroundGroup
}

/** Returns this process's group and the terminal's foreground group. Containers may lack ps, and macOS lacks /proc. */
function readProcessGroups(): (string | undefined)[] {
  try {
    const stat = readFileSync('/proc/self/stat', 'utf8')
    const [_state, _parent, group, _session, _terminal, foregroundGroup] = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
    return [group, foregroundGroup]
  } catch {
    const args = ['-o', 'pgid=', '-o', 'tpgid=', '-p', String(process.pid)]
    return spawnSync('ps', args, { encoding: 'utf8' }).stdout?.trim().split(/\s+/) ?? []
  }
}
