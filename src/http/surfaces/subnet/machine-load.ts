// CPU and memory usage for GET /api/health.
import { cpus, freemem, totalmem } from 'node:os'

type Ticks = { readonly busy: number; readonly all: number }

export class MachineLoad {
  #previous = ticks()

  /** Rounded to one decimal. `cpu_usage` covers the time since the previous call. */
  percents(): { readonly memory_usage: number; readonly cpu_usage: number } {
    const now = ticks()
    const all = now.all - this.#previous.all
    const busy = now.busy - this.#previous.busy
    if (all > 0) this.#previous = now
    return {
      memory_usage: oneDecimal(1 - freemem() / totalmem()),
      cpu_usage: oneDecimal(all > 0 ? busy / all : 0),
    }
  }
}

/** CPU time since boot, summed over all cores. */
function ticks(): Ticks {
  let busy = 0
  let all = 0
  for (const { times } of cpus()) {
    const { user, nice, sys, irq, idle } = times
    busy += user + nice + sys + irq
    all += user + nice + sys + irq + idle
  }
  return { busy, all }
}

function oneDecimal(ratio: number): number {
  return Math.min(100, Math.max(0, Math.round(ratio * 1000) / 10))
}
