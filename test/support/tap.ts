// The `t` of a test file. Files share a process, so the runner gives each a subtest of its own, and time limits and
// teardowns end with the file. A file that runs alone has tap's root.
import root, { type Test } from 'tap'

export let t: Test = root

export function setTest(test: Test): void {
  t = test
}
