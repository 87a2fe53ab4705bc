/** The node's sentences add an option's command line form in parentheses. The console has a field or button for it. */
const FLAG =
  /\s?[(（](?:--(?:clear-empty|column HEADER=none|force|free|old-server|origin|outside|restore|vrf|zones)|ipam dhcp set NETWORK --take-over)[)）]/g

export const withoutFlags = (sentence: string): string => sentence.replace(FLAG, '')
