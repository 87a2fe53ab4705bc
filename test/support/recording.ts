// `npm run record` runs the tests that compare with a recording, and has them write it first.
import { LAST_RELEASE } from './releases.js'

const { RECORD } = process.env

export const isRecording: boolean = RECORD === '1'
export const RECORD_COMMAND = 'npm run record'

/** Those of the last release. What it recorded under them is never written again. */
export const RELEASED_VERSION: number = LAST_RELEASE.commandVersion
export const RELEASED_SCHEMA: number = LAST_RELEASE.schema
