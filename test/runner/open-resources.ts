// Finds the test file that left a timer or socket open. Files share a process, so the leak shows only after the last one.

export const LEFT_OPEN = 'left open by a test:'

export class OpenResources {
  /** By type of resource: the file since whose end there has always been one. */
  readonly #openSince = new Map([...openTypes()].map(type => [type, 'the start']))

  noteEndOf(file: string): void {
    const types = openTypes()
    for (const type of this.#openSince.keys()) if (!types.has(type)) this.#openSince.delete(type)
    for (const type of types) if (!this.#openSince.has(type)) this.#openSince.set(type, file)
  }

  /** One line for each type, such as `Timeout since a.test.js`. */
  describe(): string[] {
    return [...openTypes()].map(type => `${type} since ${this.#openSince.get(type) ?? 'the end'}`)
  }
}

function openTypes(): Set<string> {
  return new Set(process.getActiveResourcesInfo())
}
