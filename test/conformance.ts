// Replays etcd-io/raft's test cases against our core and prints how many pass.
// Usage: node dist/test/conformance.js [folder]
import {
  type CaseResult,
  findEtcdCases,
  runConfchangeCases,
  runQuorumCases,
} from './raft/core/etcd-cases.js'
import { interactionSuites, runInteractionCases } from './raft/core/interaction-cases.js'

/** @returns how many cases passed */
function report(name: string, results: readonly CaseResult[]): number {
  const failures = results.filter(({ actual, expected }) => actual !== expected)
  for (const { place, actual, expected } of failures) {
    console.error(`${place}\n  expected: ${expected}\n  actual:   ${actual}`)
  }
  const passed = results.length - failures.length
  console.log(`${name} ${passed}/${results.length}`)
  return passed
}

const folder = findEtcdCases(process.argv[2])
if (folder === null) {
  console.error('no cases found: name their folder as argument or in ETCD_RAFT_TESTDATA')
  process.exitCode = 1
} else {
  let count = 0
  let passed = 0
  const add = (name: string, results: readonly CaseResult[]): void => {
    count += results.length
    passed += report(name, results)
  }
  add('quorum', runQuorumCases(folder))
  add('confchange', runConfchangeCases(folder))
  /** Each deliberate difference from etcd, as a sentence, with the cases (file and line) that run into it. */
  const differences = new Map<string, string[]>()
  for (const suite of interactionSuites) {
    const results = runInteractionCases(folder, suite)
    if (results.length === 0) continue
    add(suite, results)
    for (const { place, onPurpose } of results) {
      for (const sentence of onPurpose)
        differences.set(sentence, [...(differences.get(sentence) ?? []), place])
    }
  }
  console.log(`${passed}/${count}`)
  if (differences.size > 0) console.log('\nWhere ours differs on purpose:')
  for (const [sentence, places] of differences)
    console.log(`- ${sentence}\n  (${places.join(', ')})`)
  if (passed < count || count === 0) process.exitCode = 1
}
