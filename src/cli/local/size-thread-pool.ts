// Gives a node's libuv thread pool room for all of its users, which src/lib/concurrency/thread-pool.ts lists.

/** Each thread keeps some of the memory that its work has freed, so the pool is no larger than their sum. */
const THREADS_MIN = 20

/** Call this before anything uses the pool, because libuv reads the size only once. A larger setting is kept. */
export function sizeThreadPool(environment: NodeJS.ProcessEnv): void {
  // This reads the number as libuv does, which ignores everything after the digits.
  const asked = Number.parseInt(environment.UV_THREADPOOL_SIZE ?? '', 10) || 0
  environment.UV_THREADPOOL_SIZE = String(Math.max(asked, THREADS_MIN))
}
