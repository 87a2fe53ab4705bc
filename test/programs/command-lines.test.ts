// Tests that the comparison with the last release covers every command, and that scripts can choose CSV columns.
import { t } from '../support/tap.js'
import { commandNameOf, commands, hasOption, readSteps } from './command-lines.js'

const CHANGES_MEMBERS = 'needs a cluster of several nodes'

const NOT_COMPARED: Readonly<Record<string, string>> = {
  serve: 'runs until it is stopped, and prints a log',
  'docker-plugin': 'runs until it is stopped, and prints a log',
  scan: "probes this machine's networks",
  'cluster init': 'sets a machine up, and prints only for people',
  'cluster join': 'sets a machine up, and prints only for people',
  'cluster resume': 'prints only for people',
  'cluster add': CHANGES_MEMBERS,
  'cluster replace': CHANGES_MEMBERS,
  'cluster remove': CHANGES_MEMBERS,
  'cluster keep': CHANGES_MEMBERS,
  'cluster promote': CHANGES_MEMBERS,
  'cluster demote': CHANGES_MEMBERS,
  'cluster transfer': CHANGES_MEMBERS,
  downgrade: 'returns to a different release in each build',
  'zone push': 'needs a DNS server',
  completion: 'prints a script for a shell',
}

t.test('every command has a line in command-lines.txt, or a reason to have none', async t => {
  const steps = readSteps().filter(({ kind }) => kind === '$')
  const covered = await Promise.all(steps.map(({ line }) => commandNameOf(line)))
  const missing = [...(await commands).keys()].filter(name => !covered.includes(name))
  t.same(missing.sort(), Object.keys(NOT_COMPARED).sort())
})

t.test('every list takes --columns', async t => {
  const lists = [...(await commands).keys()].filter(name => /\blist$/.test(name))
  for (const name of lists) t.ok(await hasOption(name, '--columns'), name)
})
