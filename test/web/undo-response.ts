// Waits for the response to an undo that the console sends.
import type { Page, Response } from 'playwright-core'

/** Skips the undo's preview, which has the same path under `/dry-run` and changes nothing. */
export function undoResponse(page: Page): Promise<Response> {
  return page.waitForResponse(/(?<!\/dry-run)\/api\/v1\/.*\/undo$/)
}
