// The HTTP API and the console's static files.
export { isLoopback } from './access/loopback.js'
export type {
  HttpOptions,
  IpamLimits,
  LimitOptions,
  ListenAddress,
  LoginLimits,
} from './options.js'
export { defaultHttpOptions } from './options.js'
export type {
  ClusterFacts,
  HttpClock,
  HttpDependencies,
  HttpLog,
  IdentityTools,
  ListenDependencies,
  MemberAddress,
  RaftStatusView,
  RaftView,
  ReadinessCheck,
} from './ports.js'
export type { HttpServer } from './server.js'
export { createHttpServer } from './server.js'
