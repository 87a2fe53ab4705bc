// Asks a server with `dig`, and reads what it prints.
import { execFile, spawnSync } from 'node:child_process'
import { promisify } from 'node:util'
import type { DnsAddress } from './nodes.js'

export type Dug = {
  readonly status: string
  readonly flags: readonly string[]
  /** Such as `web.corp.example. 60 IN A 10.0.0.1`. */
  readonly answers: readonly string[]
  readonly authority: readonly string[]
  readonly text: string
}

/** Test options that skip the test unless all the programs are installed. */
export function needs(...programs: readonly string[]): { skip: string | false } {
  const missing = programs.find(name => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0)
  return { skip: missing !== undefined && `${missing} is not installed` }
}

/** @param question dig's arguments, such as `web.corp.example A +tcp` @throws if nothing answers */
export async function dig({ host, port }: DnsAddress, question: string): Promise<Dug> {
  const args = ['-r', `@${host}`, '-p', String(port), '+time=10', ...question.split(' ')]
  const { stdout: text } = await promisify(execFile)('dig', args)
  const section = (name: string): string[] => {
    const lines = new RegExp(`;; ${name} SECTION:\\n((?:.+\\n)+)`).exec(text)?.[1]
    return (
      lines
        ?.trim()
        .replaceAll(/[ \t]+/g, ' ')
        .split('\n') ?? []
    )
  }
  return {
    status: /status: (\w+)/.exec(text)?.[1] ?? '',
    flags: /;; flags: ([^;]*);/.exec(text)?.[1]?.split(' ') ?? [],
    answers: section('ANSWER'),
    authority: section('AUTHORITY'),
    text,
  }
}
