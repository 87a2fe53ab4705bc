// Types for importing the in-memory limiter directly. The package's main entry would also load its database limiters,
// which takes 10 MB.
declare module 'rate-limiter-flexible/lib/RateLimiterMemory.js' {
  import { RateLimiterMemory } from 'rate-limiter-flexible'
  export = RateLimiterMemory
}
