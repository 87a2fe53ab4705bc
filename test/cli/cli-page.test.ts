// Generates docs/reference/cli.md from the commands, and tests that the page is current. `npm run record` rewrites it.
import { type Command, Help, type Option } from 'commander'
import { spellingsOf } from '../../src/cli/aliases.js'
import { SHARED_GROUP } from '../../src/cli/context.js'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { commandTree } from '../../src/cli/program.js'
import { checkGeneratedPage, markdownTable } from '../support/generated-page.js'
import { t } from '../support/tap.js'

const INTRODUCTION = `# CLI reference

This page lists every command of \`ipam\` with its arguments and flags, as \`ipam help COMMAND\` does. [Use the CLI](../use/command-line.md) explains signing in, output formats and exit codes.`

const help = new Help()
const program = createProgram({ environment: {} } as ProcessIo, localCommands, localClusterCommands)
const root = await commandTree(program, program.entries)

function pathOf(command: Command): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`
}

/** Commander adds a `help` subcommand to each group, which says nothing about the group. */
function subcommandsOf(command: Command): Command[] {
  return help.visibleCommands(command).filter(child => child.name() !== 'help')
}

/** Help texts are plain. This marks flags as code, and escapes what Markdown would interpret. */
function markdownOf(text: string): string {
  return text
    .replaceAll('\n', ' ')
    .replace(/[\\`*<|[]/g, '\\$&')
    .replace(/(?<![\w-])--[a-z][\w-]*/g, '`$&`')
}

function codeCell(text: string): string {
  return `\`${text.replaceAll('|', '\\|')}\``
}

function optionRow(option: Option): string[] {
  return [codeCell(option.flags), markdownOf(help.optionDescription(option))]
}

/** The arguments and ungrouped flags form one table. Each group of flags follows under its heading. */
function optionTables(command: Command): string[] {
  const argumentRows = command.registeredArguments
    .filter(argument => argument.description !== '')
    .map(argument => [codeCell(argument.name()), markdownOf(help.argumentDescription(argument))])
  const groups = new Map<string, string[][]>([['', argumentRows]])
  for (const option of command.options) {
    const heading = (option.helpGroupHeading ?? '').replace(/^Options:$/, '')
    if (option.hidden || heading === SHARED_GROUP) continue
    groups.set(heading, [...(groups.get(heading) ?? []), optionRow(option)])
  }
  return [...groups]
    .filter(([, rows]) => rows.length > 0)
    .flatMap(([heading, rows]) => [
      markdownOf(heading),
      markdownTable(['argument or flag', 'meaning'], rows),
    ])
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

function sectionsOf(command: Command): string[] {
  const path = pathOf(command)
  const description = markdownOf(command.description()).replace(/^[a-z]/, first =>
    first.toUpperCase(),
  )
  const aliases = spellingsOf(command).slice(1).map(codeCell)
  const aliasNote = aliases.length === 0 ? '' : ` Also called ${aliases.join(' or ')}.`
  return [
    `${command.parent === root ? '##' : '###'} ${path}`,
    `${description}.${aliasNote}`,
    command.registeredArguments.length === 0 ? '' : `Usage: \`${path} ${command.usage()}\``,
    ...optionTables(command),
    notesOf(command),
    ...subcommandsOf(command).flatMap(sectionsOf),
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

t.test('docs/reference/cli.md is current', async t => {
  const commands = subcommandsOf(root)
  const globalOptions = root.options.filter(option => option.helpGroupHeading === SHARED_GROUP)
  checkGeneratedPage(t, 'docs/reference/cli.md', [
    INTRODUCTION,
    overview(commands),
    '## Global options',
    'Every command that connects to a node accepts these flags.',
    markdownTable(['flag', 'meaning'], globalOptions.map(optionRow)),
    ...commands.flatMap(sectionsOf),
  ])
})
