// Finds the Chromium that is installed on this machine.
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { LaunchOptions } from 'playwright-core'

/** The headless shell comes first: the full browser also draws its own toolbar for each window, which is slow. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome']
const directories = (process.env.PATH ?? '').split(delimiter)
const browserPath = names
  .flatMap(name => directories.map(directory => join(directory, name)))
  .find(path => existsSync(path))

/** The reason to skip browser tests, or false if a browser is installed. */
export const noBrowser =
  browserPath === undefined &&
  'no Chromium is installed (Debian: apt install chromium-headless-shell)'

export function chromiumOptions(): LaunchOptions {
  // Chromium refuses to start as root unless its sandbox is off.
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : []
  return { executablePath: browserPath as string, args }
}
