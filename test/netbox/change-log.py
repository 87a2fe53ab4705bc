"""Reads the change log, across several pages. Arguments: URL and token."""

import sys

import pynetbox

nb = pynetbox.api(sys.argv[1], token=sys.argv[2])
# pynetbox 7.0 has no attribute for NetBox's `core` app.
changes = pynetbox.core.app.App(nb, "core").object_changes

prefix = nb.ipam.prefixes.create(prefix="10.9.0.0/16")
addresses = prefix.available_ips.create([{} for _ in range(120)])
assert prefix.update({"description": "Lab"})

listed = list(changes.filter(changed_object_type="ipam.ipaddress", limit=25))
assert [c.changed_object_id for c in listed] == [a.id for a in reversed(addresses)]
assert changes.count(action="create") == 121
assert len(list(changes.all())) == 122

update = changes.get(changed_object_type="ipam.prefix", changed_object_id=prefix.id, action="update")
assert update.action.value == "update"
assert update.changed_object.prefix == "10.9.0.0/16"
assert dict(update)["postchange_data"]["description"] == "Lab"
assert changes.get(update.id).object_repr == "10.9.0.0/16"
assert changes.get(update.id + 1) is None

print("done")
