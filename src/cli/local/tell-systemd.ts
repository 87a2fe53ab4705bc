// Tells systemd that the node is ready, so that `systemctl start` and `restart` wait until then (Type=notify).
import { execFile } from 'node:child_process'
import type { ProcessIo } from '../index.js'

/** Uses systemd-notify, as Node has no Unix datagram sockets. */
export function tellSystemd(
  environment: ProcessIo['environment'],
  stderr: (text: string) => void,
): void {
  if (!environment.NOTIFY_SOCKET) return
  execFile('systemd-notify', ['--ready'], { env: environment }, error => {
    if (error !== null) stderr(`could not tell systemd that this node is ready: ${error.message}\n`)
  })
}
