"""A pipeline takes an address with a token that is narrowed to its part of the plan.

Arguments: URL, token, and the id of a prefix outside that part.
"""

import sys

import pynetbox

url, token, hidden_id = sys.argv[1:4]
nb = pynetbox.api(url, token=token)

assert nb.status()["netbox-version"].startswith("4.6.")
assert [str(prefix) for prefix in nb.ipam.prefixes.filter(within="10.0.0.0/8")] == [
    "10.1.0.0/21",
    "10.1.1.0/24",
    "10.1.8.0/24",
    "10.1.17.0/24",
]
assert nb.ipam.prefixes.get(hidden_id) is None
assert nb.ipam.prefixes.get(prefix="10.2.1.0/24") is None

prefix = nb.ipam.prefixes.get(prefix="10.1.1.0/24")
address = prefix.available_ips.create({"dns_name": "build-1"})
assert address.address == "10.1.1.2/24", address
assert nb.ipam.ip_addresses.get(dns_name="build-1").id == address.id
assert address.update({"description": "Build 17"})
assert address.delete()

try:
    prefix.delete()
    raise AssertionError("the level allocate deleted a prefix")
except pynetbox.RequestError as error:
    assert error.req.status_code == 403, error

print("done")
