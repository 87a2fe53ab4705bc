// The client secret of OpenID Connect, or the bind password of LDAP. It can be replaced while the node runs.
import { statSync } from 'node:fs'
import { readText } from './secret-file.js'
import { ConfigError } from './values.js'

type SecretSource = {
  /** The option that names the file. The secret is no option itself, since `--check` prints options. */
  readonly option: string
  readonly path: string | null
  /** The name of the variable, which wins over the file. */
  readonly variable: string
  readonly environment: { readonly [name: string]: string | undefined }
}

export class ProviderSecret {
  readonly option: string
  /** null if the secret cannot be read again. */
  readonly #path: string | null = null
  #value: string

  /** @throws ConfigError */
  constructor({ option, path, variable, environment }: SecretSource) {
    this.option = option
    this.#value = environment[variable] ?? ''
    if (this.#value !== '') return
    if (path === null) throw new ConfigError(`${option} or ${variable} is needed`)
    this.#value = readSecretFile(path, option)
    // A pipe gives its content only once, and a second read could block the node.
    if (statSync(path).isFile()) this.#path = path
  }

  get value(): string {
    return this.#value
  }

  /** @returns whether the secret has changed @throws ConfigError, and then keeps the secret that it has */
  reread(): boolean {
    const before = this.#value
    if (this.#path !== null) this.#value = readSecretFile(this.#path, this.option)
    return this.#value !== before
  }
}

function readSecretFile(path: string, option: string): string {
  const secret = readText(path, option).replace(/\r?\n$/, '')
  if (secret === '') throw new ConfigError(`${option} ${path} is empty`)
  return secret
}
