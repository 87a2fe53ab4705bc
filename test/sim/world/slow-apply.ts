// Makes a simulated node apply its entries late, as under a CPU limit, while it still stores them at once.
import type { Clock, StateMachine } from '../../../src/raft/index.js'

/**
 * Delays every batch of entries by `delayMs`.
 * @returns a function that ends the fault for later batches
 */
export function delayApplying(
  node: { readonly process: Clock },
  stateMachine: StateMachine,
  delayMs: number,
): () => void {
  const { apply } = stateMachine
  stateMachine.apply = async entries => {
    await new Promise<void>(resolve => node.process.after(delayMs, resolve))
    await apply.call(stateMachine, entries)
  }
  return () => {
    stateMachine.apply = apply
  }
}
