// Describes the arguments and flags of commands for docs/reference/cli.md, so that the page explains each of them once.
import { type Command, Help, type Option } from 'commander'
import { SHARED_GROUP } from '../../src/cli/context.js'

/** `term` is a flag or an argument as the help shows it, and `name` is its long name alone. */
export type Entry = {
  readonly term: string
  readonly name: string
  readonly meaning: string
  /** The heading above this flag in the help, or '' if it has none. */
  readonly group: string
}

/** A flag counts as common if it has the same meaning under this many top-level commands. */
const COMMON_FAMILIES_MIN = 4
/** A single flag is explained again, because following a link would take longer than reading it. */
const LINKED_FLAGS_MIN = 2

const help = new Help()

export function pathOf(command: Command): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`
}

export function anchorOf(command: Command): string {
  return pathOf(command).replaceAll(' ', '-')
}

/** The name of the top-level command. */
function familyOf(command: Command): string {
  return pathOf(command).split(' ')[1] ?? ''
}

/** Help texts are plain. This marks flags as code, and escapes what Markdown would interpret. */
export function markdownOf(text: string): string {
  return text
    .replaceAll('\n', ' ')
    .replace(/[\\`*<[]/g, '\\$&')
    .replace(/(?<![\w-])--[a-z][\w-]*/g, '`$&`')
}

export function codeList(terms: readonly string[]): string {
  return terms.map(term => `\`${term}\``).join(', ')
}

export function entryOf(option: Option): Entry {
  return {
    term: option.flags,
    name: option.long ?? option.flags,
    meaning: markdownOf(help.optionDescription(option)),
    group: (option.helpGroupHeading ?? '').replace(/^Options:$/, ''),
  }
}

export function flagsOf(command: Command): Entry[] {
  return command.options
    .filter(option => !option.hidden && option.helpGroupHeading !== SHARED_GROUP)
    .map(entryOf)
}

function keyOf({ term, meaning, group }: Entry): string {
  return [term, meaning, group].join('\n')
}

/** Entries with the same meaning share an item, and so do those whose names need no explanation. */
export function listOf(entries: readonly Entry[]): string {
  const items = [...Map.groupBy(entries, ({ meaning }) => meaning)].map(([meaning, alike]) => {
    const terms = codeList(alike.map(({ term }) => term))
    return meaning === '' ? `- ${terms}` : `- ${terms}: ${meaning}`
  })
  return items.join('\n')
}

/** If a name has several meanings, only the most widespread one is common, so that the name identifies it. */
function commonFlagsOf(commands: readonly Command[]): Entry[] {
  const uses = commands.flatMap(command =>
    flagsOf(command).map(flag => ({ flag, family: familyOf(command) })),
  )
  const candidates = [...Map.groupBy(uses, ({ flag }) => keyOf(flag)).values()]
    .filter(alike => new Set(alike.map(({ family }) => family)).size >= COMMON_FAMILIES_MIN)
    .sort((left, right) => right.length - left.length)
    .flatMap(alike => alike.slice(0, 1).map(({ flag }) => flag))
  return candidates
    .filter(flag => flag === candidates.find(({ name }) => name === flag.name))
    .sort((left, right) => left.name.localeCompare(right.name, 'en'))
}

/** Remembers what the page has explained so far, so `describe` must be called in the order of the page. */
export class FlagDescriber {
  readonly common: readonly Entry[]
  /** The keys of the flags that each command's section explains. */
  readonly #explained = new Map<Command, ReadonlySet<string>>()
  /** The latest explanation of each argument, by family and name. */
  readonly #argumentMeanings = new Map<string, string>()

  /** @param commands all commands of the page, at every depth */
  constructor(commands: readonly Command[]) {
    this.common = commonFlagsOf(commands)
  }

  /** @returns Markdown blocks that explain the command's new arguments and flags, and link to the others */
  describe(command: Command): string[] {
    const { own, links } = this.#splitFlags(command)
    this.#explained.set(command, new Set(own.map(keyOf)))
    const entries = [...this.#newArguments(command), ...own]
    const groups = Map.groupBy(entries, ({ group }) => group)
    const ungrouped = [listOf(groups.get('') ?? []), ...links].filter(text => text !== '')
    groups.delete('')
    return [
      ungrouped.join('\n'),
      ...[...groups].flatMap(([heading, flags]) => [markdownOf(heading), listOf(flags)]),
    ]
  }

  #newArguments(command: Command): Entry[] {
    return command.registeredArguments.flatMap(argument => {
      const name = argument.name()
      const meaning = markdownOf(help.argumentDescription(argument))
      const key = `${familyOf(command)} ${name}`
      const isNew = meaning !== '' && this.#argumentMeanings.get(key) !== meaning
      this.#argumentMeanings.set(key, meaning)
      return isNew ? [{ term: name, name, meaning, group: '' }] : []
    })
  }

  #splitFlags(command: Command): { own: Entry[]; links: string[] } {
    const namesOf = (flags: readonly Entry[]): string => codeList(flags.map(({ name }) => name))
    const commonKeys = new Set(this.common.map(keyOf))
    const common = flagsOf(command).filter(flag => commonKeys.has(keyOf(flag)))
    let own = flagsOf(command).filter(flag => !commonKeys.has(keyOf(flag)))
    const links: string[] = []
    for (let source = this.#bestSource(own); source !== null; source = this.#bestSource(own)) {
      const { earlier, flags } = source
      links.push(`- ${namesOf(flags)}: as for [${pathOf(earlier)}](#${anchorOf(earlier)})`)
      own = own.filter(flag => !flags.includes(flag))
    }
    if (common.length > 0) links.push(`- [${namesOf(common)}](#common-flags)`)
    return { own, links }
  }

  /** Finds the earlier command whose section explains the most of these flags. */
  #bestSource(wanted: readonly Entry[]): { earlier: Command; flags: Entry[] } | null {
    const [best = null] = [...this.#explained]
      .map(([earlier, keys]) => ({
        earlier,
        flags: wanted.filter(flag => keys.has(keyOf(flag))),
      }))
      .filter(({ flags }) => flags.filter(flag => flag.meaning !== '').length >= LINKED_FLAGS_MIN)
      .sort((left, right) => right.flags.length - left.flags.length)
    return best
  }
}
