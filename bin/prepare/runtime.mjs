// The packages that the built program loads from node_modules. All others are in its bundle.

/**
 * Version 12 has its own manifest and lock file in bin/prepare/sqlite-12, because npm would compile it on every Node
 * if package.json listed it. It is installed in a hidden folder of node_modules, which `npm install` leaves alone.
 */
export const SQLITE_12 = { folder: '.sqlite-12', name: '.sqlite-12/node_modules/better-sqlite3' }
/** An optional dependency, so that npm leaves it out on Node 20. */
export const SQLITE_13 = { name: 'better-sqlite3' }

/** The driver that src/store/open.ts loads on this Node. */
export const sqliteDriver = Number(process.versions.napi) >= 10 ? SQLITE_13 : SQLITE_12

/** Packages with native code, or with data files that they look for beside their code. */
export const unbundledPackages = [
  ...['classic-level', 'msgpackr-extract', '@node-rs/argon2', '@node-rs/crc32'],
  ...['pdfkit', 'fontkit', 'iconv-lite'],
]

/** The names of the packages that the program needs at run time on this Node, without their own dependencies. */
export const runtimePackages = [
  sqliteDriver.name,
  ...unbundledPackages,
  ...['yaml', 'node-xlsx', 'jschardet', 'swagger-ui-dist'],
  '@fontsource-variable/noto-sans-sc',
  '@fontsource-variable/source-sans-3',
]
