// Asks a server many questions with one `dig`, or for a whole zone.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { DnsAddress } from '../nodes.js'
import type { Question } from './questions.js'
import { type Entry, entriesIn } from './records.js'

export type Reply = {
  /** Such as `NOERROR aa`. */
  readonly status: string
  readonly answer: readonly Entry[]
  readonly authority: readonly Entry[]
  readonly additional: readonly Entry[]
}

/** `wrapper` runs `dig` in another network namespace. */
type Asked = DnsAddress & { readonly wrapper?: readonly string[] }

async function dig({ host, port, wrapper = [] }: Asked, lines: readonly string[]): Promise<string> {
  const flags = '+norecurse +nocookie +noidnin +noidnout +time=10 +noall +comments +answer'
  const args = ['-r', `@${host}`, '-p', String(port), ...flags.split(' '), '-f', '-']
  const running = promisify(execFile)('env', [...wrapper, 'dig', ...args], { maxBuffer: Infinity })
  running.child.stdin?.end(lines.map(line => `@${host} -p ${port} ${line}\n`).join(''))
  return (await running).stdout
}

/** @returns a reply for each question, in their order */
export async function askAll(server: Asked, questions: readonly Question[]): Promise<Reply[]> {
  const lines = questions.map(({ name, type }) => `-q ${name} -t ${type} +authority +additional`)
  const replies = (await dig(server, lines)).split(';; ->>HEADER<<-').slice(1).map(replyIn)
  if (replies.length === questions.length) return replies
  throw new Error(`${replies.length} replies came for ${questions.length} questions`)
}

function replyIn(text: string): Reply {
  const section = (name: string): Entry[] =>
    entriesIn(new RegExp(`;; ${name} SECTION:\\n((?:.+\\n)+)`).exec(text)?.[1] ?? '')
  return {
    status: `${/status: (\w+)/.exec(text)?.[1]}${/;; flags:[^;]* aa/.test(text) ? ' aa' : ''}`,
    answer: section('ANSWER'),
    authority: section('AUTHORITY'),
    additional: section('ADDITIONAL'),
  }
}

/** Without the closing SOA record; empty if the transfer is refused. */
export async function transferOf(server: DnsAddress, zone: string): Promise<Entry[]> {
  return entriesIn(await dig(server, [`-q ${zone} -t AXFR`])).slice(0, -1)
}
