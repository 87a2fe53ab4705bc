// Generates docs/reference/cli.md from the commands, and tests that the page is current. `npm run record` rewrites it.
import { type Command, Help } from 'commander'
import { spellingsOf } from '../../src/cli/aliases.js'
import { SHARED_GROUP } from '../../src/cli/context.js'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { commandTree } from '../../src/cli/program.js'
import { checkGeneratedPage, markdownTable } from '../support/generated-page.js'
import { t } from '../support/tap.js'
import {
  anchorOf,
  codeList,
  type Entry,
  entryOf,
  FlagDescriber,
  flagsOf,
  listOf,
  markdownOf,
  pathOf,
} from './cli-page-flags.js'

const INTRODUCTION = `# CLI reference

This page lists every command of \`ipam\` with its arguments and flags. A flag that several commands share is explained once, and the other commands link to that place. An argument without an explanation means the same as in the previous subcommand that takes it. \`ipam help COMMAND\` prints everything about one command. [Use the CLI](../use/command-line.md) explains signing in, output formats and exit codes.`

const help = new Help()
const program = createProgram({ environment: {} } as ProcessIo, localCommands, localClusterCommands)
const root = await commandTree(program, program.entries)

/** Commander adds a `help` subcommand to each group, which says nothing about the group. */
function subcommandsOf(command: Command): Command[] {
  return help.visibleCommands(command).filter(child => child.name() !== 'help')
}

function withDescendants(command: Command): Command[] {
  return [command, ...subcommandsOf(command).flatMap(withDescendants)]
}

/** The examples and notes that follow the flags. Commander offers them only as part of the printed help. */
function notesOf(command: Command): string {
  let printed = ''
  command.configureHelp({ formatHelp: () => '' })
  command.configureOutput({
    writeOut: text => {
      printed += text
    },
  })
  command.outputHelp()
  const notes = printed.replace(/^\n+|\s+$/g, '')
  return notes === '' ? '' : `\`\`\`text\n${notes}\n\`\`\``
}

function sectionOf(command: Command, flags: FlagDescriber): string[] {
  const path = pathOf(command)
  const description = markdownOf(command.description()).replace(/^[a-z]/, first =>
    first.toUpperCase(),
  )
  const aliases = spellingsOf(command).slice(1)
  const operands = command.usage().replace('[options] ', '')
  const sentences = [
    `${description}.`,
    aliases.length === 0 ? '' : `Also called ${codeList(aliases)}.`,
    command.registeredArguments.length === 0 ? '' : `Arguments: \`${operands}\`.`,
  ]
  return [
    `${command.parent === root ? '##' : '###'} ${path}`,
    sentences.filter(sentence => sentence !== '').join(' '),
    ...flags.describe(command),
    notesOf(command),
  ].filter(block => block !== '')
}

function overview(commands: readonly Command[]): string {
  const headings = new Set(commands.map(command => command.helpGroup()))
  const rows = [...headings].map(heading => [
    heading.replace(/:$/, ''),
    commands
      .filter(command => command.helpGroup() === heading)
      .map(command => `[${command.name()}](#ipam-${command.name()})`)
      .join(', '),
  ])
  return markdownTable(['topic', 'commands'], rows)
}

const commands = subcommandsOf(root).flatMap(withDescendants)
const describer = new FlagDescriber(commands)
const sections = new Map(commands.map(command => [command, sectionOf(command, describer)]))

t.test('docs/reference/cli.md is current', async t => {
  const globalOptions = root.options.filter(option => option.helpGroupHeading === SHARED_GROUP)
  checkGeneratedPage(t, 'docs/reference/cli.md', [
    INTRODUCTION,
    overview(subcommandsOf(root)),
    '## Global options',
    'Every command that connects to a node accepts these flags.',
    listOf(globalOptions.map(entryOf)),
    '## Common flags',
    'A command accepts one of these flags only if its section lists it.',
    listOf(describer.common),
    ...[...sections.values()].flat(),
  ])
})

t.test(
  'each section names every flag of its command, and explains it or links to its meaning',
  async t => {
    const textByAnchor = new Map([
      ['common-flags', listOf(describer.common)],
      ...commands.map(command => [anchorOf(command), sections.get(command)?.join('\n')] as const),
    ])
    const unexplained = commands.flatMap(command => {
      const lines = textByAnchor.get(anchorOf(command))?.split('\n') ?? []
      const isExplained = ({ term, name, meaning }: Entry): boolean => {
        const explains = (line: string): boolean =>
          line.includes(`\`${term}\``) && line.endsWith(meaning)
        const linkedLines = lines
          .filter(line => line.includes(`\`${name}\``))
          .flatMap(line => textByAnchor.get(/\(#(.+)\)$/.exec(line)?.[1] ?? '')?.split('\n') ?? [])
        return [...lines, ...linkedLines].some(explains)
      }
      return flagsOf(command)
        .filter(flag => !isExplained(flag))
        .map(({ name }) => `${pathOf(command)} ${name}`)
    })
    t.same(unexplained, [])
  },
)
