// Logging and metrics.
export { standardError, standardOutput } from './line-output.js'
export type { LogLevel } from './logger.js'
export { createLogger } from './logger.js'
export { addLoopLag } from './loop-lag.js'
export type { LabelledValue } from './registry.js'
export {
  addCounter,
  addGauge,
  addHistogram,
  addLabelledCounter,
  addLabelledGauge,
  addTally,
  createRegistry,
  secondsBuckets,
} from './registry.js'
