"""Signs in with a password, then uses tags, tenants and VLANs with pynetbox. Arguments: URL, user name, password."""

import sys

import pynetbox

url, name, password = sys.argv[1:4]
nb = pynetbox.api(url)

token = nb.create_token(name, password)
assert nb.token == token.key
assert token.user.username == name

blue = nb.extras.tags.create(name="Blue", slug="blue", color="2196f3")
acme = nb.tenancy.tenants.create(name="Acme", slug="acme", tags=[blue.id])
assert [str(tag) for tag in acme.tags] == ["Blue"]
assert nb.tenancy.tenants.get(slug="acme").id == acme.id

prefix = nb.ipam.prefixes.create(prefix="10.20.0.0/24", tenant=acme.id, tags=[{"slug": "blue"}])
# The nested tenant has no tags, so pynetbox fetches them from the tenant's URL.
assert [tag.slug for tag in prefix.tenant.tags] == ["blue"]
assert nb.ipam.prefixes.count(tenant="acme", tag="blue") == 1
assert nb.extras.tags.get(blue.id).tagged_items == 2

acme.name = "Acme Ltd"
assert acme.save()
assert nb.ipam.prefixes.get(prefix.id).tenant.name == "Acme Ltd"
try:
    acme.delete()
    raise AssertionError("a tenant in use was deleted")
except pynetbox.RequestError as error:
    assert "1 thing" in error.error, error.error

campus = nb.ipam.vlan_groups.create(name="Campus", slug="campus", vid_ranges=[[100, 199]])
web = nb.ipam.vlans.create(vid=100, name="web", group=campus.id, tenant=acme.id)
assert str(nb.ipam.vlans.get(vid=100, group_id=campus.id).group) == "Campus"
guests = campus.available_vlans.create({"name": "guests"})
assert (guests.vid, guests.name) == (101, "guests")
assert campus.available_vlans.list()[0].vid == 102
prefix.vlan = web.id
assert prefix.save()
assert nb.ipam.prefixes.get(prefix.id).vlan.vid == 100
for record in [prefix, web, guests, campus, acme, blue]:
    assert record.delete(), record
print("done")
