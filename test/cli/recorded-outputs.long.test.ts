// Tests that programs still read what they read: replays test/fixtures/recorded-outputs.txt with `-o json` and with
// `-o csv`, and allows only additions. `npm run record` records the lines that have no result yet; with RECORD=all it
// takes in the additions too. Neither overwrites a result that this build breaks.
import type { Command } from 'commander'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { isRecording, isRecordingRelease } from '../support/recording.js'
import { t } from '../support/tap.js'
import { breaks } from './recorded-outputs-compare.js'
import { readSteps, writeSteps } from './recorded-outputs-file.js'
import { startWorld } from './recorded-outputs-world.js'

const NOT_RECORDED: Readonly<Record<string, string>> = {
  serve: 'runs until it is stopped, and prints a log',
  'docker-plugin': 'runs until it is stopped, and prints a log',
  scan: "probes this machine's networks",
  'cluster init': 'sets a machine up, and prints only for people',
  'cluster join': 'sets a machine up, and prints only for people',
  'cluster resume': 'prints only for people',
  completion: 'prints a script for a shell',
}

t.setTimeout(300_000)

const steps = readSteps()
const commands = await loadCommands()

/** Every command that does something, by its words, such as `network add`. */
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

function commandNameOf(line: string): string | undefined {
  return [...commands.keys()].find(name => `${line} `.startsWith(`$ ${name} `))
}

function hasOption(line: string, flag: string): boolean {
  const options = commands.get(commandNameOf(line) ?? '')?.options ?? []
  return options.some(({ long }) => long === flag)
}

function wordsOf(line: string): string[] {
  return [...line.slice(2).matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
}

for (const format of ['json', 'csv'] as const)
  t.test(`every command prints with -o ${format} what it printed, or more`, async t => {
    t.setTimeout(150_000)
    const world = await startWorld(t)
    for (const { line, results } of steps) {
      if (line.startsWith('~')) await world.happen(line.slice(2))
      if (!line.startsWith('$')) continue
      const hasFormats = hasOption(line, '--output')
      const words = [...wordsOf(line), ...(hasFormats ? ['-o', format] : [])]
      const actual = await world.run(words)
      // Commands without -o have one form for programs, which the first replay covers.
      if (!hasFormats && format === 'csv') continue
      const recorded = results.get(format)
      const faults = recorded === undefined ? ['not recorded'] : breaks(recorded, actual)
      const isToRecord =
        recorded === undefined ? isRecording : isRecordingRelease && faults.length === 0
      if (isToRecord) results.set(format, actual)
      else t.same(faults, [], line, { stderr: actual.err })
    }
    if (isRecording) writeSteps(steps)
  })

t.test('every command has a recorded line that succeeds, or a reason to have none', async t => {
  const isSuccess = ({ results }: (typeof steps)[number]) => results.get('json')?.code === 0
  // `ipam watch` only ever ends with an error.
  const covered = steps.filter(step => isSuccess(step) || commandNameOf(step.line) === 'watch')
  const names = new Set(covered.map(({ line }) => commandNameOf(line)))
  const missing = [...commands.keys()].filter(name => !names.has(name))
  t.same(missing.sort(), Object.keys(NOT_RECORDED).sort())
})

t.test('every list takes --columns', async t => {
  const lists = [...commands.keys()].filter(name => /\blist$/.test(name))
  t.same(
    lists.filter(name => !hasOption(`$ ${name}`, '--columns')),
    [],
  )
})

t.test('the comparison allows additions, and nothing else', async t => {
  const json = '{"id":1,"size":18446744073709551616,"tags":["a"]}\n'
  const csv = 'id,ip\n1,::1\n'
  for (const [before, now, isAllowed] of [
    [json, json.replace('{', '{"new":0,'), true],
    [json, json.replace('"id":1,', ''), false],
    [json, json.replace(':1,', ':"1",'), false],
    [json, json.replace('616', '617'), false],
    [json, json.replace('"a"', '"a","b"'), false],
    [csv, 'id,ip,new\n1,::1,x\n', true],
    [csv, 'id,new,ip\n1,x,::1\n', false],
    [csv, 'id,ip\n1,::2\n', false],
    [csv, `${csv}2,::2\n`, false],
  ] as const)
    t.equal(breaks({ code: 0, out: before }, { code: 0, out: now }).length === 0, isAllowed, now)
  t.same(breaks({ code: 1, out: '' }, { code: 2, out: '' }), ['exit code 1 is now 2'])
})
