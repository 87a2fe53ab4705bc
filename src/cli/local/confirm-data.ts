// What `ipam restore` and `ipam cluster recover` say about the writes that the new cluster may lack.

export const CONFIRM_DATA_OPTION = [
  '--confirm-data',
  'confirm in advance that no allocation is missing, so that automatic allocation starts at once',
] as const

/** @param since such as `after the backup` */
export function allocationNote(isConfirmed: boolean, since: string): string {
  const risk = `Addresses and numbers that were allocated ${since} appear to be free`
  return isConfirmed
    ? `${risk}, and can be handed out again, because you passed --confirm-data.`
    : `${risk}, so automatic allocation waits. Record them, and then run: ipam cluster confirm-data`
}

export function accessNote(since: string): string {
  return `Tokens, passwords and users that were revoked ${since} work again. Revoke them once more.`
}
