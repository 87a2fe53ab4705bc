// The HTTP client and the API's types. The package's `ipam/client` is client.ts alone.
export {
  type Answer,
  type Api,
  type ApiRequest,
  Client,
  type ClientOptions,
  nextPageQuery,
  RefusedError,
  type Stream,
  UnreachableError,
} from './client.js'
export { describeTimeout, IdleTimeout } from './idle-timeout.js'
export { parseLossless } from './parse-lossless.js'
export { describeConnectionError, send } from './request.js'
