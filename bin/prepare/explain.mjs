// Turns a failed tool's output into one sentence of advice.

const MISSING_COMPILER_ADVICE = `a C++ compiler, make and python3 are needed to compile SQLite.
  Debian, Ubuntu: sudo apt-get install g++ make python3
  Fedora, RHEL:   sudo dnf install gcc-c++ make python3
  Alpine:         sudo apk add g++ make python3
  macOS:          xcode-select --install`

/** The first match wins. Order matters: a full disk also breaks compilers, and a missing compiler prints a lot. */
const causes = [
  [/ENOSPC|No space left on device/i, 'the disk is full. Make room (500 MB) and start again.'],
  [
    /EACCES|EPERM|EROFS|Permission denied|Read-only file system/i,
    'this user may not write there. Give the directory to this user, or clone into one of your own.',
  ],
  [
    /Killed signal terminated program|\bcc1(plus)?\b.*\bKilled/i,
    'the compiler ran out of memory: it needs 1 GB.',
  ],
  [
    /(make|cc|gcc|g\+\+|c\+\+|clang): (command )?not found|not found: make|find any Python|no acceptable C compiler|xcode-select/i,
    MISSING_COMPILER_ADVICE,
  ],
  [
    /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT|ECONNRESET|network (socket|timeout)/,
    'the server of the packages, or that of the headers of Node, could not be reached. Behind a proxy, set HTTPS_PROXY.',
  ],
]

const LAST_LINES = 10

/**
 * @param what the name of the failed step
 * @param outcome its exit code or signal
 * @param printed its output
 */
export function explain(what, outcome, printed, logFile) {
  const [, cause] = causes.find(([pattern]) => pattern.test(printed)) ?? []
  const lastLines = printed.trimEnd().split('\n').slice(-LAST_LINES).join('\n')
  return `${what} failed: ${cause ?? `${outcome}\n${lastLines}`}\nAll that was printed: ${logFile}`
}
