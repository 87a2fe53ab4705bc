// Lines that cannot be written. A named pipe fails while nobody has it open, and stalls while nobody reads it.
import { execFileSync } from 'node:child_process'
import { closeSync, constants, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { LineOutput } from '../../src/observe/line-output.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

/** An output whose writes fail until `openReader` is called. */
function brokenOutput(t: Test): { output: LineOutput; openReader: () => number } {
  const path = join(temporaryDirectory(t), 'pipe')
  execFileSync('mkfifo', [path])
  const open = (mode: number): number => openSync(path, mode | constants.O_NONBLOCK)
  const firstReader = open(constants.O_RDONLY)
  const writer = open(constants.O_WRONLY)
  closeSync(firstReader)
  t.teardown(() => closeSync(writer))
  const openReader = (): number => {
    const reader = open(constants.O_RDONLY)
    t.teardown(() => closeSync(reader))
    return reader
  }
  return { output: new LineOutput(writer), openReader }
}

/** Reads lines until the last one contains `end`. */
async function linesUntil(reader: number, end: string): Promise<string[]> {
  const buffer = Buffer.alloc(1 << 20)
  let text = ''
  while (!(text.endsWith('\n') && text.slice(-200).includes(end))) {
    try {
      text += buffer.toString('utf8', 0, readSync(reader, buffer))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      await sleep(5)
    }
  }
  return text.trimEnd().split('\n')
}

t.test('failed lines are counted, and one line says so when writing works again', async t => {
  const { output, openReader } = brokenOutput(t)
  output.write('one\n')
  output.write('two\nthree\n')
  const reader = openReader()
  output.write('four\n')
  output.write('five\n')
  const [notice = '', ...rest] = await linesUntil(reader, 'five')
  t.match(JSON.parse(notice), { level: 'warn', count: 3, msg: /lines were lost/ })
  t.same(rest, ['four', 'five'])
  t.equal(output.droppedCount, 3)
})

t.test('text that must not be lost is written as soon as it can be', async t => {
  const { output, openReader } = brokenOutput(t)
  t.equal(output.writeOrKeep('the password\n'), false)
  const reader = openReader()
  t.same(await linesUntil(reader, 'password'), ['the password'])
  t.equal(output.droppedCount, 0)
  t.equal(output.writeOrKeep('more\n'), true)
})

t.test('lines wait whole and in order for a stalled reader, up to a limit', async t => {
  const { output, openReader } = brokenOutput(t)
  const reader = openReader()
  const lines = Array.from({ length: 600 }, (_, number) => `${number}`.padEnd(10_000, '.'))
  for (const line of lines) output.write(`${line}\n`)
  const read = await linesUntil(reader, 'lines were lost')
  const { count } = JSON.parse(read.pop() ?? '')
  t.equal(count, output.droppedCount)
  t.ok(read.length > 400, 'megabytes have waited')
  t.ok(read.join() === lines.slice(0, -count).join(), 'all others arrive')
})

t.test('after half a line, the next one begins on a line of its own', async t => {
  const path = join(temporaryDirectory(t), 'pipe')
  execFileSync('mkfifo', [path])
  const openReader = (): number => openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
  const firstReader = openReader()
  const writer = openSync(path, constants.O_WRONLY | constants.O_NONBLOCK)
  const output = new LineOutput(writer)
  output.write(`${'x'.repeat(2 << 20)}\n`)
  closeSync(firstReader)
  output.write('lost too\n')
  const reader = openReader()
  output.write('whole\n')
  const [half, notice = '', last] = await linesUntil(reader, 'whole')
  t.match(half, /^x+$/)
  t.match(JSON.parse(notice), { count: 2 })
  t.equal(last, 'whole')
  for (const fd of [reader, writer]) closeSync(fd)
})
