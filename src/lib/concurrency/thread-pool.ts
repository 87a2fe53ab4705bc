// Divides libuv's thread pool, so that the Raft log always finds a free thread. All threads of a process share the pool,
// which runs asynchronous file operations, compression, cryptography and name lookups in the order of their arrival.
import { Turns } from './turns.js'

/** The most threads that each user occupies at once. src/cli/local/size-thread-pool.ts provides their sum. */
export const POOL_THREADS = {
  /** The log and the identity file each write in sequence. */
  raft: 2,
  /** src/auth/password-hasher.ts enforces this. */
  passwords: 1,
  /** src/node/name-lookup allows one for the main thread, and one for the Raft thread. */
  lookups: 2,
  /**
   * These tasks make one call at a time: checkpoints, the watch on the write-ahead log's size, taking a snapshot,
   * receiving one, deleting a replaced state, and renewing the members file, the certificate and the code cache.
   */
  upkeep: 8,
  files: 2,
  diskSpace: 1,
  compression: 2,
  cryptography: 2,
} as const

/**
 * Every call that uses the pool, and of which more clients can cause more at once, must take one of these turns. The
 * kinds are separate, so that a file that hangs delays neither a sign-in nor the node's status. The limits hold per
 * thread, and only the main thread serves clients.
 */
export const poolTurns = {
  files: new Turns(POOL_THREADS.files),
  diskSpace: new Turns(POOL_THREADS.diskSpace),
  compression: new Turns(POOL_THREADS.compression),
  cryptography: new Turns(POOL_THREADS.cryptography),
} as const
