// The packages that the built program loads from node_modules. All others are in its bundle.

export const SQLITE_DRIVER = 'better-sqlite3'

/** Packages with native code, or with data files that they look for beside their code. */
export const unbundledPackages = [
  ...['classic-level', 'msgpackr-extract', '@node-rs/argon2', '@node-rs/crc32'],
  ...['pdfkit', 'fontkit', 'iconv-lite'],
]

/** The names of the packages that the program needs at run time, without their own dependencies. */
export const runtimePackages = [
  SQLITE_DRIVER,
  ...unbundledPackages,
  ...['yaml', 'node-xlsx', 'jschardet', 'swagger-ui-dist'],
  '@fontsource-variable/noto-sans-sc',
  '@fontsource-variable/source-sans-3',
]
