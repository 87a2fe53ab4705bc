// When several test files share a process, tap-hook.ts redirects their imports of 'tap' to this module. It is loaded
// once per test file, and exports that file's own `t`.
import assert from 'node:assert/strict'
import { current } from './current-test.js'

assert(current.test, 'this module may be loaded only while run-files.ts imports a test file')
export const t = current.test
// biome-ignore lint/style/noDefaultExport: test files use `import t from 'tap'`
export default t
