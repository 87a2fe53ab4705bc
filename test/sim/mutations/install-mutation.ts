// Plants a bug in the modules that this process loads from now on.
import { registerHooks } from 'node:module'
import { mutated } from './mutate.js'
import { type ModuleEdits, mutations } from './mutations.js'

/** @throws if no mutation has that name */
export function installMutation(name: string | null): void {
  if (name === null) return
  const mutation = mutations.find(each => each.name === name)
  if (mutation === undefined) {
    const names = mutations.map(each => each.name).join(', ')
    throw new Error(`There is no mutation ${name}: there are ${names}.`)
  }
  plantMutation(mutation)
}

export function plantMutation(mutation: ModuleEdits): void {
  registerHooks({
    load: (url, context, next) => mutated(next(url, context), url, mutation),
  })
}
