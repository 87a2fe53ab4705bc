// What one click changes. The node joins the requests that carry an action's id into one row of the history.
import { randomId } from './random-id'
import type { Warning } from './warnings'

/** Pass it to `call` with each request of the click, and then to `announce`. */
export class Action {
  readonly id: string = randomId()
  /** One revision for each request that has changed something, oldest first. */
  readonly revisions: number[] = []
  /** The warnings of its requests, which no longer hold once it is undone. */
  readonly warnings: Warning[] = []

  noteResponse({ headers }: Response, warnings: readonly Warning[]): void {
    const revision = headers.get('IPAM-Action-Revision')
    if (revision !== null) this.revisions.push(Number(revision))
    this.warnings.push(...warnings)
  }
}
