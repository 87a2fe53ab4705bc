// The CLI's exports for the entry point and the local commands.

export type { CommandEntry } from './command-entries.js'
export { askToGoOn, counted } from './confirm.js'
export type { ProcessIo } from './context.js'
export { CommandError, exitCodes } from './errors.js'
export { announceLargeWork, onLargeWork } from './large-work.js'
export { localTime } from './output/times.js'
export { positiveNumber } from './parse.js'
export { createProgram, runProgram } from './program.js'
export { confirmOrTimeOut } from './timed-question.js'
