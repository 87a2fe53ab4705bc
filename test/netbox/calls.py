"""Allocates, lists, renames and releases addresses with pynetbox, like a typical script. Arguments: URL, token."""

import sys

import pynetbox

url, token = sys.argv[1:3]
nb = pynetbox.api(url, token=token)


def raises(error, call):
    try:
        call()
    except error as raised:
        return raised
    raise AssertionError(f"no {error.__name__}")


assert nb.version == "4.6", nb.version
assert nb.status()["netbox-version"].startswith("4.6.")

vrf = nb.ipam.vrfs.create(name="Mgmt")
prefix = nb.ipam.prefixes.create(prefix="10.20.0.0/24", vrf=vrf.id, description="web")
assert str(prefix) == "10.20.0.0/24"
assert prefix.vrf.name == "Mgmt"
assert nb.ipam.prefixes.get(prefix="10.20.0.0/24").id == prefix.id
assert [choice["value"] for choice in nb.ipam.prefixes.choices()["status"]][:2] == ["container", "active"]

# Free addresses and prefixes.
assert str(prefix.available_ips.list()[0]) == "10.20.0.1/24"
one = prefix.available_ips.create()
two = prefix.available_ips.create([{}, {}])
named = prefix.available_ips.create({"dns_name": "web-1.example.com", "description": "x"})
assert [str(ip) for ip in [one, *two, named]] == [f"10.20.0.{n}/24" for n in range(1, 5)]
assert named.dns_name == "web-1.example.com"

small = nb.ipam.prefixes.create(prefix="10.30.0.0/30")
small.available_ips.create([{}, {}])
error = raises(pynetbox.AllocationError, lambda: small.available_ips.create())
assert "could not be fulfilled" in str(error), error

container = nb.ipam.prefixes.create(prefix="10.40.0.0/16", status="container")
block = container.available_prefixes.create({"prefix_length": 28})
assert str(block) == "10.40.0.0/28"
assert str(container.available_prefixes.list()[0]) == "10.40.0.16/28"

# Lists.
ips = nb.ipam.ip_addresses
assert ips.count() == 6
assert len(ips.all()) == 6
assert len(list(ips.all(limit=2))) == 6
assert len(ips.filter(vrf_id=vrf.id)) == 4
assert [str(ip) for ip in ips.filter(parent="10.20.0.0/24", dns_name="web-1.example.com")] == [str(named)]
assert ips.get(address="10.20.0.2/24").id == two[0].id
assert ips.get(999) is None
assert ips.count(vrf_id="null") == 2
raises(pynetbox.RequestError, lambda: ips.count(dns_nam="typo"))

# Updates.
named.dns_name = "web-2.example.com"
named.status = "reserved"
assert named.save()
reloaded = ips.get(named.id)
assert not reloaded.save()
assert (reloaded.dns_name, str(reloaded.status)) == ("web-2.example.com", "Reserved")
# The nested VRF lacks this field, so pynetbox fetches it from the VRF's URL.
assert reloaded.vrf.enforce_unique is True
assert ips.update([{"id": ip.id, "description": "both"} for ip in two])
assert ips.count(description="both") == 2

# Duplicates are refused, and so is deleting a prefix that is in use.
error = raises(pynetbox.RequestError, lambda: ips.create(address="10.20.0.1/24", vrf=vrf.id))
assert "Duplicate IP address found in VRF Mgmt: 10.20.0.1/24" in str(error), error
error = raises(pynetbox.RequestError, lambda: prefix.delete())
assert "Unable to delete object" in str(error), error

assert named.delete()
assert ips.delete(ips.filter(vrf_id=vrf.id))
assert prefix.delete()
assert vrf.delete()
assert nb.ipam.vrfs.get(name="Mgmt") is None
print("done")
