// The devices, addresses, routes and neighbours of a node; see rtnetlink(7).
#include "network.h"

#include <linux/if_ether.h>
#include <linux/if_tun.h>
#include <linux/ip.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>

#define TUN_QUEUE_LENGTH 16384

long tun = -1;
static long netlink = -1;
static uint32_t tun_index;

static union {
  struct nlmsghdr header;
  char bytes[32768];
} message;

static void *append(const void *bytes, size_t size) {
  void *place = memcpy(message.bytes + message.header.nlmsg_len, bytes, size);
  message.header.nlmsg_len += (uint32_t)NLMSG_ALIGN(size);
  return place;
}

static void begin_message(uint16_t type, uint16_t flags, const void *body, size_t size) {
  message.header = (struct nlmsghdr){.nlmsg_len = NLMSG_HDRLEN, .nlmsg_type = type, .nlmsg_flags = NLM_F_REQUEST | flags};
  append(body, size);
}

static void append_bytes(uint16_t type, const void *bytes, size_t size) {
  append(&(struct rtattr){(uint16_t)RTA_LENGTH(size), type}, sizeof(struct rtattr));
  append(bytes, size);
}

static void append_attribute(uint16_t type, uint32_t value) { append_bytes(type, &value, sizeof value); }

// Replaces the message by the kernel's response. Returns its size, 0 for an acknowledgement, or a negative errno.
static long exchange(void) {
  if (netlink < 0) netlink = checked("opening a netlink socket", sys(socket, AF_NETLINK, SOCK_RAW, NETLINK_ROUTE));
  long result = sys(write, netlink, &message, message.header.nlmsg_len);
  if (result >= 0) result = sys(read, netlink, &message, sizeof message);
  return result >= 0 && message.header.nlmsg_type == NLMSG_ERROR ? ((struct nlmsgerr *)NLMSG_DATA(&message.header))->error : result;
}

static struct rtattr *find_attribute(struct nlmsghdr *header, size_t body_size, uint16_t type) {
  long size = (long)NLMSG_PAYLOAD(header, body_size);
  for (struct rtattr *at = (void *)((char *)header + NLMSG_SPACE(body_size)); RTA_OK(at, size); at = RTA_NEXT(at, size)) {
    if (at->rta_type == type) return at;
  }
  return 0;
}

static struct ifreq ask_device(uint32_t device, long question) {
  struct ifreq request = {.ifr_ifindex = (int)device};
  sys(ioctl, netlink, SIOCGIFNAME, &request);
  sys(ioctl, netlink, question, &request);
  return request;
}

const char *own_addresses(void) {
  const char *list = "";
  begin_message(RTM_GETADDR, NLM_F_DUMP, &(struct ifaddrmsg){0}, sizeof(struct ifaddrmsg));
  for (long size = exchange(); checked("listing addresses", size) > 0; size = sys(read, netlink, &message, sizeof message)) {
    for (struct nlmsghdr *at = &message.header; NLMSG_OK(at, size); at = NLMSG_NEXT(at, size)) {
      if (at->nlmsg_type != RTM_NEWADDR) return list;
      struct ifaddrmsg *entry = NLMSG_DATA(at);
      struct rtattr *found = find_attribute(at, sizeof *entry, entry->ifa_family == AF_INET ? IFA_LOCAL : IFA_ADDRESS);
      if (!found) continue;
      struct address address = address_of(RTA_DATA(found), RTA_PAYLOAD(found));
      list = format("%s%s@%d ", list, address_text(&address), (long)entry->ifa_index);
    }
  }
  return list;
}

// --- Routes to a TUN device. The kernel removes both when the helper ends, for whatever reason. ---

static void begin_route(uint16_t type, uint16_t flags, const struct address *address) {
  unsigned char family = family_of(address), bits = (unsigned char)(8 * address->size);
  struct rtmsg route = {.rtm_family = family, .rtm_dst_len = bits};
  if (type != RTM_GETROUTE) route = (struct rtmsg){family, bits, 0, 0, RT_TABLE_MAIN, RTPROT_STATIC, RT_SCOPE_LINK, RTN_UNICAST, 0};
  begin_message(type, flags, &route, sizeof route);
  append_bytes(RTA_DST, address->bytes, address->size);
}

static int open_tun(void) {
  if (tun >= 0) return 1;
  long device = checked("opening /dev/net/tun", sys(openat, AT_FDCWD, "/dev/net/tun", O_RDWR | O_NONBLOCK));
  struct ifreq request = {.ifr_name = "ordeal%d", .ifr_flags = IFF_TUN | IFF_NO_PI};
  if (failure[0] || checked("creating a TUN device", sys(ioctl, device, TUNSETIFF, &request)) < 0) return 0;
  sys(ioctl, netlink, SIOCGIFINDEX, &request);
  tun_index = (uint32_t)request.ifr_ifindex;
  struct ifinfomsg up = {.ifi_index = (int)tun_index, .ifi_flags = IFF_UP, .ifi_change = IFF_UP};
  begin_message(RTM_NEWLINK, NLM_F_ACK, &up, sizeof up);
  append_attribute(IFLA_TXQLEN, TUN_QUEUE_LENGTH);
  if (checked("starting the TUN device", exchange()) >= 0) tun = device;
  return tun >= 0;
}

// A strict reverse path filter would drop the packets from the other node, since the way back leads through another device.
static int loosen_rp_filter(uint32_t device, const char *name) {
  char all[8], own[8];
  read_file("/proc/sys/net/ipv4/conf/all/rp_filter", all, sizeof all);
  read_file(format("/proc/sys/net/ipv4/conf/%s/rp_filter", name), own, sizeof own);
  if ((all[0] > own[0] ? all[0] : own[0]) != '1') return 1;
  begin_message(RTM_NEWLINK, NLM_F_ACK, &(struct ifinfomsg){.ifi_index = (int)device}, sizeof(struct ifinfomsg));
  struct rtattr nested[] = {{20, IFLA_AF_SPEC}, {16, AF_INET}, {12, IFLA_INET_CONF}};
  append(nested, sizeof nested);
  append_attribute(IPV4_DEVCONF_RP_FILTER, 2);
  return checked("setting rp_filter", exchange()) >= 0;
}

// Packets keep the source address and the maximum size that they had on their direct way. Returns the device of that way; 0 without a
// failure if the node cannot reach the address anyway.
uint32_t divert_to_tun(const struct address *address) {
  begin_route(RTM_GETROUTE, 0, address);
  long result = exchange();
  if (result == -ENETUNREACH || checked("looking up a route", result) < 0) return 0;
  struct rtattr *output = find_attribute(&message.header, sizeof(struct rtmsg), RTA_OIF);
  struct rtattr *preferred = find_attribute(&message.header, sizeof(struct rtmsg), RTA_PREFSRC);
  if (!output || !preferred) return fail("a route has no device or no source address"), 0;
  uint32_t device = *(uint32_t *)RTA_DATA(output);
  struct address source = address_of(RTA_DATA(preferred), address->size);
  struct ifreq direct = ask_device(device, SIOCGIFMTU);
  if (!open_tun() || !loosen_rp_filter(device, direct.ifr_name)) return 0;
  begin_route(RTM_NEWROUTE, NLM_F_ACK | NLM_F_CREATE, address);
  append_attribute(RTA_OIF, tun_index);
  append_bytes(RTA_PREFSRC, source.bytes, source.size);
  append(&(struct rtattr){12, RTA_METRICS}, sizeof(struct rtattr));
  append_attribute(RTAX_MTU, (uint32_t)(direct.ifr_mtu < MAX_MTU ? direct.ifr_mtu : MAX_MTU));
  return checked(is_ipv6(address) ? "adding a route for IPv6" : "adding a route", exchange()) < 0 ? 0 : device;
}

void end_diversion(const struct address *address) {
  begin_route(RTM_DELROUTE, NLM_F_ACK, address);
  append_attribute(RTA_OIF, tun_index);
  checked("deleting a route", exchange());
}

// --- Neighbours ---

static void begin_neighbour(uint16_t type, uint16_t flags, const struct address *address, uint32_t device) {
  struct ndmsg neighbour = {.ndm_family = family_of(address), .ndm_ifindex = (int)device, .ndm_state = NUD_PERMANENT};
  begin_message(type, NLM_F_ACK | flags, &neighbour, sizeof neighbour);
  append_bytes(NDA_DST, address->bytes, address->size);
}

// Gives the neighbour the sender's own hardware address, so that the bridge drops its frames.
void block_neighbour(const struct address *address, uint32_t device) {
  struct ifreq own = ask_device(device, SIOCGIFHWADDR);
  begin_neighbour(RTM_NEWNEIGH, NLM_F_CREATE | NLM_F_REPLACE, address, device);
  append_bytes(NDA_LLADDR, own.ifr_hwaddr.sa_data, ETH_ALEN);
  checked("blocking a link-local address", exchange());
}

void unblock_neighbour(const struct address *address, uint32_t device) {
  begin_neighbour(RTM_DELNEIGH, 0, address, device);
  checked("unblocking a link-local address", exchange());
}
