// Exempts file uploads from node:http's server-wide request timeout, as they may take longer.
import type { Socket } from 'node:net'
import type { Call } from '../call.js'

const UPLOAD_MS_MAX = 15 * 60_000

const uploadingSockets = new WeakSet<Socket>()

export function isSendingFile(socket: Socket): boolean {
  return uploadingSockets.has(socket)
}

/** Runs `read`, which reads the request body, under the longer time limit for uploads. */
export async function withUploadTimeout<T>(
  { app, request }: Call,
  read: () => Promise<T>,
): Promise<T> {
  const { socket } = request
  uploadingSockets.add(socket)
  const cancel = app.clock.after(UPLOAD_MS_MAX, () => socket.destroy())
  try {
    return await read()
  } finally {
    cancel()
    uploadingSockets.delete(socket)
  }
}
