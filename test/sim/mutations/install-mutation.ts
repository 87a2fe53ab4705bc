// Plants a bug in the modules that this process loads from now on.
import modules, { type LoadFnOutput } from 'node:module'
import { mutated } from './mutate.js'
import { type ModuleEdits, mutations } from './mutations.js'

type Load = (url: string, context: object) => LoadFnOutput
type Hooks = { load(url: string, context: object, next: Load): LoadFnOutput }

/** Node has it from 22.15 on. */
const { registerHooks } = modules as { registerHooks?: (hooks: Hooks) => void }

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
  // Node 20 has only hooks that run in another thread, and asking those doubles the time to load the simulator.
  if (registerHooks === undefined) {
    modules.register('./mutate.js', import.meta.url, { data: mutation })
    return
  }
  registerHooks({
    load: (url, context, next) => mutated(next(url, context), url, mutation),
  })
}
