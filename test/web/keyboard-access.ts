// Finds controls that cannot be reached with the Tab key, or that have no visible focus indicator.
import type { Page } from 'playwright-core'

/**
 * A browser expression for all visible, enabled tab stops. A grid or a tree is a single stop, as the arrow keys move
 * the focus inside it.
 */
const TAB_STOPS = `[...document.querySelectorAll('a[href], button, input, select, [tabindex="0"]')].filter(
  element => !element.disabled && element.tabIndex >= 0 && element.checkVisibility({ visibilityProperty: true }))`

/**
 * A browser function: whether the element has an outline or a changed border colour. It first reads the style to start
 * any CSS transition, then finishes the transition, so that it compares the final colour.
 */
const SHOWS_FOCUS = `element => {
  getComputedStyle(element).borderColor
  for (const change of element.getAnimations()) change.finish()
  const { outlineStyle, borderColor } = getComputedStyle(element)
  return outlineStyle !== 'none' || (element.matches('input, select') && borderColor !== element.unfocusedBorder)
}`

/** Tabbing through a list can load more rows, so one pass may not be enough. */
const ROUNDS = 3

/** @returns one line for each control that was not reached or showed no focus */
export async function keyboardAccessProblems(page: Page): Promise<string[]> {
  await page.evaluate(`(() => {
    for (const stop of ${TAB_STOPS}) if (stop !== document.activeElement) stop.unfocusedBorder = getComputedStyle(stop).borderColor
    window.reached = new Set([document.activeElement])
    window.withoutIndicator = new Set()
    const showsFocus = ${SHOWS_FOCUS}
    document.addEventListener('focusin', ({ target }) => {
      window.reached.add(target)
      if (target.unfocusedBorder && !showsFocus(target)) window.withoutIndicator.add(target)
    })
  })()`)
  for (let round = 0; round < ROUNDS; round++) {
    const missing = (await page.evaluate(
      `${TAB_STOPS}.filter(stop => !window.reached.has(stop)).length`,
    )) as number
    if (missing === 0) break
    // One full cycle, plus two presses for when focus leaves the page and comes back.
    const count = (await page.evaluate(`${TAB_STOPS}.length`)) as number
    for (let n = 0; n < count + 2; n++) await page.keyboard.press('Tab')
  }
  return page.evaluate(`(() => {
    const describe = element => element.outerHTML.slice(0, 160)
    return [
      ...${TAB_STOPS}.filter(stop => !window.reached.has(stop)).map(stop => 'not reached: ' + describe(stop)),
      ...[...window.withoutIndicator].map(stop => 'no focus seen: ' + describe(stop)),
    ]
  })()`)
}
