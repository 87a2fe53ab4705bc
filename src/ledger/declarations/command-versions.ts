// The command versions. A node can apply a command only if its release supports that version.

/** Incremented whenever an older release would not apply some command the same way as this one. */
export const COMMAND_VERSION = 21

/**
 * The previous release's command version. A node serves no request and runs no job until its cluster has reached it, so
 * only the ledger, which replays old Raft logs, needs to check for lower versions.
 */
export const COMMAND_VERSION_MIN = 21

/** The version that introduced requests with a principal (an authenticated caller). */
export const PRINCIPAL_VERSION = 4

/** From this version, the ledger derives the permission from the command, and a principal may be `open`. */
export const DERIVED_PERMISSION_VERSION = 9

/** The version that introduced `details` (title, tags, custom fields) on VRFs, tags, numbers and number pools. */
export const DETAILS_VERSION = 8

/** The version that introduced link-local gateways outside their network. */
export const LINK_LOCAL_VERSION = 8

/** The version that introduced ranges, addresses outside networks, `allUsable`, named VLANs and reservations' details. */
export const MODEL_VERSION = 10

/** The version that introduced teams, grants, members, narrowed tokens, service accounts and identity providers. */
export const ACCESS_VERSION = 11

/** The version that introduced holders and shared addresses. */
export const HOLDER_VERSION = 11

/** The version that introduced DNS zones and records. */
export const ZONE_VERSION = 11

/** The version that introduced DHCP scopes and leases. */
export const DHCP_VERSION = 11

/** The version that introduced sightings and discovered reservations. */
export const SIGHTING_VERSION = 11

/** The version that introduced the short forms of an import's steps, undo records and shown rows. */
export const SHORT_IMPORT_VERSION = 12

/** The version that introduced promises to DHCP clients, warnings, and names that stay unpublished. */
export const PROMISE_VERSION = 13

/** From this version, DHCP clients keep their time through an outage, and an unsure scope's ranges are closed to callers. */
export const OUTAGE_VERSION = 14

/** The version that introduced invitations to join the cluster. */
export const INVITATION_VERSION = 15

/** From this version, a backup's leases are hints, a scope's servers keep theirs, and "next free" passes over both. */
export const HINT_VERSION = 16

/** From this version, an import edits every kind of entry, and brings holds, regions and the definitions of fields. */
export const IMPORT_EDIT_VERSION = 17

/** From this version, a VLAN pool can change its domain and warns of sharing it, and a taken number is named. */
export const VLAN_DOMAIN_VERSION = 17

/** From this version, the ledger can choose the network, and warns of an allocation's network and missing fields. */
export const CHOICE_VERSION = 17

/** From this version, a served network can grow, zones and grants can follow it, and a deleted one's addresses can stay. */
export const CARRY_VERSION = 17

/** From this version, a static address may have DHCP settings and further MACs, and a promise may last a year. */
export const HOST_VERSION = 17

/** From this version, the warning that DHCP options do not fit allows for compression and for option 52. */
export const OVERLOAD_VERSION = 18

/** From this version, the `domain` of DHCP clients may be any text. */
export const DOMAIN_TEXT_VERSION = 18

/** From this version, what a take-over or another user's apply would carry out needs its author's rights. */
export const WISH_VERSION = 18

/** From this version, "next free" also passes over the routers and servers that a host's settings name. */
export const HOST_SERVERS_VERSION = 18

/** From this version, a refused transaction also takes back what it changed in the cluster's record. */
export const CLUSTER_ROLLBACK_VERSION = 17

/** From this version on, what changes somebody's DNS answer warns. */
export const DNS_WARNING_VERSION = 17

/** From this version, a batch of an import also ends once it has read many rows. */
export const BATCH_READS_VERSION = 18

/** From this version, every write of the NetBox API can be a step, and the limits below apply. */
export const WHOLE_LISTS_VERSION = 9

/** From this version, a record has any type and its own TTL and can be edited, and names can be delegated. */
export const RECORD_VERSION = 17

/** From this version, a record that a secondary would refuse is not stored. */
export const TRANSFERABLE_VERSION = 18

/** From this version, `dns_ttl` and `dns_only` do only what their author may do, and may have any value. */
export const TTL_RIGHTS_VERSION = 18

/** From this version, the undo of a move takes the host's NAT links back, also those of addresses that are hidden. */
export const NAT_UNDO_VERSION = 18

/** From this version, a host remembers which file gave it its name, and an import can release it for a DHCP range. */
export const NAME_SOURCE_VERSION = 18

/** From this version, an import keeps the addresses that its file only mentions from automatic choice. */
export const KEPT_VERSION = 18

/** From this version, an import reservation records how it was mentioned, and a single address survives a new range. */
export const MENTION_ORIGIN_VERSION = 19

/** From this version, the undo of an import also gives back what its steps took from others. */
export const GIVE_BACK_VERSION = 18

/** From this version, an address by filter may come from a network that only inherits the tenant or site. */
export const INHERIT_VERSION = 18

/** From this version, a filter also matches a tenant or site that is inherited from a network hidden from the caller. */
export const HIDDEN_PARENT_VERSION = 19

/** From this version, a moved host takes the site of its new network, or the move warns that it keeps its own. */
export const MOVED_SITE_VERSION = 19

/** From this version, a gateway may be given as `first` or `last`. */
export const GATEWAY_END_VERSION = 18

/** From this version, an import can be a copy: it stops at a target that is taken, and prepares DHCP scopes. */
export const COPY_VERSION = 18

/** From this version, the DHCP settings that wait in a network's custom fields have limits of their own. */
export const LONG_SETTINGS_VERSION = 18

/** From this version, the history tells what a changed record did to its zone, so secondaries get only the difference. */
export const RECORD_DIFFERENCE_VERSION = 18

/** From this version, there may be more than 500 zones, and changing one leaves the serials of unaffected zones alone. */
export const MANY_ZONES_VERSION = 19

/** From this version, a zone has keys, with which programs update its records (RFC 2136). */
export const DNS_UPDATE_VERSION = 18

/** From this version, one update key can serve several zones. */
export const SHARED_KEY_VERSION = 19

/** From this version, the name of a TXT record may contain literal asterisks, as in `a-*.apps`. */
export const TXT_ASTERISK_VERSION = 19

/** From this version, a DNS update that deletes a host's own record succeeds and leaves the host unchanged. */
export const HOST_RECORD_DELETION_VERSION = 19

/** From this version, a filter with too many candidates to sort is searched in address order instead of refused. */
export const WIDE_FILTER_VERSION = 19

/** From this version, the two steps that allocate a dual-stack host by filter choose networks on the same link. */
export const DUAL_STACK_VERSION = 19

/** From this version, a filter warns if it takes an address from a network that only seems to group subnets. */
export const PARENT_WARNING_VERSION = 19

/** From this version, an address that a DNS record or a DHCP setting refers to is chosen last. */
export const REFERENCE_VERSION = 19

/** From this version, a network that the undo of an import cannot delete keeps its parent, VLAN, ranges and DHCP scope. */
export const UNDO_DEPENDENTS_VERSION = 19

/** From this version, a site or a network can be deleted with its contents, and deleting a network can be undone. */
export const DELETION_VERSION = 19

/** From this version, a node can report more than 256 DHCP relays. */
export const MANY_RELAYS_VERSION = 19

/** From this version, a site can be renamed. */
export const SITE_RENAME_VERSION = 19

/** From this version, previews and applied imports are counted separately, so that a preview evicts no undo. */
export const PREVIEW_LIMIT_VERSION = 19

/** From this version, a member can be a non-voter. An older leader would promote it like any other learner. */
export const NON_VOTER_VERSION = 19

/** From this version, a restored object gets its site's current name, and needs the grants that creating it needs. */
export const RESTORE_VERSION = 20

/** From this version, the ledger checks the host names and Ansible settings that a team member's command writes. */
export const HOST_GUARD_VERSION = 20

/** From this version, a label that is spelled like the name of a defined tenant, site or role belongs to it. */
export const DEFINED_NAME_VERSION = 20

/** From this version, an import's undo leaves its reservations to hosts that stay, and ignores changes that were undone. */
export const UNDO_RESERVATIONS_VERSION = 20

/** From this version, a command warns of the CNAME records whose target it removes from DNS. */
export const CNAME_WARNING_VERSION = 20

/** From this version, a renewal warns if it gives a permanent address an expiry, or brings an expiry forward. */
export const RENEWAL_WARNING_VERSION = 20

/** From this version, deleting a network with its contents warns of the hosts that have another site's label. */
export const OTHER_SITE_WARNING_VERSION = 20

/** From this version, `force` deletes networks that have DHCP leases, and the refusal without it lists the leases. */
export const FORCED_DELETION_VERSION = 20

/**
 * From this version, pools skip the route distinguishers and targets that VRFs use, and warn if one is requested or
 * released. Route distinguishers are compared by value instead of by spelling.
 */
export const VRF_NUMBERS_VERSION = 20

/** From this version, a network raises the alert `full` if its only free addresses are in ranges. */
export const FULL_OUTSIDE_RANGES_VERSION = 20

/** From this version, a /32 or /128 block avoids referenced addresses, and a larger block warns if it contains one. */
export const BLOCK_REFERENCE_VERSION = 20

/** From this version, the promise that a restore or an upgrade assumes for a static address can outlast its expiry. */
export const ASSUMED_PROMISE_VERSION = 20

/** From this version, a command that would add too many bytes to the audit log is refused, and a batch ends early. */
export const SIZE_LIMIT_VERSION = 20

/** From this version, a move also warns if it chooses an address to which only the host's own settings refer. */
export const OWN_REFERENCE_VERSION = 20

/** From this version, a webhook can have an Authorization header and Slack's format, get alerts, and resend events. */
export const WEBHOOK_OPTIONS_VERSION = 20

/** From this version, moving a network to another VRF counts everybody's addresses against `addresses_max`. */
export const MOVE_QUOTA_VERSION = 20

/** From this version, an import can have a source that owns what it creates, and a reservation can be a cloud's. */
export const SOURCE_VERSION = 20

/** From this version, a token of `ipam login` is marked as such, and ends with its user's sessions. */
export const LOGIN_TOKEN_VERSION = 21

/**
 * From this version, a host owns its full name even where the zone does not cover it, an allocation stores who chose
 * its name, and a member's name is checked again when somebody else's command brings it into a zone.
 */
export const NAME_OWNER_VERSION = 21

/** From this version, a grant ends or shrinks with its network, and automatic choice skips the granted space of others. */
export const GRANT_END_VERSION = 21

/** From this version, a command ends only what it names, and one function decides whether something may end. */
export const ENDING_VERSION = 21

/** From this version, automatic choice never picks an address that something refers to, or a network that only groups others. */
export const UNUSED_CHOICE_VERSION = 21

/** From this version, a holder remembers what it requested, and a shared address expires again without its permanent holders. */
export const HOLDER_REQUEST_VERSION = 21

/** From this version, expiry waits after any period without a quorum, and automatic choice waits after a restore. */
export const RECOVERY_VERSION = 21

/**
 * From this version, a restore is refused if its site's name or its VLAN id has passed to another, and so is a change
 * that would leave DHCP clients with a wrong router or broadcast address. Before, these only warned.
 */
export const STALE_VALUE_VERSION = 21

/** From this version, a former gateway is not freed: a named router stays as a host, and automatic choice skips any other. */
export const FORMER_GATEWAY_VERSION = 21

/** From this version, a host keeps its site and tenant unless a command names them, or the command is refused. */
export const KEPT_LABELS_VERSION = 21

/** From this version, an undo that renames a site or reshapes a network has the same limit in bytes as other changes. */
export const UNDO_SIZE_VERSION = 21

/** From this version, an undo can take back a merge, a creation, and the edit of a user, team, pool or setting. */
export const REVERSAL_VERSION = 21

/** From this version, zones follow a network that grows or moves, if the caller may change them. */
export const ZONES_FOLLOW_VERSION = 21

/** From this version, masks, sites, aggregates and custom field definitions keep what a NetBox client wrote. */
export const READ_BACK_VERSION = 21

/** From this version, labels that differ in their symbols, such as the tenants `C#` and `C++`, are different labels. */
export const DISTINCT_LABELS_VERSION = 21

/** From this version, a network filter for the tag `dmz` does not select `dmz=no`, and `dmz=*` selects any value. */
export const WHOLE_TAG_VERSION = 21

/** From this version, an import's edit of a network, pool or region ignores revisions that the same import has made. */
export const EDITED_EXPORT_VERSION = 21

/** From this version, the query is part of the request that is stored under an Idempotency-Key. */
export const RETRY_QUERY_VERSION = 21

/** From this version, a membership change that waits for a replacement names the new node. */
export const NAMED_SUCCESSOR_VERSION = 21

/** From this version, the ledger records which revisions form one action, such as an import or a bulk edit. */
export const ACTION_VERSION = 21

/** From this version, a restore or an undo checks every reference that it writes, and follows renamed tag definitions. */
export const OLD_REFERENCE_VERSION = 21

/** From this version, one transaction can undo several revisions, and its refusal then lists all refused steps. */
export const ACTION_UNDO_VERSION = 21

/** From this version, a network that the undo of an import leaves in place keeps its imported reservations. */
export const STAYING_RESERVATIONS_VERSION = 21

/** From this version, a source's run moves, resizes and converts its entries, and imports report the ledger's warnings. */
export const FOLLOW_VERSION = 21

/** From this version, the undo of an import deletes a network that has only what it adopted from outside all networks. */
export const RETURN_OUTSIDE_VERSION = 21

/** From this version, a zone's edit warns of the host names that it takes out of DNS. */
export const LEAVING_NAMES_VERSION = 21

/** From this version, an address pool can grow into free space, and give up space that it does not use. */
export const POOL_RESIZE_VERSION = 21

/** From this version, the holder of a reserved CIDR can create a network in it. */
export const RESERVED_NETWORK_VERSION = 21

/** From this version, a webhook is deleted in the same command as its owner, and its edit can name a revision. */
export const WEBHOOK_OWNER_VERSION = 21

/** From this version, a number pool can hold VXLAN network identifiers, and its range can change. */
export const NUMBER_POOL_VERSION = 21

/** From this version, an address can record the origin of its holder, such as the machine of a container. */
export const HOLDER_ORIGIN_VERSION = 21
