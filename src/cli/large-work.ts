// Tells the program when a command begins to handle much data, so that it can size its heap for that. Tests that run a
// command in their own process do not listen.

let listener: (() => void) | null = null

/** The listener is called at most once. */
export function onLargeWork(onStart: () => void): void {
  listener = onStart
}

/** Load the code for the work first, because V8 refuses its cached code once the heap's flags have changed. */
export function announceLargeWork(): void {
  listener?.()
  listener = null
}
