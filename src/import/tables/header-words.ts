// Known column headers; add new synonyms here. Matching ignores case, spaces and punctuation.

import { type TargetMeaning, targetMeaningOf, targetMeanings } from './target-columns.js'

/** What a column contains. */
export type ColumnMeaning =
  | 'address'
  // The first and last address of a range.
  | 'first'
  | 'last'
  | 'network'
  | 'mask'
  | 'hostname'
  | 'mac'
  | 'description'
  | 'comment'
  | 'owner'
  | 'status'
  | 'role'
  | 'vlan'
  | 'vlanName'
  | 'gateway'
  | 'isGateway'
  | 'location'
  | 'vrf'
  | 'deviceType'
  | 'device'
  | 'interface'
  | 'port'
  | 'tags'
  | 'expires'
  | 'clientId'
  // phpIPAM's grouping of subnets.
  | 'section'
  | 'rd'
  | 'asn'
  // A VXLAN network identifier.
  | 'vni'
  // A VLAN domain or group.
  | 'domain'
  | 'site'
  | 'tenant'
  // The network's first and last address are handed out too.
  | 'allUsable'
  | TargetMeaning

/** The normalized headers for each meaning, separated by spaces. */
const words: { readonly [Name in Exclude<ColumnMeaning, TargetMeaning>]: string } = {
  address:
    'ip ips ipaddress ipaddresses ipaddr ipadresse ipadressen ipadress ipadres ipnummer adresse address addr ipv4 ipv4address ipv4adresse ipv6 ipv6address ipv6adresse hostip hostaddress clientipaddress ipadressedesclients adresseip adressesip adressip direccionip direcciónip direcciónesip direccion dirección indirizzoip indirizzo endereçoip enderecoip ip地址 地址 ipv4addr iprange ipranges ipbereich addressrange adressbereich plageip lastoctet 4thoctet octet letztesoktett oktett dernieroctet ansiblehost',
  first:
    'startaddress rangestart dhcpstart dhcprange dhcppool dhcpbereich start startip startipaddress startrange firstip firstipaddress firstaddress firsthost firstusable firstusableip firstusableaddress firstusablehost hostmin ersteadresse from von anfang beginn erste ersteip début inicio inizio desde 起始地址 起始ip 开始地址',
  last: 'endaddress rangeend dhcpend end endip endipaddress endrange lastip lastipaddress lastaddress lasthost lastusable lastusableip lastusableaddress lastusablehost hostmax letzteadresse to bis ende letzte letzteip fin final fine hasta 结束地址 结束ip',
  network:
    'subnet subnets net network networks prefix aggregate cidr netz netzwerk netzwerke subnetz netblock scopeid subnetnetwork netzadresse networkaddress netzwerkadresse subnetaddress ipnetwork ipsubnet ipprefix ipv4subnet ipv6subnet ipv4prefix ipv6prefix cidrblock subnetcidr networkcidr ipcidrrange addressprefix réseau reseau sousréseau sousreseau red subred rete sottorete rede subrede netwerk 子网 网段 网络 网络地址 前缀',
  mask: 'mask netmask subnetmask subnetzmaske netzmaske netzwerkmaske maske prefixlength prefixlen masque masqueréseau masquedesousréseau máscara mascara maschera subnetmasker 子网掩码 掩码',
  hostname:
    'hostname hostnames clientname machinename systemname sysname nodename vmname netbiosname subnetname networkname netzname host name dnsname dns fqdn computername computer devicename rechner rechnername gerätename geraetename servername server machine maschine nomdhôte nomdhote nom nombre nombredehost nomehost nome hostnaam naam 主机名 主机 名称 设备名称 设备名',
  mac: 'mac macaddress macaddr hardwareaddr macadresse macadres hwaddr hwaddress physicaladdress hardwareaddress ethernetaddress physischeadresse adressemac direcciónmac direccionmac indirizzomac endereçomac mac地址 物理地址',
  clientId: 'clientid uniqueid eindeutigekennung identificateurunique idúnico idunico',
  description:
    'description descriptions desc beschreibung bezeichnung usage use purpose verwendung zweck nutzung gerät geraet deviceusage descripción descripcion descrizione descrição omschrijving utilisation uso 描述 用途 说明',
  comment:
    'comment comments notes note bemerkung bemerkungen notiz notizen kommentar kommentare anmerkung hinweis remark remarks info infos information commentaire commentaires remarque comentario comentarios notas nota commento opmerking 备注 注释',
  owner:
    'owner wer assignedto allocatedto usedby assignee user username contact responsible responsibleperson verantwortlich verantwortlicher ansprechpartner besitzer eigentümer zuständig benutzer customer kunde department abteilung team propriétaire proprietaire responsable utilisateur client usuario propietario cliente responsabile utente proprietario eigenaar 负责人 使用人 用户 所有者 联系人 部门',
  status:
    'status state ipstate ipaddressstate tag addressstate typ belegt zustand statut état etat estado stato staat inuse used free available frei libre 状态 使用状态',
  role: 'role rolle',
  vlan: 'vlan vlanid vid vlannumber vlannr vlannummer vlantag number 虚拟局域网 vlan号',
  vlanName: 'vlanname vlanbezeichnung nomduvlan vlan名称',
  gateway:
    'gateway gateways gatewayip gatewayaddress gatewayadresse gatewayipaddress router routers defaultgateway defaultgw gw standardgateway passerelle passerellepardéfaut puertadeenlace puertaenlace 网关 默认网关',
  isGateway: 'isgateway',
  location:
    'location locationname standort ort rack room raum scope scopename gebäude gebaeude building floor etage stockwerk datacenter datacentre rechenzentrum emplacement lieu salle bâtiment ubicación ubicacion sitio edificio sala posizione sede locatie 位置 地点 机房 机柜',
  vrf: 'vrf namespace networkview view vrfname',
  deviceType:
    'devicetype type model gerätetyp geraetetyp modell hardware typedappareil modèle modelo tipo 设备类型 类型 型号',
  device: 'device switch parent virtualmachine vm',
  interface: 'interface schnittstelle nic',
  port: 'port switchport',
  tags: 'tags label labels etiketten schlagworte étiquettes etiquetas 标签',
  expires:
    'expires expiresat expiry expiration expirationdate expirydate leaseexpiration leaseexpires leaseexpirytime leaseablaufdatum validuntil gültigbis gueltigbis ablaufdatum läuftab expirele vence vencimiento scadenza 到期 到期时间 过期时间 租约过期',
  section: 'section',
  rd: 'rd routedistinguisher',
  asn: 'asn asnumber asnummer autonomoussystem',
  vni: 'vni vnid l2vni l3vni vxlan vxlanid vxlanvni vxlannetworkidentifier',
  domain: 'domain vlandomain group vlangroup',
  site: 'site sitename siteslug 站点',
  tenant: 'tenant tenantname tenantslug mandant locataire inquilino 租户',
  allUsable: 'ispool isapool allusable',
}

const meanings: ReadonlyMap<string, ColumnMeaning> = new Map(
  Object.entries(words).flatMap(([meaning, list]) =>
    list.split(' ').map(word => [word, meaning as ColumnMeaning] as const),
  ),
)

/** All meanings, in the order they are offered to the user. */
export const meaningNames = [...Object.keys(words), ...targetMeanings] as readonly ColumnMeaning[]

/** Meanings that identify what a table lists; a header row must have at least one. */
export const keyMeanings: ReadonlySet<ColumnMeaning> = new Set([
  'address',
  'first',
  'network',
  'vlan',
  'rd',
  'asn',
  'vni',
  'importTargets',
  'exportTargets',
])

export function meaningOf(header: string): ColumnMeaning | null {
  const whole = meanings.get(normalizeHeader(header)) ?? targetMeaningOf(header)
  if (whole !== null || !header.includes('/')) return whole
  // "Notes/Use" means what its first part means. The others must be known too, unlike in "User/Password".
  const parts = header.split('/').map(normalizeHeader)
  const known = parts
    .filter(part => !/^(?:len|length|range)$/.test(part))
    .map(part => meanings.get(part))
  return known.includes(undefined) ? null : (known[0] ?? null)
}

/** Normalizes a header, so that `MAC-Adresse*` matches `mac_adresse`. */
export function normalizeHeader(header: string): string {
  return header
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\([^()]*\)/g, '')
    .replace(/[\s_\-*.:/#'’"?]+/g, '')
}
