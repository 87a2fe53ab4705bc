// Repeatedly kills a random node, restarts it, and waits until all nodes are ready.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Daemon } from '../support/processes.js'

/** The clients work so long between kills. */
const PAUSE_MS = 5000

export async function killAndRestart(
  daemons: readonly Daemon[],
  { kills, random }: { readonly kills: number; readonly random: () => number },
): Promise<void> {
  for (let kill = 0; kill < kills; kill++) {
    await sleep(PAUSE_MS)
    const victim = daemons[Math.floor(random() * daemons.length)] as Daemon
    await victim.end('SIGKILL')
    victim.start()
    await Promise.all(daemons.map(daemon => daemon.ready()))
  }
}
