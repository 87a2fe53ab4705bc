// Finds the Chromium that is installed on this machine.
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { LaunchOptions } from 'playwright-core'

const names = ['chromium', 'chromium-browser', 'google-chrome']
const browserPath = (process.env.PATH ?? '')
  .split(delimiter)
  .flatMap(directory => names.map(name => join(directory, name)))
  .find(path => existsSync(path))

/** The reason to skip browser tests, or false if a browser is installed. */
export const noBrowser =
  browserPath === undefined && 'no Chromium is installed (Debian: apt install chromium)'

export function chromiumOptions(): LaunchOptions {
  // Chromium refuses to start as root unless its sandbox is off.
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : []
  return { executablePath: browserPath as string, args }
}
