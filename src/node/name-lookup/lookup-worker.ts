// The child process of a LookupProcess. It passes each question to the system's resolver.
import { askSystem, type LookupAnswer, type LookupQuestion } from './system-lookup.js'

export type LookupRequest = { readonly id: number; readonly question: LookupQuestion }
export type LookupReply = { readonly id: number; readonly answer: LookupAnswer }

/** `process.exit` would wait for every lookup that is still running. */
function end(): void {
  process.kill(process.pid, 'SIGKILL')
}

process.on('disconnect', end)
// The node may have ended while this file was being loaded.
if (!process.connected) end()
// systemd and terminals signal the whole group, but the node may still need names while it stops.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {})

process.on('message', async ({ id, question }: LookupRequest) => {
  const reply: LookupReply = { id, answer: await askSystem(question) }
  // Sending fails only if the node has ended, which 'disconnect' handles.
  process.send?.(reply, () => {})
})
