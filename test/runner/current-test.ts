import type { Test } from 'tap'

/** The subtest of the file that is being imported, in a process that several test files share. */
export const current: { test: Test | undefined } = { test: undefined }
