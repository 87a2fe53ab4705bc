// A valid file of each text format other than JSON.

/** These are also wrapped in workbooks. */
export const csvTables: readonly string[] = [
  `IP,Hostname,MAC,Status,Expires,VLAN,Tags,Subnet,Gateway,VRF,Comment
10.0.0.5,a,02:00:00:00:00:01,used,2091-04-05 10:00,30,"a=b,c",10.0.0.0/24,10.0.0.1,guest,"x
y"
10.0.0.6-9,,,DHCP,5 April 2091,web (30),"{'a': 'b'}",10.0.0.0/24,.1,,
10.0.0.20 (eth0),b,2:0:0:0:0:2,reserved,never,,,,,,
2001:db8::5/64,c,,free,4/13/91,,,,,,`,
  `VLAN 10 - Servers (10.4.10.0/24),,,Voice 10.4.20.0 255.255.255.0,
IP,Name,,IP,Name
.1,gw,,1,gw2
10-20,pool,,x.x.x.2,`,
  `Network:,10.0.1.0/24
Gateway:,10.0.1.1
IP,Name,iLO IP,iLO MAC
5,a,10.9.0.5,0200.0000.0001
Voice (10.0.2.0/25),
.5,b,"10.9.0.6, .7",`,
  `Subnet,Mask,VLAN ID,VLAN Name,Gateway,Site,DHCP range,IPv6 subnet,Is a pool
10.1.0.0,255.255.255.0,10,Servers,.1,Lund,10.1.0.9-10.1.0.20,2001:db8::/64,yes
10.1.1.x,/24,20,Voice,10.1.1.1,Lund,.50 - .99,,no`,
  'First IP,Last IP,Mask,Status,Tenant\n10.0.0.0,10.0.0.255,24,,Shop\n10.0.1.9,20,,DHCP,',
  'Octet1,Octet2,Octet3,Octet4,Name\n10,14,0,5,a\n10,14,0,6,b',
  `VID,Name,Group
30,web,Campus

Name,RD,Import Targets
guest,65000:1,"65000:1, 10.0.0.1:2"

ASN,Description
1.10,a
AS65001,b`,
  'Section,IP Address,Tag,Client ID,Lease Expiry,Device,Port\nA,10.0.0.5,Used,01020000000001,1.2.2091,R&amp;D,1',
]

const programTables: readonly string[] = [
  `header-network,address*,netmask*,routers,vlans,network_view
network,10.0.0.0,255.255.255.0,10.0.0.1,a/b/30,guest
header-hostrecord,fqdn*,addresses,aliases,import-action
hostrecord,a.example.org,"10.0.0.5,10.0.0.6",b,
header-hostaddress,parent,address,_new_address,mac_address
hostaddress,a.example.org,10.0.0.4,10.0.0.5,02:00:00:00:00:01
header-fixedaddress,ip_address,match_option
fixedaddress,10.0.0.7,reserved
header-dhcprange,start_address,end_address,exclusion_ranges
dhcprange,10.0.0.20,10.0.0.90,10.0.0.30-10.0.0.39/a
header-ptrrecord,fqdn,dname
ptrrecord,8.0.0.10.in-addr.arpa,c.example.org`,
  'guest,10.0.0.0/16,reservation,,,,a\n,10.0.0.0/24,assignment,,1,Shop,b\n,10.0.0.5/32,host,c,,,',
]

const layouts: readonly string[] = [
  'sep=;\r\nIP;Name;Raum\r\n10,0,0,5;Büro;"a ""b"""\r\n="10.0.0.6";c; "d"',
  '10.0.0.5\ta\t02:00:00:00:00:01\tIn the hall\n10.0.0.6\tb\t02:00:00:00:00:02\tIn the attic',
  'Hostname       Management IP\n-------------- -------------\nsw1            10.20.0.5',
  `# Site 10.4.0.0/16
The shop uses \`10.4.1.0/24\`.

| **IP** | Name |
|---|:-:|
| [10.4.1.5](http://a/) | _a_ |
| .6<br>.7 | b \\| c |

\`\`\`text
Name  IP
d     10.4.1.8
\`\`\``,
  '┌──────┬──────────┐\n│ Name │ IP       │\n├──────┼──────────┤\n│ a    │ 10.0.0.5 │\n└──────┴──────────┘',
  '10.0.0.5 - web\n* 10.0.0.6: db\n10.0.1.0/24 => office',
  '<table><tr><th>IP<th>Name</tr><tr><td>10.0.0.5</td><td rowspan="2">a</td></tr><tr><td>10.0.0.6</td></tr></table>',
]

const listings: readonly string[] = [
  `CREATE TABLE \`subnets\` (
  \`id\` int, \`subnet\` text, \`mask\` text, \`vrfId\` int, \`vlanId\` int, \`isFolder\` bit
);
INSERT INTO \`subnets\` VALUES (1,'167772160','24',1,1,b'0'), /* a */ (2,NULL,'',0,0,0x01);
INSERT INTO vrf (vrfId, name, rd) VALUES (1,_binary 'gu\\'est','1:1');
INSERT INTO vlans (vlanId, number, name) VALUES (1,30,"web"),(2,31,'db');
INSERT INTO \`ipaddresses\` (subnetId, ip_addr, state, hostname, mac, note) VALUES
(1,'167772165',2,'a','02:00:00:00:00:01','10.0.0.20-29'),(1,'167772166',3,NULL,NULL,NOW());
INSERT INTO users (ip) VALUES ('10.0.0.99');`,
  `<?xml version="1.0"?>
<nmaprun args="nmap 10.0.0.0/24"><host><status state="up"/><address addr="10.0.0.5" addrtype="ipv4"/>
<address addr="02:00:00:00:00:01" addrtype="mac"/><hostnames><hostname name="a" type="PTR"/></hostnames></host>
<host><status state="down"/><address addr="10.0.0.6"/></host></nmaprun>`,
  'Nmap scan report for a (10.0.0.5)\nMAC Address: 02:00:00:00:00:01 (A)\nNmap scan report for 10.0.0.6 [host down]',
  '# Nmap 7\nHost: 10.0.0.5 (a)\tStatus: Up\nHost: 10.0.0.6 ()\tPorts: 22/open',
  `a (10.0.0.1) at 2:0:0:0:0:1 [ether] on eth0
10.0.0.2 dev eth0 lladdr 02:00:00:00:00:02 STALE
fe80::1 dev eth0 FAILED
Internet  10.0.0.3  12  0200.0000.0003  ARPA  Vlan10
  10.0.0.4   02-00-00-00-00-04   dynamic`,
  '[web]\na ansible_host=10.0.0.5 role="b c"\n10.0.0.6:22\nmail\n[web:vars]\nntp=10.9.9.9',
  `all:
  vars: &shared
    site: Lund
  hosts:
    web:
      <<: *shared
      ansible_host: 10.0.0.5
---
networks:
  - {network: 10.0.0.0/24, tags: {a: b}, reserved: [10.0.0.60]}`,
  '// hosts\n[{"ip": "10.0.0.5", /* a */ "name": "b",},]',
  '{"ip": "10.0.0.5"}\n{"ip": "10.0.0.6"}',
]

export const textFiles: readonly string[] = [
  ...csvTables,
  ...programTables,
  ...layouts,
  ...listings,
]
