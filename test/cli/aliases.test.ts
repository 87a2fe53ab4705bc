// Walks the whole command tree: the five common verbs, their help and their completion.

import { ALIASES } from '../../src/cli/aliases.js'
import { headingOf } from '../../src/cli/help-groups.js'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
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
    (await ipam(['--help'])).out,
    /\nAddresses:\n {2}allocate\|add .*\nPlanning:\n {2}network /s,
  )
})

t.test('show without a noun points a CIDR to the command for networks', async t => {
  const { code, err } = await ipam(['show', '10.20.1.0/26'])
  t.match({ code, err }, { code: 2, err: 'use: ipam network show 10.20.1.0/26' })
})
