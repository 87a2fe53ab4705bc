// Tests that the comments in cluster.example.yaml match the help texts of the option table. `npm run record` rewrites them.
import { readFileSync, writeFileSync } from 'node:fs'
import { parse } from 'yaml'
import { type OptionSpec, optionTable } from '../../src/config/index.js'
import { isRecording, RECORD_COMMAND } from '../support/recording.js'
import { t } from '../support/tap.js'

const EXAMPLE = 'cluster.example.yaml'
const COLUMNS = 120

/** @returns the example with the correct comment above each option; the options must be in the order of the table */
function withComments(example: string, table: readonly OptionSpec[]): string {
  const lines = example.split('\n')
  let from = 0
  for (const option of table) {
    const name = option.key.split('.').at(-1)
    const line = new RegExp(`^( *)(#( +))?${name}:`)
    const at = lines.findIndex((text, index) => index >= from && line.test(text))
    if (at === -1) throw new Error(`${EXAMPLE} lacks ${option.key}, or has it elsewhere`)
    const [, indent = '', , spacesAfterHash = ' '] = line.exec(lines[at] ?? '') ?? []
    // In a section that is commented out, comments need a second `#`.
    const prefix = spacesAfterHash === ' ' ? `${indent}# ` : `${indent}#${spacesAfterHash}# `
    let first = at
    while (first > from && lines[first - 1]?.startsWith(prefix)) first--
    const comment = wrapped(commentOf(option), prefix)
    lines.splice(first, at - first, ...comment)
    from = first + comment.length + 1
  }
  return lines.join('\n')
}

/** `unset` describes what applies when an option has no default value. */
function commentOf({ default: defaultValue, unset, help }: OptionSpec): string {
  return defaultValue === null && unset !== undefined ? `${help}. Default: ${unset}.` : `${help}.`
}

function wrapped(text: string, prefix: string): string[] {
  const lines = [prefix]
  for (const word of text.split(' ')) {
    const last = lines.at(-1) as string
    if (last === prefix) lines[lines.length - 1] += word
    else if (last.length + 1 + word.length <= COLUMNS) lines[lines.length - 1] += ` ${word}`
    else lines.push(prefix + word)
  }
  return lines
}

t.test("the example's comments match the option table", async t => {
  const expected = withComments(readFileSync(EXAMPLE, 'utf8'), optionTable)
  if (isRecording) writeFileSync(EXAMPLE, expected)
  t.equal(readFileSync(EXAMPLE, 'utf8'), expected, `to update the example: ${RECORD_COMMAND}`)
})

t.test("the example's values are the defaults", async t => {
  const customized = ['cluster_id', 'secret_file', 'nodes', 'auth.core']
  const example = parse(readFileSync(EXAMPLE, 'utf8'))
  for (const { key, default: defaultValue } of optionTable) {
    const value = key.split('.').reduce((tree, name) => tree?.[name], example)
    if (value !== undefined && !customized.includes(key)) t.equal(value, defaultValue, key)
  }
})

t.test('comments are rewritten, also in a section that is commented out', async t => {
  const table: readonly OptionSpec[] = [
    { key: 'a.one', type: 'integer', default: 1, help: 'New' },
    { key: 'a.b.two', type: 'integer', default: null, unset: 'three', help: 'New, too' },
  ]
  const example = 'a:\n  # Old\n  # text.\n  one: 1\n  # b:\n  #   # Old.\n  #   two: 2\n'
  const expected =
    'a:\n  # New.\n  one: 1\n  # b:\n  #   # New, too. Default: three.\n  #   two: 2\n'
  t.equal(withComments(example, table), expected)
})
