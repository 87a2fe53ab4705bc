// The version check that every entry point makes first. An older Node must be able to run this file.

/** The same version as `engines` in package.json, which npm only warns about. */
export const NODE_MAJOR_MIN = 26
/** The exit code of a wrong configuration, after which systemd does not start the service again. */
const EXIT_USAGE = 2

/** Exits on an older Node, where the program would fail later in an obscure way, or crash in a native addon. */
export function exitIfNodeIsTooOld() {
  const version = process.versions.node
  if (Number.parseInt(version, 10) >= NODE_MAJOR_MIN) return
  process.stderr.write(
    `ipam: Node ${version} is too old: install Node ${NODE_MAJOR_MIN} or newer (https://nodejs.org), and put it first on the PATH. The Node in use is ${process.execPath}.\n`,
  )
  process.exit(EXIT_USAGE)
}
