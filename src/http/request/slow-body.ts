// Exempts file uploads from node:http's server-wide request timeout, as they may take longer.
import type { Socket } from 'node:net'
import type { Call } from '../call.js'

const FILE_MS_MAX = 15 * 60_000

const sendingFiles = new WeakSet<Socket>()

export function isSendingFile(socket: Socket): boolean {
  return sendingFiles.has(socket)
}

export async function withTimeForFile<T>(
  { app, request }: Call,
  read: () => Promise<T>,
): Promise<T> {
  const { socket } = request
  sendingFiles.add(socket)
  const cancel = app.clock.after(FILE_MS_MAX, () => socket.destroy())
  try {
    return await read()
  } finally {
    cancel()
    sendingFiles.delete(socket)
  }
}
