// Finds a system font for scripts, such as Korean, that the standard PDF fonts and the bundled fonts lack.
import { existsSync } from 'node:fs'

/** Debian and Fedora font paths. Smaller fonts come first, because each report reads the whole font. */
const fontPaths: readonly string[] = [
  '/usr/share/fonts/truetype/wqy/wqy-microhei.ttc',
  '/usr/share/fonts/wqy-microhei/wqy-microhei.ttc',
  '/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc',
  '/usr/share/fonts/google-noto-cjk/NotoSansCJK-Regular.ttc',
  '/usr/share/fonts/google-noto-sans-cjk-fonts/NotoSansCJK-Regular.ttc',
  '/usr/share/fonts/noto-cjk/NotoSansCJK-Regular.ttc',
  '/usr/share/fonts/truetype/droid/DroidSansFallbackFull.ttf',
  '/usr/share/fonts/truetype/droid/DroidSansFallback.ttf',
]

/** Package names for user-facing messages. */
export const FONT_PACKAGES = 'fonts-wqy-microhei, fonts-noto-cjk or fonts-droid-fallback'

export function findFont(): string | null {
  return fontPaths.find(path => existsSync(path)) ?? null
}
