/**
 * A no-op replacement for async-hook-domain, which tap uses to find the test that an uncaught error belongs to. That
 * package tracks every promise, which costs more processor time than the tests do. run-files.ts does not need it, as
 * it runs one test at a time.
 */
export class Domain {
  destroy(): void {}
}
