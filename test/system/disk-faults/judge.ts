// Runs scenarios with faults. Each scenario is first run on a healthy disk, which counts its calls; a seed then picks
// one of those to fail. Real processes are not deterministic, so a seed repeats its fault only roughly.
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { seededRandom } from '../../support/seeded-random.js'
import { type CallCount, compileLibrary, durations, errors, type Fault } from './faulty-disk.js'
import { type ScenarioName, scenarios, type Templates, templates } from './scenarios.js'
import { type Template, type Tools, Trial } from './trial.js'

export type Verdict = {
  readonly fault: Fault | null
  /** The function and file of the first failed call; null if the run made fewer calls. */
  readonly failedCall: string | null
  /** What was wrong, and where the logs and data are kept; null if all was right. */
  readonly wrong: string | null
  readonly counts: readonly CallCount[]
}

export class Judge {
  readonly #root = realpathSync(mkdtempSync(join(tmpdir(), 'ipam-disk-faults-')))
  readonly #tools: Tools
  readonly #templates = new Map<string, Promise<Template>>()
  readonly #healthyRuns = new Map<ScenarioName, Promise<Verdict>>()
  #trialCount = 0
  #isAllRight = true

  constructor(program: string) {
    this.#tools = { program, library: compileLibrary(this.#root) }
  }

  async runSeed(scenario: ScenarioName, seed: number): Promise<Verdict> {
    const healthy = await once(this.#healthyRuns, scenario, () => this.run(scenario, null))
    if (healthy.wrong !== null) return healthy
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)] as T
    const { call } = pick([...new Map(healthy.counts.map(kind => [kind.call, kind])).values()])
    // The lock and the search index hold no data.
    const weighted = healthy.counts
      .filter(kind => kind.call === call)
      .flatMap(kind =>
        kind.area === 'lock' || kind.area === 'index' ? [kind] : [kind, kind, kind],
      )
    const { area, count } = pick(weighted)
    const nth = 1 + Math.floor(random() * count)
    const fault = {
      call,
      area,
      nth,
      lasts: pick(['once', ...durations] as const),
      error: pick(errors),
    }
    return this.run(scenario, fault, pick(['SIGTERM', 'SIGKILL'] as const))
  }

  async run(
    scenario: ScenarioName,
    fault: Fault | null,
    signal: NodeJS.Signals = 'SIGTERM',
  ): Promise<Verdict> {
    const trial = this.#newTrial(fault)
    const wrong = await scenarios[scenario](trial, this.#template, signal).then(
      () => null,
      (error: Error) => `${error.message} (kept in ${trial.folder})`,
    )
    await trial.close()
    const verdict = {
      fault,
      wrong,
      failedCall: trial.disk.firstFailure(),
      counts: trial.disk.counts(),
    }
    if (wrong === null) rmSync(trial.folder, { recursive: true })
    else this.#isAllRight = false
    return verdict
  }

  close(): void {
    if (this.#isAllRight) rmSync(this.#root, { recursive: true })
  }

  readonly #template: Templates = name =>
    once(this.#templates, name, async () => {
      const trial = this.#newTrial(null)
      await templates[name](trial).finally(() => trial.close())
      return { directory: trial.data, clients: trial.clients }
    })

  #newTrial(fault: Fault | null): Trial {
    const folder = join(this.#root, String(++this.#trialCount))
    mkdirSync(folder)
    return new Trial(folder, this.#tools, fault)
  }
}

export function describeFault({ fault, failedCall }: Verdict): string {
  if (fault === null) return 'no fault'
  const { call, nth, area, error, lasts } = fault
  return `${call} ${nth} of ${area} fails with ${error} ${lasts} (${failedCall ?? 'not reached'})`
}

function once<Key, Value>(made: Map<Key, Value>, key: Key, make: () => Value): Value {
  const value = made.get(key) ?? make()
  made.set(key, value)
  return value
}
