// Tests the comparison of one name, and the update that it leads to.
import {
  compareName,
  type OwnedSet,
  RESEND_MS,
  type Rules,
  type Step,
} from '../../src/dns-push/compare.js'
import type { RecordSet, WantedSet } from '../../src/dns-push/index.js'
import { updateScript } from '../../src/dns-push/update-script.js'
import { t } from '../support/tap.js'
import { ownedSet, wantedSet, ZONE } from './samples.js'

const OLD = 'web A 10.1.0.1'
const NEW = 'web A 10.1.0.2'
const FOREIGN = 'web A 10.9.9.9'
const ALIAS = 'web CNAME www.corp.example'
const SHARED = 'web A 10.1.0.1 10.9.9.9'

type Case = Partial<Rules> & {
  readonly wanted?: readonly (string | WantedSet)[]
  readonly owned?: readonly (string | OwnedSet)[]
  readonly server?: readonly (string | (RecordSet & { mayBeWildcard?: true }))[]
}

function compare({ wanted = [], owned = [], server = [], ...rules }: Case): Step[] {
  const byType = (sets: readonly (string | RecordSet)[], parse: (text: string) => RecordSet) =>
    Object.fromEntries(
      sets.map(set => (typeof set === 'string' ? parse(set) : set)).map(set => [set.type, set]),
    )
  const facts = {
    wanted: byType(wanted, wantedSet),
    owned: byType(owned, ownedSet),
    answers: byType(server, wantedSet),
  }
  return compareName(facts, { nowMs: 1, adopts: false, mayRemove: () => true, ...rules })
}

/** The result, whether an update is sent, and the values that are owned without it. */
function summaryOf(given: Case): string {
  return compare(given)
    .map(({ row, update, owned }) =>
      [row?.result ?? 'forget', update && 'update', owned?.values].filter(Boolean).join(' '),
    )
    .join('; ')
}

function scriptOf(given: Case): string[] {
  const script = updateScript(ZONE, `web.${ZONE}`, compare(given))
  return script.replaceAll(`.${ZONE}.`, '').trim().split('\n').slice(1)
}

t.test('each combination of ipam, state and server has its result', async t => {
  const intending = ownedSet(OLD, { intended: ['10.1.0.2'] })
  const wildcard = { ...wantedSet(FOREIGN), mayBeWildcard: true } as const
  const cases: readonly [Case, string][] = [
    [{ wanted: [NEW] }, 'add update'],
    [{ wanted: [OLD], owned: [OLD] }, 'add update'],
    [{ wanted: [OLD], owned: [OLD], server: [OLD] }, 'same 10.1.0.1'],
    [{ wanted: [NEW], owned: [OLD], server: [OLD] }, 'change update 10.1.0.1'],
    [{ owned: [OLD], server: [OLD] }, 'remove update 10.1.0.1'],
    [{ owned: [OLD], server: [OLD], mayRemove: () => false }, 'held 10.1.0.1'],
    [{ owned: [OLD] }, 'forget'],
    [{ owned: [OLD], server: [FOREIGN] }, 'forget'],
    [{ owned: [OLD], server: [SHARED] }, 'conflict 10.1.0.1'],
    [{ wanted: [OLD], owned: [OLD], server: [FOREIGN] }, 'conflict'],
    [{ wanted: [OLD], server: [OLD] }, 'unowned'],
    [{ wanted: [NEW], owned: [OLD], server: [NEW] }, 'unowned'],
    [{ wanted: [OLD], server: [OLD], adopts: true }, 'adopt 10.1.0.1'],
    [{ wanted: [OLD], server: [SHARED], adopts: true }, 'conflict'],
    [{ wanted: [OLD], server: [wildcard] }, 'add update'],
    [{ wanted: [FOREIGN], server: [wildcard], adopts: true }, 'add update'],
    [{ wanted: [NEW], owned: [intending], server: [NEW] }, 'same 10.1.0.2'],
    [{ wanted: [NEW], owned: [intending], server: [OLD] }, 'change update 10.1.0.1'],
    [{ wanted: [NEW], owned: [intending], server: [FOREIGN] }, 'conflict'],
    [{ wanted: [OLD], owned: [OLD], server: [wantedSet(OLD, 300)] }, 'same 10.1.0.1'],
    [{ wanted: [OLD], owned: [OLD], server: [OLD], nowMs: -RESEND_MS }, 'refresh update 10.1.0.1'],
    [{ wanted: [OLD], server: [ALIAS] }, 'conflict'],
    [{ wanted: [ALIAS], server: [FOREIGN] }, 'conflict'],
    [
      { wanted: [ALIAS], owned: [OLD], server: [OLD], mayRemove: () => false },
      'held 10.1.0.1; held',
    ],
    [{ wanted: [OLD, 'web AAAA fd00::1'], server: [FOREIGN] }, 'conflict; add update'],
  ]
  for (const [given, summary] of cases) t.equal(summaryOf(given), summary, JSON.stringify(given))
})

t.test('an update requires the records that were compared', async t => {
  t.same(scriptOf({ wanted: [OLD] }), [
    'prereq nxrrset web A',
    'prereq nxrrset web CNAME',
    'update add web 60 A 10.1.0.1',
  ])
  t.same(scriptOf({ wanted: [ALIAS] }), ['prereq nxdomain web', 'update add web 60 CNAME www'])
  t.same(scriptOf({ wanted: [wantedSet(OLD, 5)], owned: [OLD], server: [OLD] }), [
    'prereq yxrrset web A 10.1.0.1',
    'update delete web A 10.1.0.1',
    'update add web 5 A 10.1.0.1',
  ])
})

t.test('the daily resend deletes nothing', async t => {
  t.same(scriptOf({ wanted: [OLD], owned: [OLD], server: [OLD], nowMs: RESEND_MS }), [
    'prereq yxrrset web A 10.1.0.1',
    'update add web 60 A 10.1.0.1',
  ])
})

t.test('a name changes between an address and an alias in one update', async t => {
  t.same(scriptOf({ wanted: [ALIAS], owned: [OLD], server: [OLD] }), [
    'prereq nxrrset web AAAA',
    'prereq nxrrset web PTR',
    'prereq nxrrset web CNAME',
    'prereq yxrrset web A 10.1.0.1',
    'update delete web A 10.1.0.1',
    'update add web 60 CNAME www',
  ])
  t.same(scriptOf({ wanted: [OLD], owned: [ALIAS], server: [ALIAS] }), [
    'prereq nxrrset web A',
    'prereq yxrrset web CNAME www',
    'update delete web CNAME www',
    'update add web 60 A 10.1.0.1',
  ])
})

t.test('only valid names and addresses reach nsupdate', async t => {
  for (const text of [
    'a\nsend',
    'a b',
    'a;b',
    'a\\046b',
    'a..b',
    'a.*',
    '',
    'a\n',
    'a'.repeat(64),
  ]) {
    t.throws(() => updateScript(ZONE, text, []), /not a valid host name/)
    for (const type of ['A', 'AAAA', 'PTR', 'CNAME'] as const)
      t.throws(
        () => scriptOf({ wanted: [{ ...wantedSet(OLD), type, values: [text] }] }),
        /not a valid/,
      )
  }
  t.throws(() => scriptOf({ wanted: [wantedSet(OLD, -1)] }), /not a valid TTL/)
})
