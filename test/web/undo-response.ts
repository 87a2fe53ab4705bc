// Waits for the response to an undo that the console sends.
import type { Page, Response } from 'playwright-core'

/** Skips the undo's preview, which has the same path under `/dry-run` and changes nothing. */
export function undoResponse(page: Page): Promise<Response> {
  return page.waitForResponse(/(?<!\/dry-run)\/api\/v1\/.*\/undo$/)
}

/** Answers the question that an undo asks before it removes several objects, and waits until it is done. */
export async function confirmUndo(page: Page): Promise<void> {
  const question = page.getByRole('dialog', { name: 'Undo this action?' })
  await question.getByRole('button', { name: 'Undo' }).click()
  await page.getByText('Undone.').waitFor()
}
