// A notice and its Undo button vanish after 8 s, which a test on a busy machine can miss. Pausing the whole clock with
// `page.clock` would also stop the timers that refresh the page, so only the notice's timer is held.
import type { BrowserContext } from 'playwright-core'

/** The delay in src/web/ui/Notice.tsx, by which its timer is recognised. */
const NOTICE_DISPLAY_MS = 8_000

/** Keeps each notice that offers Undo open for `holdMs`, unless it is closed or replaced. */
export async function holdUndoNotices(context: BrowserContext, holdMs: number): Promise<void> {
  // The setter keeps the hold in place when `page.clock` installs its own setTimeout.
  await context.addInitScript(`{
    const withHold = schedule => (callback, delayMs, ...args) => {
      // The timer that reconnects the event stream can have the same delay, but its callback has a name.
      const isNoticeTimer = delayMs === ${NOTICE_DISPLAY_MS} && callback.name === ''
      const isHeld = isNoticeTimer && document.querySelector('.notice .undo') !== null
      return schedule(callback, isHeld ? ${holdMs} : delayMs, ...args)
    }
    let current = withHold(setTimeout)
    Object.defineProperty(window, 'setTimeout', {
      get: () => current,
      set: replacement => { current = withHold(replacement) },
    })
  }`)
}
