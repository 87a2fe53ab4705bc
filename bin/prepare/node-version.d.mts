export const NODE_MAJOR_MIN: number
export function exitIfNodeIsTooOld(): void
