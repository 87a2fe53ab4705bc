// Counts what a walk did. A command that was never accepted, or never refused, was not really tested.
import type { Command, Outcome, Refusal } from '../../../src/ledger/index.js'
import { commandTypes } from './generators.js'
import { meetings } from './meetings.js'

/** The commands that their rule does not refuse, and why. */
const neverRefused: { readonly [Type in Command['type']]?: string } = {
  genesis: 'a second one does nothing',
  'effects.switch': 'refused only before the cluster is founded',
  'data.confirm': 'it has no input',
  'login.fail': 'a failure is always counted',
  'access-token.revoke': 'refused only when 100,000 tokens are revoked',
  'signing-key.rotate': 'refused only at 16 keys',
  'sightings.sweep': 'it has no input',
  'invitation.end': 'it has no input',
  'alerts.sources': 'it has no input',
  'secret.seal': 'a secret that is gone is skipped',
  'import.advance': 'a stale one does nothing, and refused steps are noted in the import',
}
/** These are given before the command's rule runs. */
const notByTheRule: ReadonlySet<Refusal['code']> = new Set([
  'not-signed-in',
  'not-permitted',
  'idempotency-key-reused',
])

/** In a shorter walk, a rare meeting may be missing by chance. */
const EPISODES_FOR_MEETINGS = 1000

export class Tally {
  episodes = 0
  commands = 0
  readonly #accepted = new Set<Command['type']>()
  readonly #refused = new Set<Command['type']>()

  /** How often each of `meetings` took place. */
  readonly met = new Map<string, number>()

  meet(names: readonly string[]): void {
    for (const name of names) this.met.set(name, (this.met.get(name) ?? 0) + 1)
  }

  count(type: Command['type'], outcome: Outcome): void {
    this.commands += 1
    if (outcome.ok) this.#accepted.add(type)
    else if (!notByTheRule.has(outcome.refusal.code)) this.#refused.add(type)
  }

  /** What the walk should have seen and did not, and exceptions that are none. */
  gaps(): string[] {
    const expected = this.episodes >= EPISODES_FOR_MEETINGS ? meetings : []
    const unmet = expected.filter(name => !this.met.has(name)).map(name => `never met: ${name}`)
    const untested = commandTypes.flatMap(type => {
      if (!this.#accepted.has(type)) return [`${type} was never accepted`]
      const reason = neverRefused[type]
      if (this.#refused.has(type)) return reason ? [`${type} was refused, although ${reason}`] : []
      return reason ? [] : [`${type} was never refused`]
    })
    return [...untested, ...unmet]
  }

  summary(): string {
    const exceptions = Object.keys(neverRefused)
    return `${this.commands} commands in ${this.episodes} episodes; of ${commandTypes.length} command types, ${this.#accepted.size} were accepted and ${this.#refused.size} refused (${exceptions.length} cannot be: ${exceptions.join(', ')})`
  }
}
