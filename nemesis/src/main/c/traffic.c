// Notices to which addresses a node sends packets of its own, also over a link that is cut; see packet(7). A filter in the kernel passes
// only packets to addresses that were not used since the last request, so the helper sleeps while the nodes talk.
#include "network.h"

#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/ip.h>
#include <linux/ipv6.h>
#include <linux/udp.h>

// Enough for the longest header of IPv4, and that of UDP.
#define HEADER_BYTES 68

long traffic_socket = -1;

static struct {
  struct address address;
  int is_used;
} watched[MAX_ADDRESSES];
static long watched_count;

// It compares only the last four bytes of the destination.
static void attach_filter(void) {
  static const struct sock_filter load_destination[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, SKF_AD_OFF + SKF_AD_PKTTYPE),
      BPF_JUMP(BPF_JMP | BPF_JEQ, PACKET_OUTGOING, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, SKF_AD_OFF + SKF_AD_PROTOCOL),
      BPF_JUMP(BPF_JMP | BPF_JEQ, ETH_P_IP, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ, ETH_P_IPV6, 3, 0),
      BPF_STMT(BPF_RET, 0),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct iphdr, daddr)),
      BPF_STMT(BPF_JMP | BPF_JA, 1),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct ipv6hdr, daddr) + 12),
  };
  struct sock_filter code[COUNT(load_destination) + 2 * MAX_ADDRESSES + 1];
  struct sock_fprog program = {COUNT(load_destination), memcpy(code, load_destination, sizeof load_destination)};
  for (long i = 0; i < watched_count; i++) {
    if (watched[i].is_used) continue;
    uint32_t last_bytes = __builtin_bswap32(*(uint32_t *)(watched[i].address.bytes + watched[i].address.size - 4));
    code[program.len++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ, last_bytes, 0, 1);
    code[program.len++] = (struct sock_filter)BPF_STMT(BPF_RET, HEADER_BYTES);
  }
  code[program.len++] = (struct sock_filter)BPF_STMT(BPF_RET, 0);
  checked("filtering a packet socket", sys(setsockopt, traffic_socket, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program));
}

// Our probes are not, and neither is ICMP, which they make the kernel send.
static int is_from_node(const char *packet) {
  const struct iphdr *ipv4 = (const void *)packet;
  int protocol = ipv4->version == 4 ? ipv4->protocol : ((const struct ipv6hdr *)packet)->nexthdr;
  const struct udphdr *udp = (const void *)(packet + (ipv4->version == 4 ? 4UL * ipv4->ihl : sizeof(struct ipv6hdr)));
  if (protocol == IPPROTO_UDP) return __builtin_bswap16(udp->source) != probe_port();
  return protocol != IPPROTO_ICMP && protocol != IPPROTO_ICMPV6;
}

void read_traffic(void) {
  _Alignas(4) char packet[HEADER_BYTES];
  while (sys(read, traffic_socket, packet, sizeof packet) > 0) {
    struct address destination = destination_of(packet);
    for (long i = 0; i < watched_count; i++) {
      if (watched[i].is_used || !is_same_address(&watched[i].address, &destination) || !is_from_node(packet)) continue;
      watched[i].is_used = 1;
      attach_filter();
    }
  }
}

// It receives nothing before it is bound, and so nothing unfiltered.
static void open_traffic_socket(void) {
  traffic_socket = checked("opening a packet socket", sys(socket, AF_PACKET, SOCK_DGRAM | SOCK_NONBLOCK, 0));
  enlarge_buffers(traffic_socket);
  attach_filter();
  struct sockaddr_ll all_devices = {.sll_family = AF_PACKET, .sll_protocol = __builtin_bswap16(ETH_P_ALL)};
  checked("binding a packet socket", sys(bind, traffic_socket, &all_devices, sizeof all_devices));
}

// ADDRESS…
const char *watch_traffic(const char *arguments) {
  const char *used = "";
  if (traffic_socket < 0) open_traffic_socket();
  read_traffic();
  for (long i = 0; i < watched_count; i++) {
    if (watched[i].is_used) used = format("%s%s ", used, address_text(&watched[i].address));
    watched[i].is_used = 0;
  }
  for (watched_count = 0; *arguments && watched_count < COUNT(watched);) watched[watched_count++].address = parse_address(&arguments);
  attach_filter();
  return used;
}
