// Small files of the DHCP formats that test/fixtures/dhcp-sites does not have.

const dhcpdWithIncludes = `authoritative;
key "ddns" { algorithm hmac-md5; secret "c2VjcmV0"; }
shared-network lab {
  subnet 10.0.0.0 netmask 255.255.255.0 { option routers 10.0.0.1; include "pools.conf"; }
  subnet 10.0.1.0 netmask 255.255.255.0 { }
  pool { deny unknown-clients; range 10.0.1.10 10.0.1.20; }
}
subnet6 fd00::/48 { range6 fd00::/120; prefix6 fd00:0:0:100:: fd00:0:0:f00:: /56; }
@@@ pools.conf
range 10.0.0.10 10.0.0.20;
switch (option vendor-class-identifier) { case "a": filename "a"; break; default: filename "b"; }
host printer { hardware ethernet 02:00:00:00:00:01; fixed-address known.example; }
`
const dhcpdLeases = String.raw`lease 10.0.0.10 {
  ends 2 2030/12/22 10:00:00; binding state active; hardware ethernet 02:00:00:00:00:01;
  uid "\001\002ab"; client-hostname "one"; set ddns-fwd-name = "one.example";
}
lease 10.0.0.11 { ends epoch 1790000000; binding state free; }
host two { dynamic; hardware ethernet 02:00:00:00:00:02; fixed-address 10.0.0.5; supersede routers = 0a:00:00:01; }
ia-pd "x" { iaprefix fd00:0:0:100::/56 { binding state active; ends never; } }
`
const keaWithIncludes = `{ "Dhcp4": { "lease-database": { "password": "x" }, "shared-networks": [
  { "name": "lab", "relay": { "ip-addresses": ["10.0.0.1"] }, "subnet4": [ <?include "subnets.json"?> ] } ] },
  "Dhcp6": { "subnet6": [ { "subnet": "fd00::/64", "pools": [ { "pool": "fd00::/120" } ],
    "pd-pools": [ { "prefix": "fd01::", "prefix-len": 48 } ],
    "reservations": [ { "duid": "01:02", "ip-addresses": ["fd00::5"], "prefixes": ["fd02::/56"] } ] } ] } }
@@@ subnets.json
{ "subnet": "10.0.0.0/24", "pools": [ { "pool": "10.0.0.10 - 10.0.0.20" } ] } // The lab.
`
const keaLeases = `address,hwaddr,client_id,valid_lifetime,expire,lease_type,prefix_len,hostname,state
10.0.0.10,02:00:00:00:00:01,ff:01,3600,1790000000,,,one.example.,0
fd00:0:0:100::,,,4294967295,1790000000,2,56,two,0
`
const dnsmasqWithIncludes = `interface=eth1
dhcp-range=set:lab,10.0.0.10,10.0.0.20,255.255.255.0,12h
dhcp-range=10.0.1.0,static,255.255.255.0
shared-network=eth1,10.0.1.0
conf-dir=conf.d,*.conf
dhcp-hostsfile=hosts
read-ethers
@@@ conf.d/
-
@@@ conf.d/names.conf
host-record=one.example,10.0.0.5,fd00::5
address=/two.example/10.0.0.6
@@@ hosts
02:00:00:00:00:01,one.example,infinite
@@@ /etc/ethers
02:00:00:00:00:02 10.0.0.7
`
const dnsmasqHosts = '02:00:00:00:00:01,set:a,10.0.0.5,one\nid:01:02,[fd00::5],two,1h\n'
const dnsmasqLeases = `1790000000 02:00:00:00:00:01 10.0.0.10 one ff:01:02
duid 00:01
0 1234 fd00::10 * 00:01:02
`
const netsh = [
  'add class "Phones" "Desk phones" 70686f6e65 1 b',
  'add scope 10.0.0.0 255.255.255.0 "Lab" "First floor"',
  'add filter deny 02-00-00-*-*-*',
  'set filter EnforceAllowList=0 EnforceDenyList=1',
  'set optionvalue 6 IPADDRESS "10.0.0.2" "10.0.0.3"',
  'Scope 10.0.0.0 set state 1',
  'Scope 10.0.0.0 set superscope "Site" 1',
  'Scope 10.0.0.0 Add iprange 10.0.0.10 10.0.0.90',
  'Scope 10.0.0.0 add excluderange 10.0.0.20 10.0.0.29',
  'Scope 10.0.0.0 set optionvalue 51 DWORD "3600"',
  'Scope 10.0.0.0 set optionvalue 1 STRING vendor="Phones" "x"',
  'Scope 10.0.0.0 Add reservedip 10.0.0.50 020000000001 "one" "" "BOTH"',
  'Scope 10.0.0.0 set reservedoptionvalue 10.0.0.50 67 STRING "boot.efi"',
]
  .map(command => `Dhcp Server 10.0.0.2 ${command}\n`)
  .join('')
const netshClients = `10.0.0.10 - 255.255.255.0 - 02-00-00-00-00-01 -12/22/2030 10:00:00 AM -D-  one.example
10.0.0.50  -  02-00-00-00-00-02-
`
const windows = `<DHCPServer><IPv4>
<Classes><Class><Name>Phones</Name><Data>0x7068</Data></Class></Classes>
<OptionDefinitions><OptionDefinition><OptionId>3</OptionId><Type>IPv4Address</Type></OptionDefinition></OptionDefinitions>
<Filters><Deny>true</Deny><Filter><List>Deny</List><MacAddress>02-00-00-00-00-09</MacAddress></Filter></Filters>
<Scopes><Scope><ScopeId>10.0.0.0</ScopeId><SubnetMask>255.255.255.0</SubnetMask><State>Active</State>
<StartRange>10.0.0.10</StartRange><EndRange>10.0.0.90</EndRange><LeaseDuration>8.00:00:00</LeaseDuration>
<ExclusionRanges><IPRange><StartRange>10.0.0.20</StartRange><EndRange>10.0.0.29</EndRange></IPRange></ExclusionRanges>
<OptionValues><OptionValue><OptionId>3</OptionId><Value>10.0.0.1</Value></OptionValue></OptionValues>
<Policies><Policy><Name>Voice</Name><Condition>OR</Condition><VendorClass>EQ</VendorClass><VendorClass>Phones*</VendorClass>
<IPRanges><IPRange><StartRange>10.0.0.60</StartRange><EndRange>10.0.0.69</EndRange></IPRange></IPRanges>
<OptionValues><OptionValue><OptionId>66</OptionId><Value>10.0.0.4</Value></OptionValue></OptionValues></Policy></Policies>
<Reservations><Reservation><IPAddress>10.0.0.50</IPAddress><ClientId>02-00-00-00-00-01</ClientId></Reservation></Reservations>
<Leases><Lease><IPAddress>10.0.0.10</IPAddress><AddressState>Active</AddressState><LeaseExpiryTime>2030-12-22T10:00:00Z</LeaseExpiryTime></Lease></Leases>
</Scope></Scopes></IPv4></DHCPServer>
`
const mikrotik = String.raw`/interface vlan
add interface=ether1 name=lab vlan-id=10
/ip address
add address=10.0.0.1/24 comment="K\C3\BCche" \
    interface=lab
/ip pool add name=lab ranges=10.0.0.10-10.0.0.20,10.0.0.64/27
/ip dhcp-server network
add address=10.0.0.0/24 gateway=10.0.0.1
/ip dhcp-server lease
add address=10.0.0.5 disabled=no mac-address=02:00:00:00:00:01
/ip dns static
add address=10.0.0.6 name=one.example
/ipv6 pool
add prefix=fd00::/48
`

export const smallFiles: readonly string[] = [
  dhcpdWithIncludes,
  dhcpdLeases,
  keaWithIncludes,
  keaLeases,
  dnsmasqWithIncludes,
  dnsmasqHosts,
  dnsmasqLeases,
  netsh,
  netshClients,
  windows,
  mikrotik,
]
