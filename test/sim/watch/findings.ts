// Collects the invariant violations of a simulation. The first one ends the run.

export class Findings {
  readonly list: string[] = []

  constructor(readonly onFinding: (finding: string) => void) {}

  get any(): boolean {
    return this.list.length > 0
  }

  readonly report = (finding: string): void => {
    this.list.push(finding)
    this.onFinding(finding)
  }

  /** Runs a check and records what it throws, so that the exception does not disturb the observed node. */
  guard(check: () => void): void {
    try {
      check()
    } catch (error) {
      this.report(error instanceof Error ? error.message : String(error))
    }
  }
}
