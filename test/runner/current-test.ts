import type { Test } from 'tap'

/**
 * When several test files share a process, run-files.ts imports each inside a tap subtest. This is the subtest of the
 * file now being imported.
 */
export const current: { test: Test | undefined } = { test: undefined }
