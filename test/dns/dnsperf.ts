// Sends many questions with `dnsperf`.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { promisify } from 'node:util'
import type { DnsAddress } from './nodes.js'

export type Load = {
  readonly sent: number
  readonly answered: number
  readonly perSecond: number
  /** Such as `NOERROR 100 (100.00%)`. */
  readonly rcodes: string
}

/** A prime, so that its multiples reach every name, in no order that a cache would like. */
const STRIDE = 7919

/** Writes a question for each of h0.corp.example, h1.corp.example and so on, or from the number `first`. */
export function writeQuestions(file: string, count: number, first = 0): void {
  const line = (_: unknown, n: number) => `h${first + ((n * STRIDE) % count)}.corp.example A\n`
  writeFileSync(file, Array.from({ length: count }, line).join(''))
}

/** @param options such as `-l 4 -q 200`: for 4 s, with 200 questions under way */
export async function dnsperf(server: DnsAddress, file: string, options: string): Promise<Load> {
  const args = ['-s', server.host, '-p', String(server.port), '-d', file, ...options.split(' ')]
  // It prints a line for each question that is lost.
  const { stdout } = await promisify(execFile)('dnsperf', args, { maxBuffer: 1 << 29 })
  const summary = stdout.slice(stdout.lastIndexOf('Statistics:'))
  const field = (name: string) => new RegExp(`${name}: +(.*)`).exec(summary)?.[1] ?? ''
  return {
    sent: Number.parseInt(field('Queries sent'), 10),
    answered: Number.parseInt(field('Queries completed'), 10),
    perSecond: Number(field('Queries per second')),
    rcodes: field('Response codes'),
  }
}
