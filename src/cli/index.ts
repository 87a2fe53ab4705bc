// The CLI's exports for the entry point and the local commands.

export { askToGoOn, counted } from './confirm.js'
export type { ProcessIo } from './context.js'
export { CommandError, exitCodes } from './errors.js'
export { positiveNumber } from './parse.js'
export { type CommandEntry, createProgram, runProgram } from './program.js'
export { localTime } from './times.js'
