// The HTTP API and the console's static files.
export { isLoopback } from './access/loopback.js'
export { alertEvent } from './history/alert-events.js'
export { watchEvent } from './history/events.js'
export type {
  HttpOptions,
  HttpTls,
  IpamLimits,
  LimitOptions,
  ListenAddress,
} from './options.js'
export { defaultHttpOptions } from './options.js'
export type { HttpDependencies, ListenDependencies, ReadinessCheck } from './ports.js'
export type { HttpServer } from './server.js'
export { createHttpServer } from './server.js'
