// Finds the built modules on which a test file depends.
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

type Module = { readonly hash: string; readonly imports: readonly string[] }

/** Any quoted relative path to a module, so that the script of a worker or child process is found too. */
const RELATIVE_MODULE = /["'](\.\.?\/[^"'\n]+\.js)["']/g

export class Imports {
  readonly #modules = new Map<string, Module>()

  /** @returns the file and all that it imports, directly or not, except packages */
  of(file: string): string[] {
    const found = new Set([file])
    // A set's iterator also visits what is added during the loop.
    for (const path of found) for (const imported of this.#read(path).imports) found.add(imported)
    return [...found]
  }

  /** Changes whenever the file or one of its imports changes. */
  hashOf(file: string): string {
    const hashes = this.of(file).map(path => this.#read(path).hash)
    return createHash('sha256').update(hashes.join()).digest('hex')
  }

  #read(path: string): Module {
    return this.#modules.getOrInsertComputed(path, () => {
      const code = existsSync(path) ? readFileSync(path, 'utf8') : ''
      return {
        hash: createHash('sha256').update(code).digest('base64'),
        imports: [...code.matchAll(RELATIVE_MODULE)].map(([, to = '']) => join(dirname(path), to)),
      }
    })
  }
}
