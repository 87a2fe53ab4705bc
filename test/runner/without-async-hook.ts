// tap follows every promise with an async hook, to learn which test an uncaught error belongs to. It asks that only if
// nobody else listens for such errors, and the runner does. The hook would just slow down the code under test.
import asyncHooks, { type AsyncHook } from 'node:async_hooks'
import { syncBuiltinESMExports } from 'node:module'

/** tap has no option for it. It makes its one hook while it loads, so that hook gets no callbacks. */
export async function withoutAsyncHook<Loaded>(loadTap: () => Promise<Loaded>): Promise<Loaded> {
  const { createHook } = asyncHooks
  replaceCreateHook(() => createHook({}))
  try {
    return await loadTap()
  } finally {
    replaceCreateHook(createHook)
  }
}

function replaceCreateHook(createHook: (callbacks: object) => AsyncHook): void {
  Object.assign(asyncHooks, { createHook })
  syncBuiltinESMExports()
}
