// The metrics of the memory budget. They are read from the budget when Prometheus asks.
import { Counter, Gauge, type Registry } from '@prometheus-io/client'
import type { MemoryBudget } from '../../service/index.js'

export function registerMemoryMetrics(registry: Registry, budget: MemoryBudget): void {
  const registers = [registry]
  new Gauge({
    name: 'http_memory_budget_bytes',
    help: 'The memory that request bodies, responses, watchers and previews may use together.',
    registers,
  }).set(budget.bytesMax)
  new Gauge({
    name: 'http_memory_used_bytes',
    help: 'The part of the memory budget that is in use.',
    registers,
    collect() {
      this.set(budget.usedBytes)
    },
  })
  new Counter({
    name: 'http_memory_refusals_total',
    help: 'Requests refused with 503 because the memory budget had no room in time.',
    registers,
    collect() {
      this.reset()
      this.inc(budget.refusalCount)
    },
  })
}
