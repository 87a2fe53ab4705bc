// Reduces a scenario to the few actions and rows that still break a rule, and describes the failure.
import { hostsOf, type Listing, optionalFields, withoutStrays } from './listing.js'
import { type Fault, play } from './play.js'
import { rules } from './rules.js'
import { type Action, type Run, type Scenario, scenarioText } from './scenario.js'

const PLAYS_MAX = 150
const LINES_MAX = 12

type Simplification = (scenario: Scenario) => Scenario

export type Failure = { readonly scenario: Scenario; readonly fault: Fault }

export function failureText(seed: number, failure: Failure): string {
  const { scenario, fault } = withoutLaterActions(failure)
  const indented = (lines: readonly string[]): string[] => [
    ...lines.slice(0, LINES_MAX).map(line => `  ${line}`),
    ...(lines.length > LINES_MAX ? [`  and ${lines.length - LINES_MAX} more`] : []),
  ]
  return [
    `Seed ${seed} breaks the rule ${fault.rule}: ${rules[fault.rule]}`,
    scenarioText(scenario),
    'The rows of the last run:',
    ...indented(fault.rows),
    'What is wrong:',
    ...indented(fault.details),
  ].join('\n')
}

function withoutLaterActions({ scenario, fault }: Failure): Failure {
  return { scenario: { ...scenario, actions: scenario.actions.slice(0, fault.actionCount) }, fault }
}

export async function shrink(failure: Failure): Promise<Failure> {
  const { rule } = failure.fault
  let best = withoutLaterActions(failure)
  let plays = 0
  for (let isShrinking = true; isShrinking;) {
    const atStart = best
    for (const simplify of simplificationsOf(() => best.scenario)) {
      const candidate = simplify(best.scenario)
      if (scenarioText(candidate) === scenarioText(best.scenario)) continue
      if (++plays > PLAYS_MAX) return best
      const fault = (await play(candidate, rule)).faults.get(rule)
      if (fault !== undefined) best = withoutLaterActions({ scenario: candidate, fault })
    }
    isShrinking = best !== atStart
  }
  return best
}

/** @param current gives the smallest failing scenario so far */
function* simplificationsOf(current: () => Scenario): Generator<Simplification> {
  for (const action of current().actions.slice(0, -1))
    yield scenario => ({ ...scenario, actions: scenario.actions.filter(one => one !== action) })
  yield scenario => ({ ...scenario, isMember: false })
  yield scenario => ({ ...scenario, hasContainer: false })
  yield inRuns(run => ({ ...run, isUndone: false }))
  yield inRuns(run => ({ ...run, pruning: 'immediate' }))
  const rows = (): Listing =>
    current().actions.flatMap(one => (one.type === 'run' ? one.listing : []))
  const ids = [...new Set(rows().map(({ id }) => id))]
  for (let size = Math.ceil(ids.length / 4); size > 0; size = Math.floor(size / 2))
    for (let start = 0; start < ids.length; start += size) {
      const dropped = ids.slice(start, start + size)
      yield inListings(listing => withoutStrays(listing.filter(({ id }) => !dropped.includes(id))))
    }
  // A fixed address of a DHCP server needs its MAC address.
  const fields = optionalFields.filter(name => name !== 'mac' || current().format === 'json')
  for (const name of hostsOf(rows()).length > 0 ? fields : [])
    yield inListings(listing =>
      listing.map(row => (row.kind === 'host' ? { ...row, [name]: undefined } : row)),
    )
}

function inRuns(change: (run: Run) => Run): Simplification {
  const changed = (action: Action): Action => (action.type === 'run' ? change(action) : action)
  return scenario => ({ ...scenario, actions: scenario.actions.map(changed) })
}

function inListings(change: (listing: Listing) => Listing): Simplification {
  return inRuns(run => ({ ...run, listing: change(run.listing) }))
}
