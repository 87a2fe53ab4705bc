// Status and messages for each refusal (rejected command) about reservations.
// `spell` formats an id the way the API in use writes it, such as `net-12` or `12`.
import { holderFields, holderText, type Refusals } from './refusal-table.js'

export const reservationRefusals = {
  'reservation-not-found': {
    status: 404,
    english: ({ id }, spell) => `Reservation not found: ${spell.other('reservation', id)}.`,
    chinese: '保留记录不存在',
  },
  'reservation-ended': {
    status: 409,
    english: ({ id, status }, spell) =>
      `Reservation ${spell.other('reservation', id)} has ended: ${status}.`,
    chinese: '该保留已结束',
  },
  'reservation-not-yours': {
    status: 403,
    english: ({ id, holder }, spell) =>
      `Reservation ${spell.other('reservation', id)} belongs to ${holder}; only that user or an admin may change or end it.`,
    chinese: '该IP地址由其他用户保留，不能释放',
  },
  'address-not-reserved': {
    status: 409,
    english: ({ ip }) => `Address ${ip} is not reserved.`,
    chinese: '该IP地址未被保留',
  },
  'address-in-no-network': {
    status: 404,
    english: ({ ip }) => `Address ${ip} is not in any network.`,
    chinese: 'IP地址不属于任何网段',
  },
  'reservation-in-the-way': {
    status: 409,
    english: ({ cidr, ip, reservationId }, spell) => {
      const obstacle = `${cidr} cannot be created: ${ip} is reserved (${spell.other('reservation', reservationId)})`
      return ip.includes('/')
        ? `${obstacle}. The user who reserved it can create a network in it, unless the reservation belongs to a cloud network or an import source. Otherwise, and for an import or an undo, that user or an admin must cancel the reservation first.`
        : `${obstacle}, and would fill the whole network or be unusable in it. Its holder or an admin can cancel the reservation.`
    },
    chinese: '保留的IP地址与该网段冲突',
    fields: ({ reservationId }, spell) => ({
      reservation_id: spell.other('reservation', reservationId),
    }),
  },
  'reservation-active': {
    status: 409,
    english: ({ id }, spell) =>
      `Reservation ${spell.other('reservation', id)} is active: cancel it instead.`,
    chinese: '该保留仍然有效，请先取消',
  },
  'reservation-covered': {
    status: 409,
    english: ({ id, cidr, coveringId }, spell) =>
      `Reservation ${spell.other('reservation', id)} lies in the reservation of ${cidr} (${spell.other('reservation', coveringId)}); convert or cancel that one first.`,
    chinese: '该IP地址位于一段保留的网段内',
    fields: ({ coveringId, cidr }, spell) => ({
      reservation_id: spell.other('reservation', coveringId),
      cidr,
    }),
  },
  'network-in-the-way': {
    status: 409,
    english: ({ cidr, networkId, network }, spell) =>
      `${cidr} is not possible: network ${spell.network(networkId)} (${network}) ${network === cidr ? 'has that range' : 'is in the way'}.`,
    chinese: '已有的网段与该保留冲突',
    fields: ({ networkId, network }, spell) => ({ network_id: spell.network(networkId), network }),
  },
  'range-taken': {
    status: 409,
    english: ({ cidr, taken, holder }, spell) =>
      `${cidr} is not possible: ${taken} is taken, ${holderText(holder, spell)}.`,
    chinese: '该网段中已有IP地址被占用',
    fields: ({ taken, holder }, spell) => ({ taken, holder: holderFields(holder, spell) }),
  },
} satisfies Refusals
