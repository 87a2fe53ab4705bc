// What a provider says about somebody is reduced to what the ledger accepts.
import { checkGroups } from '../../src/ledger/features/teams/teams.js'
import { GROUPS_MAX } from '../../src/ledger/index.js'
import {
  GROUPS_BYTES_MAX,
  storableGroups,
  storableNames,
} from '../../src/service/access/storable-person.js'
import { t } from '../support/tap.js'

const numbered = (count: number, stem: string): string[] =>
  Array.from({ length: count }, (_, number) => `${stem}${number}`)

t.test('unusable groups are left out, and the others keep their order', async t => {
  const unusable = ['Printers\nCNF:1', '', 'x'.repeat(1001), 'half \ud800']
  t.same(storableGroups(['b', ...unusable, 'a', 'b'], { byRoles: ['a', 'absent'], byTeams: [] }), {
    kept: ['b', 'a'],
    unusable,
    surplus: [],
  })
})

t.test('a group is usable exactly if the ledger accepts it', async t => {
  for (const group of ['', ' ', 'a\u0085', '\udc00', '🌱'.repeat(1000), '🌱'.repeat(1001)]) {
    const { kept } = storableGroups([group], { byRoles: [], byTeams: [] })
    t.equal(kept.length === 1, checkGroups([group]) === null, JSON.stringify(group.slice(0, 4)))
  }
})

t.test('surplus groups displace neither those of a role nor those of a team', async t => {
  const others = numbered(GROUPS_MAX, 'other ')
  const groups = [...others, 'team', 'role']
  const { kept, surplus } = storableGroups(groups, { byRoles: ['role'], byTeams: ['team'] })
  t.equal(checkGroups(kept), null)
  t.same(kept.slice(-2), ['team', 'role'])
  t.same(surplus, others.slice(-2))
  const crowded = storableGroups(groups, { byRoles: ['role'], byTeams: [...others, 'team'] })
  t.equal(crowded.kept.at(-1), 'role', 'a role comes before the teams')
})

t.test('long names are surplus before their number is', async t => {
  const groups = [...numbered(GROUPS_MAX - 1, '组'.repeat(900)), 'team']
  const { kept } = storableGroups(groups, { byRoles: [], byTeams: ['team'] })
  t.ok(Buffer.byteLength(kept.join('')) <= GROUPS_BYTES_MAX)
  t.equal(kept.at(-1), 'team')
})

t.test('a name is cleaned, and an unusable address is dropped', async t => {
  const usual = { username: 'Zoë 🌱', email: 'zoe@example.com' }
  t.same(storableNames(usual), usual)
  for (const email of [null, 'a\0@example.com', '\ud800@example.com', `${'a'.repeat(300)}@b`])
    t.same(storableNames({ username: 'a\nb\ud800', email }), { username: 'a-b-', email: '' })
  t.equal(storableNames({ username: '🌱'.repeat(5000), email: null }).username, '🌱'.repeat(100))
})
