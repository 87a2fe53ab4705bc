// Finds the VRF that a file means: by its name however it is typed, by its route distinguisher, or as `name (rd)`.
import { canonicalRouteValue } from '../../../lib/index.js'
import type { PlanningState } from '../types.js'

const RD = /^[\d.]+:\d+$/
const WITH_RD = /^(.*\S) ?\(([\d.]+:\d+)\)$/

const folded = (name: string): string =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Cf}]/gu, '')

export class VrfNames {
  /** The VRFs that exist or are planned, with their route distinguishers. */
  readonly rds = new Map<string, string | null>()
  readonly #byFolded = new Map<string, string[]>()
  /** By the RD's canonical spelling. */
  readonly #byRd = new Map<string, string>()

  constructor(state: PlanningState) {
    for (const name of state.vrfNames()) this.add(name, state.rdOfVrf(name))
  }

  add(name: string, rd: string | null): void {
    if (!this.rds.has(name))
      this.#byFolded.set(folded(name), [...this.alike(name).slice(0, 1), name])
    this.rds.set(name, rd)
    if (rd !== null) this.#byRd.set(canonicalRouteValue(rd), name)
  }

  withRd(rd: string): string | null {
    return this.#byRd.get(canonicalRouteValue(rd)) ?? null
  }

  /** Up to two VRFs whose names differ from this one at most in case, blanks or Unicode form. */
  alike(name: string): readonly string[] {
    return this.#byFolded.get(folded(name)) ?? []
  }

  /** The VRFs that the text may mean. If there is none, it names a new one. */
  resolve(text: string): readonly string[] {
    if (this.rds.has(text)) return [text]
    if (this.alike(text).length > 0) return this.alike(text)
    const [, name = text, rd = RD.test(text) ? text : null] = WITH_RD.exec(text) ?? []
    const holder = rd === null ? null : this.withRd(rd)
    if (holder !== null) return [holder]
    const withoutRd = this.alike(name).filter(one => this.rds.get(one) === null)
    if (withoutRd.length === 1 && rd !== null)
      this.#byRd.set(canonicalRouteValue(rd), withoutRd.join())
    if (withoutRd.length > 0) return withoutRd
    const newName = this.alike(name).length === 0 ? name : text
    this.add(newName, rd)
    return [newName]
  }
}
