// Tells a listen address from one that others can dial.

/** Whether the host is 0.0.0.0, [::], * or empty, which other nodes cannot connect to. */
export function isWildcardAddress(address: string): boolean {
  return /^(0\.0\.0\.0|\[::\]|\*)?:/.test(address)
}
