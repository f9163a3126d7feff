// Cuts, delays and drops the IPv4 packets that a node sends to other nodes. A route leads them to a TUN device, where we read them, and
// a raw socket sends them on when they are due. The kernel removes the device and its routes when the helper ends, for whatever reason.

// linux/if.h needs only this from the C library's sys/socket.h, whose other definitions clash with the kernel's.
#define _SYS_SOCKET_H
struct sockaddr {
  unsigned short sa_family;
  char sa_data[14];
};

#include <asm/ioctl.h>
#include <asm/socket.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <linux/in.h>
#include <linux/ip.h>
#include <linux/rtnetlink.h>
#include <linux/sockios.h>

#include "helper.h"

// The C library defines these, not the kernel's headers.
enum { AF_INET = 2, AF_NETLINK = 16, SOCK_DGRAM = 2, SOCK_RAW = 3, SOCK_NONBLOCK = O_NONBLOCK };

#define MAX_MTU 1500
#define ALL_LOST 1000000

long tun = -1, probe_socket = -1;
static long raw_socket, netlink, tun_index;

static struct link {
  uint32_t address, device;
  long delay, lost;  // Nanoseconds, and packets in a million.
  int is_wanted;
} links[256];
static long link_count;

// The packets that wait, in the order in which they are due.
static struct packet {
  struct packet *next;
  long due, size;
  uint32_t device;
  char bytes[MAX_MTU];
} packets[16384], *first, *last, *unused;
static long packet_count;

// --- Devices and routes; see rtnetlink(7) ---

static union {
  struct nlmsghdr header;
  char bytes[4096];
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

static void append_attribute(uint16_t type, uint32_t value) {
  append(&(struct rtattr){RTA_LENGTH(sizeof value), type}, sizeof(struct rtattr));
  append(&value, sizeof value);
}

// Replaces the message by the kernel's response.
static int exchange(const char *what) {
  long result = sys(write, netlink, &message, message.header.nlmsg_len);
  if (result >= 0) result = sys(read, netlink, &message, sizeof message);
  if (result >= 0 && message.header.nlmsg_type == NLMSG_ERROR) result = ((struct nlmsgerr *)NLMSG_DATA(&message.header))->error;
  return checked(what, result) >= 0;
}

static uint32_t route_attribute(uint16_t type) {
  long size = (long)RTM_PAYLOAD(&message.header);
  for (struct rtattr *at = RTM_RTA(NLMSG_DATA(&message.header)); RTA_OK(at, size); at = RTA_NEXT(at, size)) {
    if (at->rta_type == type) return *(uint32_t *)RTA_DATA(at);
  }
  return 0;
}

static void begin_route(uint16_t type, uint16_t flags, uint32_t address) {
  struct rtmsg route = {.rtm_family = AF_INET, .rtm_dst_len = 32};
  if (type != RTM_GETROUTE) route = (struct rtmsg){AF_INET, 32, 0, 0, RT_TABLE_MAIN, RTPROT_STATIC, RT_SCOPE_LINK, RTN_UNICAST, 0};
  begin_message(type, flags, &route, sizeof route);
  append_attribute(RTA_DST, address);
}

static int open_tun(void) {
  if (tun >= 0) return 1;
  netlink = checked("opening a netlink socket", sys(socket, AF_NETLINK, SOCK_RAW, NETLINK_ROUTE));
  raw_socket = checked("opening a raw socket", sys(socket, AF_INET, SOCK_RAW | SOCK_NONBLOCK, IPPROTO_RAW));
  long device = checked("opening /dev/net/tun", sys(openat, AT_FDCWD, "/dev/net/tun", O_RDWR | O_NONBLOCK));
  struct ifreq request = {.ifr_name = "ordeal%d", .ifr_flags = IFF_TUN | IFF_NO_PI};
  if (failure[0] || checked("creating a TUN device", sys(ioctl, device, TUNSETIFF, &request)) < 0) return 0;
  sys(setsockopt, raw_socket, SOL_SOCKET, SO_SNDBUFFORCE, &(int){1 << 24}, sizeof(int));
  sys(ioctl, raw_socket, SIOCGIFINDEX, &request);
  tun_index = request.ifr_ifindex;
  struct ifinfomsg up = {.ifi_index = (int)tun_index, .ifi_flags = IFF_UP, .ifi_change = IFF_UP};
  begin_message(RTM_NEWLINK, NLM_F_ACK, &up, sizeof up);
  append_attribute(IFLA_TXQLEN, COUNT(packets));
  if (exchange("starting the TUN device")) tun = device;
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
  return exchange("setting rp_filter");
}

// Packets keep the source address and the maximum size that they had on their direct way.
static struct link *add_link(uint32_t address) {
  if (link_count == COUNT(links)) fail("the node has too many links");
  if (failure[0] || !open_tun()) return 0;
  begin_route(RTM_GETROUTE, 0, address);
  if (!exchange("looking up a route")) return 0;
  uint32_t device = route_attribute(RTA_OIF), source = route_attribute(RTA_PREFSRC);
  struct ifreq request = {.ifr_ifindex = (int)device};
  sys(ioctl, raw_socket, SIOCGIFNAME, &request);
  sys(ioctl, raw_socket, SIOCGIFMTU, &request);
  if (!loosen_rp_filter(device, request.ifr_name)) return 0;
  begin_route(RTM_NEWROUTE, NLM_F_ACK | NLM_F_CREATE, address);
  append_attribute(RTA_OIF, (uint32_t)tun_index);
  append_attribute(RTA_PREFSRC, source);
  append(&(struct rtattr){12, RTA_METRICS}, sizeof(struct rtattr));
  append_attribute(RTAX_MTU, (uint32_t)(request.ifr_mtu < MAX_MTU ? request.ifr_mtu : MAX_MTU));
  if (!exchange("adding a route")) return 0;
  links[link_count] = (struct link){.address = address, .device = device};
  return &links[link_count++];
}

static struct link *find_link(uint32_t address) {
  for (long i = 0; i < link_count; i++) {
    if (links[i].address == address) return &links[i];
  }
  return 0;
}

static uint32_t parse_address(const char **arguments) { return __builtin_bswap32((uint32_t)parse_number(arguments)); }

// ADDRESS DELAY LOST, for each impaired link.
void set_links(const char *arguments) {
  for (long i = 0; i < link_count; i++) links[i].is_wanted = 0;
  while (*arguments) {
    uint32_t address = parse_address(&arguments);
    struct link *link = find_link(address);
    if (!link && !(link = add_link(address))) return;
    link->delay = parse_number(&arguments);
    link->lost = parse_number(&arguments);
    link->is_wanted = 1;
  }
  for (long i = link_count - 1; i >= 0; i--) {
    if (links[i].is_wanted) continue;
    begin_route(RTM_DELROUTE, NLM_F_ACK, links[i].address);
    append_attribute(RTA_OIF, (uint32_t)tun_index);
    exchange("deleting a route");
    links[i] = links[--link_count];
  }
}

// --- Packets ---

static long random_below(long bound) {
  static unsigned long state;
  if (!state) state = (unsigned long)nanos(CLOCK_MONOTONIC);
  state = state * 6364136223846793005UL + 1442695040888963407UL;
  return (long)(state >> 33) % bound;
}

static void enqueue(struct packet *packet) {
  struct packet **place = first && last->due <= packet->due ? &last->next : &first;
  while (*place && (*place)->due <= packet->due) place = &(*place)->next;
  packet->next = *place;
  *place = packet;
  if (!packet->next) last = packet;
}

// While all buffers are in use, packets are lost, as in a full queue of a router.
static void read_packets(void) {
  static struct packet overflow;
  for (long count = 0; count < COUNT(packets); count++) {
    if (!unused && packet_count < COUNT(packets)) unused = &packets[packet_count++];
    struct packet *packet = unused ? unused : &overflow;
    packet->size = sys(read, tun, packet->bytes, sizeof packet->bytes);
    if (packet->size <= 0) return;
    struct iphdr *header = (void *)packet->bytes;
    struct link *link = header->version == 4 ? find_link(header->daddr) : 0;
    if (!link || packet == &overflow || random_below(ALL_LOST) < link->lost) continue;
    unused = packet->next;
    packet->due = nanos(CLOCK_MONOTONIC) + link->delay;
    packet->device = link->device;
    enqueue(packet);
  }
}

static void send_due_packets(void) {
  while (first && first->due <= nanos(CLOCK_MONOTONIC)) {
    struct packet *packet = first;
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_addr = {((struct iphdr *)packet->bytes)->daddr}};
    // Naming the device keeps the packet from taking our route again.
    sys(setsockopt, raw_socket, IPPROTO_IP, IP_UNICAST_IF, &(uint32_t){__builtin_bswap32(packet->device)}, sizeof(uint32_t));
    sys(sendto, raw_socket, packet->bytes, packet->size, 0, &to, sizeof to);
    first = packet->next;
    packet->next = unused;
    unused = packet;
  }
}

// --- Probes: datagrams between two helpers, which take the same way as the packets of their nodes ---

struct probe {
  enum { COUNTED = 0x0dea1, PING, ECHO } kind;
  int value;  // The number of the sending node, or of the request.
};
static long counts[256];

long probe_port(void) {
  struct sockaddr_in own = {.sin_family = AF_INET};
  if (probe_socket < 0) {
    probe_socket = checked("opening a UDP socket", sys(socket, AF_INET, SOCK_DGRAM | SOCK_NONBLOCK));
    sys(setsockopt, probe_socket, SOL_SOCKET, SO_RCVBUFFORCE, &(int){1 << 24}, sizeof(int));
    sys(setsockopt, probe_socket, SOL_SOCKET, SO_SNDBUFFORCE, &(int){1 << 24}, sizeof(int));
    checked("binding a UDP socket", sys(bind, probe_socket, &own, sizeof own));
  }
  sys(getsockname, probe_socket, &own, &(int){sizeof own});
  return __builtin_bswap16(own.sin_port);
}

static struct sockaddr_in parse_destination(const char **arguments) {
  struct sockaddr_in to = {.sin_family = AF_INET, .sin_addr = {parse_address(arguments)}};
  to.sin_port = __builtin_bswap16((uint16_t)parse_number(arguments));
  return to;
}

static void send_probe(struct probe probe, const struct sockaddr_in *to) {
  sys(sendto, probe_socket, &probe, sizeof probe, 0, to, sizeof *to);
}

// ADDRESS PORT SENDER COUNT
void send_probes(const char *arguments) {
  struct sockaddr_in to = parse_destination(&arguments);
  struct probe probe = {COUNTED, (int)parse_number(&arguments)};
  for (long count = parse_number(&arguments); count > 0; count--) send_probe(probe, &to);
  serve_links();
}

// ADDRESS PORT
void send_ping(long request, const char *arguments) {
  struct sockaddr_in to = parse_destination(&arguments);
  send_probe((struct probe){PING, (int)request}, &to);
}

long count_probes(long sender) {
  serve_links();
  return counts[sender % COUNT(counts)];
}

static void read_probes(void) {
  struct probe probe;
  struct sockaddr_in from;
  while (sys(recvfrom, probe_socket, &probe, sizeof probe, 0, &from, &(int){sizeof from}) == sizeof probe) {
    if (probe.kind == COUNTED) counts[(unsigned)probe.value % COUNT(counts)]++;
    if (probe.kind == PING) send_probe((struct probe){ECHO, probe.value}, &from);
    if (probe.kind == ECHO) print(1, format("%d + \n", (long)probe.value));
  }
}

// Returns when it must be called again, on the monotonic clock.
long serve_links(void) {
  if (probe_socket >= 0) read_probes();
  if (tun >= 0) read_packets();
  send_due_packets();
  return first ? first->due : NEVER;
}
