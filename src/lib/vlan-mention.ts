// Finds a VLAN in a name or description, for the search index and for searches beside it.

/** Matches "vlan 10", "vlan10" and "vlan-10" in lower-case text, but not "vlan 100". */
export function vlanMention(vlanId: number): RegExp {
  return new RegExp(`vlan[ _-]?0*${vlanId}(?!\\d)`)
}
