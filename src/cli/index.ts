// The CLI's exports for the entry point and the local commands.
export type { ProcessIo } from './context.js'
export { CommandError, exitCodes } from './errors.js'
export { type CommandEntry, createProgram, runProgram } from './program.js'
