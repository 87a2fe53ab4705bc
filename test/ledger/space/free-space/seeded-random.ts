// A seeded pseudo-random number generator (Park-Miller), so that tests are repeatable.

/** @param seed 1 to 2^31 - 2. @returns a function that gives a number below its argument. */
export function seededRandom(seed: number): (below: number) => number {
  let state = seed
  return below => {
    state = (state * 48271) % 2147483647
    return state % below
  }
}
