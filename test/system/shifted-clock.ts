// Simulates a wrong system clock by starting the daemon with a patched Date.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { Daemon } from '../support/processes.js'

/**
 * The daemon reads wall time only through Date, and elapsed time through performance.now, which a wrong clock does not
 * affect. So patching Date has the same effect as a wrong clock, and needs no extra package or privileges.
 */
export function withClockShifted(daemon: Daemon, byMs: number): Daemon {
  return withNodeArgs(daemon, shiftedClockArgs(byMs))
}

/** The same for any process, as arguments of `node`. */
export function shiftedClockArgs(byMs: number): string[] {
  return dateArgs(`const shiftMs = ${byMs}`)
}

let fakeTimeLibrary: string | undefined

/**
 * The environment of a process with another clock. Unlike a patched Date, libfaketime reaches OpenSSL too. The
 * `faketime` command would stand between the test and the node.
 * @param offset such as `-2y`, or a number of seconds with a sign
 */
export function fakeTimeEnvironment(offset: string): Record<string, string> {
  const args = ['-m', '-f', '+0', 'printenv', 'LD_PRELOAD']
  fakeTimeLibrary ??= execFileSync('faketime', args, { encoding: 'utf8' }).trim()
  return {
    LD_PRELOAD: fakeTimeLibrary,
    FAKETIME: offset,
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    NO_FAKE_STAT: '1',
  }
}

export type AdjustableClock = {
  /** Sets the clock's offset. Running daemons pick it up within 50 ms. */
  shift(byMs: number): void
  /** Gives a daemon this clock. */
  applyTo(daemon: Daemon): Daemon
}

/** A clock whose offset can be changed at run time. @param file where the offset is stored for the daemons to poll */
export function adjustableClock(file: string, byMs = 0): AdjustableClock {
  const shift = (ms: number) => writeFileSync(file, String(ms))
  shift(byMs)
  const script = [
    "import { readFileSync } from 'node:fs'",
    'let shiftMs = 0',
    `const look = () => { shiftMs = Number(readFileSync(${JSON.stringify(file)}, 'utf8')) }`,
    'look()',
    'setInterval(look, 50).unref()',
  ].join('\n')
  return { shift, applyTo: daemon => withNodeArgs(daemon, dateArgs(script)) }
}

/** @param script JavaScript that declares the variable `shiftMs` */
function dateArgs(script: string): string[] {
  const date = [
    'const Real = Date',
    'globalThis.Date = class Date extends Real {',
    '  constructor(...given) {',
    '    super(...(given.length === 0 ? [Real.now() + shiftMs] : given))',
    '  }',
    '  static now() {',
    '    return Real.now() + shiftMs',
    '  }',
    '}',
  ].join('\n')
  const module = `data:text/javascript,${encodeURIComponent(`${script}\n${date}`)}`
  return ['--import', module]
}

function withNodeArgs(daemon: Daemon, nodeArgs: readonly string[]): Daemon {
  return new Daemon({ ...daemon.options, nodeArgs })
}
