// Reads command-lines.txt, and finds the command that a line invokes in this build.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { projectRoot } from '../support/processes.js'

/** The file's first lines explain the kinds. */
export type Step = { readonly kind: string; readonly line: string }

const FILE = join(projectRoot(), 'test', 'programs', 'command-lines.txt')

export function readSteps(): Step[] {
  const matches = readFileSync(FILE, 'utf8').matchAll(/^([$~=]) (.*)$/gm)
  return [...matches].map(([, kind = '', line = '']) => ({ kind, line }))
}

/** Every command that does something, by its words, such as `network add`. */
export const commands: Promise<Map<string, Command>> = loadCommands()

async function loadCommands(): Promise<Map<string, Command>> {
  const io = { environment: {} } as ProcessIo
  const leaves = (name: string, command: Command): [string, Command][] =>
    command.commands.length === 0
      ? [[name, command]]
      : command.commands.flatMap(child => leaves(`${name} ${child.name()}`, child))
  const { entries } = createProgram(io, localCommands, localClusterCommands)
  const loaded = entries.map(async ({ name, load }) => leaves(name, await load(io)))
  return new Map((await Promise.all(loaded)).flat())
}

export async function commandNameOf(line: string): Promise<string> {
  const name = [...(await commands).keys()].find(name => `${line} `.startsWith(`${name} `))
  if (name === undefined) throw new Error(`No command is invoked by "${line}".`)
  return name
}

export async function hasOption(line: string, flag: string): Promise<boolean> {
  const options = (await commands).get(await commandNameOf(line))?.options ?? []
  return options.some(({ long }) => long === flag)
}
