// Runs the test data of etcd's Raft library against our core. Skipped if the data is not available.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { parseDirectives } from './datadriven.js'
import { type CaseResult, findEtcdCases, runConfchangeCases, runQuorumCases } from './etcd-cases.js'
import { interactionSuites, runInteraction, runInteractionCases } from './interaction-cases.js'

const folder = findEtcdCases(undefined)
const skip =
  folder === null ? "etcd's cases are not here; name their folder in ETCD_RAFT_TESTDATA" : false

function check(t: Test, suite: string, results: CaseResult[]): void {
  for (const { place, actual, expected } of results) {
    if (actual !== expected) t.equal(actual, expected, place)
  }
  const suiteFolder = join(folder ?? '', suite)
  const texts = readdirSync(suiteFolder).map(file => readFileSync(join(suiteFolder, file), 'utf8'))
  // Each case has one `----` line, between its input and its expected output.
  t.equal(results.length, texts.join('\n').match(/^----$/gm)?.length, 'every case was run')
}

t.test("quorum arithmetic passes all of etcd's cases", { skip }, async t => {
  check(t, 'quorum', runQuorumCases(folder ?? ''))
})

t.test("membership changes pass all of etcd's cases, error texts included", { skip }, async t => {
  check(t, 'confchange', runConfchangeCases(folder ?? ''))
})

for (const suite of interactionSuites) {
  const suiteFolder = join(folder ?? '', suite)
  const skipReason = skip || (existsSync(suiteFolder) ? false : `there is no folder ${suite}`)
  t.test(`${suite} cases reach the same state as in etcd`, { skip: skipReason }, async t => {
    const results = runInteractionCases(folder ?? '', suite)
    for (const { place, actual, expected } of results) t.equal(actual, expected, place)
    t.equal(results.length, readdirSync(suiteFolder).length)
  })
}

t.test('an interaction case with an altered expectation fails', { skip }, async t => {
  const alterations = [
    ['probe_and_replicate.txt', '6/20 EntryNormal "prop_6_20"\n\n', '6/20 EntryNormal "other"\n\n'],
    ['probe_and_replicate.txt', 'HardState Term:8 Commit:21', 'HardState Term:8 Commit:20'],
    ['checkquorum.txt', 'Lead:2 State:StateLeader', 'Lead:2 State:StateFollower'],
    ['checkquorum.txt', 'HardState Term:3 Vote:2 Commit:12', 'HardState Term:2 Vote:2 Commit:12'],
    ['replicate_pause.txt', '2: StateReplicate match=17', '2: StateReplicate match=16'],
    [
      'confchange_v2_replace_leader.txt',
      '1: StateFollower (Non-Voter)',
      '1: StateFollower (Voter)',
    ],
    [
      'confchange_v2_add_double_auto.txt',
      'INFO 2 switched to configuration voters=(1)\n',
      'INFO 2 switched to configuration voters=(1 2)\n',
    ],
    [
      'prevote.txt',
      '  CommittedEntries:\n  1/12 EntryNormal "prop_1"',
      '  CommittedEntries:\n  1/12 EntryNormal "prop_2"',
    ],
    [
      'confchange_v2_add_single_explicit.txt',
      'INFO 1 ignoring conf change',
      'INFO 1 accepting conf change',
    ],
    [
      '../interaction-later/forget_leader.txt',
      '2: StateLeader (Voter) Term:3 Lead:2',
      '2: StateFollower (Voter) Term:2 Lead:3',
    ],
    [
      '../interaction-later/snapshot_succeed_via_app_resp_behind.txt',
      '3: StateReplicate match=11',
      '3: StateSnapshot match=0',
    ],
  ] as const
  for (const [file, from, to] of alterations) {
    const path = join(folder ?? '', 'interaction', file)
    if (!existsSync(path)) continue
    const text = readFileSync(path, 'utf8')
    t.ok(text.includes(from), `${file} contains ${from.trim()}`)
    const { differences } = runInteraction(parseDirectives(file, text.replaceAll(from, to)))
    t.not(differences.length, 0, `${file} fails when it expects ${to.trim()}`)
  }
})
