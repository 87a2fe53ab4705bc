// Plays a scenario on a new site, and judges each run. It goes on after a fault, so that one rule does not hide another.
import { ip, isBlank } from './listing.js'
import { Memory } from './memory.js'
import {
  differencesFromImport,
  freedAddresses,
  type Result,
  type Rule,
  resultRules,
} from './rules.js'
import { type HandAction, HOLD_HOURS, type Run, type Scenario, WAIT_HOURS } from './scenario.js'
import type { Situation } from './securing.js'
import { idOf, type Preview, Site } from './site.js'
import { differences, isManual, Snapshot, seenText } from './snapshot.js'

export type Fault = {
  readonly rule: Rule
  /** The number of actions up to and including the one that broke the rule. */
  readonly actionCount: number
  readonly details: readonly string[]
  /** The rows of the latest run whose result is not `same`. */
  readonly rows: readonly string[]
}
export type Report = {
  /** The first fault of each rule. */
  readonly faults: ReadonlyMap<Rule, Fault>
  /** How many runs exited with 0, and how many failed. Repeats are not counted. */
  readonly runs: { readonly succeeded: number; readonly failed: number }
}

/** @param only spares the costly checks of all other rules */
export async function play(scenario: Scenario, only?: Rule): Promise<Report> {
  const site = await Site.open(scenario)
  try {
    return await new Player(scenario, site, only).play()
  } finally {
    await site.close()
  }
}

class Player {
  readonly #memory = new Memory()
  readonly #faults = new Map<Rule, Fault>()
  readonly #runs = { succeeded: 0, failed: 0 }
  #now = new Snapshot([])
  #actionCount = 0
  #rows: readonly string[] = []

  constructor(
    private readonly scenario: Scenario,
    private readonly site: Site,
    private readonly only: Rule | undefined,
  ) {}

  async play(): Promise<Report> {
    await this.#look()
    try {
      for (const action of this.scenario.actions) {
        this.#actionCount++
        if (action.type === 'run') await this.#follow(action)
        else if (action.type === 'wait') this.site.wait(WAIT_HOURS)
        else await this.#actByHand(action)
        await this.#look()
      }
    } catch (error) {
      this.#judge('throws', String((error as Error).stack).split('\n'))
    }
    return { faults: this.#faults, runs: this.#runs }
  }

  async #look(): Promise<void> {
    this.#now = await this.site.snapshot()
    this.#memory.noteState(this.#now)
  }

  #judge(rule: Rule, details: readonly string[]): void {
    if (details.length === 0 || this.#faults.has(rule)) return
    this.#faults.set(rule, { rule, actionCount: this.#actionCount, details, rows: this.#rows })
  }

  #isOpen(rule: Rule): boolean {
    return (this.only ?? rule) === rule && !this.#faults.has(rule)
  }

  async #follow(run: Run): Promise<void> {
    // An empty listing is refused as a whole.
    if (run.listing.length === 0) return
    this.#memory.noteListing(run.listing)
    let result = await this.#run(run)
    if (run.isUndone && result.uid !== null) {
      await this.#undo(result.uid, result.before)
      result = await this.#run(run)
    }
    this.#runs[result.isSuccess ? 'succeeded' : 'failed']++
    const isComparable =
      result.isSuccess && run.pruning === 'immediate' && !run.listing.some(isBlank)
    if (isComparable && this.#isOpen('differs-from-import')) {
      const imported = await importAlone(this.scenario, run)
      this.#judge('differs-from-import', differencesFromImport(result, imported))
    }
    await this.#repeat(run)
  }

  async #run(run: Run): Promise<Result & Pick<Preview, 'uid'>> {
    const { site } = this
    const memory = this.#memory
    const situation: Situation = {
      run,
      before: this.#now,
      grants: site.grants(),
      isDhcp: this.scenario.format === 'dhcpd' && run.source === 'first',
      otherListing: memory.listings[run.source === 'first' ? 'second' : 'first'],
      released: memory.released,
    }
    const preview = await site.plan(run)
    this.#rows = preview.rows
    const outcome = await this.#apply(preview, situation)
    const after = await site.snapshot()
    const result = { ...situation, after, isSuccess: outcome.isSuccess, memory }
    for (const [rule, check] of resultRules) this.#judge(rule, check(result))
    memory.noteRun(run, situation.before, after)
    this.#now = after
    return { ...result, uid: preview.uid }
  }

  async #apply(preview: Preview, situation: Situation): Promise<Preview> {
    if (preview.uid === null) return preview
    const lookBetweenBatches = async (): Promise<void> => {
      if (this.#isOpen('frees-midway'))
        this.#judge('frees-midway', freedAddresses(situation, await this.site.snapshot(), true))
    }
    const applied = await this.site.finish(preview.uid, 'import.apply', lookBetweenBatches)
    const expected = ['applied', ...preview.rows]
    this.#judge('preview-differs', differences(expected, [applied.state, ...applied.rows]))
    return applied
  }

  async #undo(uid: string, before: Snapshot): Promise<void> {
    const { state, kept, rows } = await this.site.finish(uid, 'import.undo')
    await this.#look()
    const linesOf = ({ entries }: Snapshot): string[] =>
      entries.filter(({ kind }) => kind !== 'hold').map(entry => seenText(entry))
    const faults = differences(linesOf(before), linesOf(this.#now))
    if (state !== 'undone' || kept > 0)
      faults.push(`it is ${state}`, ...rows.filter(row => !this.#rows.includes(row)))
    this.#judge('undo-differs', faults)
  }

  async #repeat(run: Run): Promise<void> {
    const { uid, rows } = await this.site.plan(run)
    const linesOf = ({ entries }: Snapshot): string[] => entries.map(entry => seenText(entry))
    const changes = differences(linesOf(this.#now), linesOf(await this.site.snapshot()))
    const steps = uid === null ? [] : ['the repeated run has steps', ...rows]
    this.#judge('repeat-changes', [...steps, ...changes])
  }

  async #actByHand({ type, address, serial }: HandAction): Promise<void> {
    const { site } = this
    const name = `manual-${serial}`
    const host = this.#now.hostAt(address)
    const network = this.#now.networkAt(address)
    const hostPath = host && `allocations/alloc-${idOf(host.fields)}`
    const networkId = network && `net-${idOf(network.fields)}`
    if (type === 'allocate')
      await site.ask('POST', 'allocations', { ip: ip(address), hostname: name })
    if (type === 'reserve')
      await site.ask('POST', 'reservations', { ip: ip(address), reason: name })
    if (type === 'release' && hostPath && isManual(host)) await site.ask('DELETE', hostPath)
    if (type === 'edit-host' && hostPath && host.source !== null && host.fields.hostname)
      await site.ask('PATCH', hostPath, { assigned_to: `person-${serial}` })
    if (type === 'set-hold' && networkId && network.source !== null)
      await site.ask('PATCH', `networks/${networkId}`, { hold_hours: HOLD_HOURS })
    if (type === 'allocate-next' && networkId) await this.#allocateNext(networkId, name)
  }

  /** The rule `offers-listed` relies on `isOffered`, so the real choice must never pick anything else. */
  async #allocateNext(networkId: string, hostname: string): Promise<void> {
    await this.site.ask('POST', 'allocations', { network_id: networkId, hostname })
    const { contents } = await this.site.snapshot()
    const chosen = contents.find(({ fields }) => fields.hostname === hostname)
    if (chosen !== undefined && !this.#now.isOffered(chosen.first))
      this.#judge('offers-listed', [`automatic choice has picked ${ip(chosen.first)}`])
  }
}

async function importAlone(scenario: Scenario, run: Run): Promise<Snapshot> {
  const site = await Site.open(scenario)
  try {
    const { uid } = await site.plan(run)
    if (uid !== null) await site.finish(uid, 'import.apply')
    return await site.snapshot()
  } finally {
    await site.close()
  }
}
