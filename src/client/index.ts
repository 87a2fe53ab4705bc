// The HTTP client and the API's types. The package's `ipam/client` is client.ts alone.
export {
  type Answer,
  type Api,
  type ApiRequest,
  Client,
  RefusedError,
  type Stream,
  UnreachableError,
} from './client.js'
export { describeConnectionError, send } from './request.js'
