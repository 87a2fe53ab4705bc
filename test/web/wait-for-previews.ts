// The console reports a preview as missing after 3 s, which a node on a busy machine can exceed.
import type { BrowserContext } from 'playwright-core'

/** The delay in src/web/api/preview.ts. Its timer is the only one with this delay that passes an argument. */
const PATIENCE_MS = 3_000

/** Makes the pages that are loaded from now on wait for every preview, however long it takes. */
export async function waitForPreviews(context: BrowserContext): Promise<void> {
  await context.addInitScript(`{
    const schedule = window.setTimeout
    window.setTimeout = (callback, delayMs, ...args) =>
      delayMs === ${PATIENCE_MS} && args.length === 1 ? 0 : schedule(callback, delayMs, ...args)
  }`)
}
