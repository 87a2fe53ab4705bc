// Walks the whole command tree: the five common verbs, their help and their completion.

import { Help } from 'commander'
import { ALIASES } from '../../src/cli/aliases.js'
import { headingOf } from '../../src/cli/help-groups.js'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { OTHER_WORDS } from '../../src/cli/other-words.js'
import { overviewOf } from '../../src/cli/overview.js'
import { commandTree } from '../../src/cli/program.js'
import { ipam } from '../support/command-line.js'
import { t } from '../support/tap.js'

const SYNONYMS = {
  add: /^(create|new|make|allocate)$/,
  list: /^(ls|status)$/,
  show: /^(get|info|who|status|check)$/,
  edit: /^(set|update|change|rename)$/,
  delete: /^(cancel|revoke|remove|release|forget|off)$/,
}

const io = { environment: {} } as ProcessIo
const { entries } = createProgram(io, localCommands, localClusterCommands)
const verbsByNoun = new Map([['', entries.map(({ name }) => name)]])
for (const { name, load } of entries)
  verbsByNoun.set(
    `${name} `,
    (await load(io)).commands.map(child => child.name()),
  )

t.test('each noun takes the common verb for its actions, unless that would be a guess', async t => {
  const missing: string[] = []
  for (const [noun, verbs] of verbsByNoun) {
    const words = verbs.flatMap(verb => [verb, ...(ALIASES.get(noun + verb) ?? [])])
    t.equal(new Set(words).size, words.length, `no word of ipam ${noun}has two meanings`)
    for (const [verb, others] of Object.entries(SYNONYMS))
      if (verbs.some(one => others.test(one)) && !words.includes(verb)) missing.push(noun + verb)
  }
  t.same(missing, ['seen delete', 'cluster delete'])
})

t.test('an alias has the help and the completion of its command', async t => {
  const { out: script } = await ipam(['completion', 'bash'])
  const completionOf = (path: string) =>
    new RegExp(`^ +"ipam ${path}"\\) (.*)`, 'm').exec(script)?.[1]
  for (const [path, aliases] of ALIASES)
    for (const alias of aliases) {
      const words = path.split(' ').with(-1, alias)
      const help = { code: 0, out: (await ipam(['help', ...path.split(' ')])).out }
      t.has(await ipam([...words, '--help']), help, `${path}: ${alias}`)
      t.has(await ipam(['help', ...words]), help)
      t.equal(completionOf(words.join(' ')), completionOf(path) ?? 'a completion')
    }
  t.match((await ipam(['help', 'dhcp'])).out, 'set|add|edit')
})

t.test('the help has every command in a group', async t => {
  t.same(
    entries.filter(({ name, hidden }) => !hidden && headingOf(name) === 'Commands:'),
    [],
  )
  t.match(
    (await ipam(['help', '--all'])).out,
    /\nAddresses:\n {2}allocate\|add .*\nPlanning:\n {2}network /s,
  )
})

t.test('the help fits on one screen, begins with examples, and names every command', async t => {
  const help = new Help()
  help.prepareContext({ helpWidth: 80 })
  const lines = overviewOf(await commandTree({ io, entries }, []), help).split('\n')
  // The sentence about the manual and the shell's prompt follow.
  t.ok(lines.length + 2 <= 24, `${lines.length} lines`)
  t.same(
    lines.filter(line => line.length > 80),
    [],
  )
  const words = lines.join(' ').split(' ')
  t.same(
    entries.filter(({ name, hidden }) => !hidden && !words.includes(name)),
    [],
  )
  for (const word of ['help', '--help'])
    t.match((await ipam([word])).out, /^Examples:\n +ipam serve/)
})

t.test("another product's word is answered with commands that exist", async t => {
  const paths = [...verbsByNoun].flatMap(([noun, verbs]) =>
    verbs.flatMap(verb => [verb, ...(ALIASES.get(noun + verb) ?? [])].map(word => noun + word)),
  )
  for (const [words, advice] of OTHER_WORDS) {
    t.same(
      words.filter(word => paths.includes(word)),
      [],
      'no command is hidden',
    )
    for (const [, path = ''] of advice.matchAll(/ipam (?:help )?([a-z-]+(?: (?!or )[a-z]+)?)/g))
      t.ok(paths.includes(path), path)
  }
  for (const line of ['prefix add 10.0.0.0/24', 'help prefix', 'subnet --help', 'network next'])
    t.match(await ipam(line.split(' ')), { code: 2, err: 'ipam network add' }, line)
})
