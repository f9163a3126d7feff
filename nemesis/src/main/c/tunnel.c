// The network between the nodes on SSH hosts. A node's only device is a TUN device, whose packets travel as UDP datagrams to the helper
// of their destination. So faults need no rule, route or queue of the host, and nodes need none of its ports but the tunnel's.
#include "network.h"
#include <linux/if_tun.h>
#include <linux/sockios.h>

// Each node takes the first of these ports that is free.
#define FIRST_PORT 27600
#define LAST_PORT 27699
// The limits of a packet's size. With its headers, the largest fits into the 1420 bytes of common VPNs.
#define SMALLEST_MTU 500
#define LARGEST_MTU 1340
#define MTU_STEP 20
// Keepalives show that the path works, and keep stateful firewalls open. No fault hits them.
#define KEEPALIVE_INTERVAL (200 * MILLI)
#define BATCH 1024

long tunnel_socket = -1, tunnel_device = -1;
static long own_port, next_keepalive, mtu = SMALLEST_MTU;
static struct address own_address;

// Datagrams without the run's secret key are dropped.
static long key;

// By the last byte of their address in the tunnel. Those without a port do not exist.
static struct peer {
  union socket_address address;
  long last_heard;    // When the last datagram of the full size came from it, on the monotonic clock.
  long largest_echo;  // The largest packet that has made the round trip.
} peers[256];

static struct {
  long key;
  enum { PACKET, KEEPALIVE, PING, ECHO, SIZE_PING, SIZE_ECHO } kind : 8;
  unsigned sender : 8;
  int request;
  char packet[MAX_MTU];
} datagram;
#define HEADER_BYTES ((long)(datagram.packet - (char *)&datagram))

// Call it in the host's network namespace, where the socket stays.
void open_tunnel_socket(void) {
  union socket_address any;
  tunnel_socket = open_udp_socket(&any);
  long result = -EADDRINUSE;
  for (own_port = FIRST_PORT - 1; result == -EADDRINUSE && own_port < LAST_PORT;) {
    any.ipv4.sin_port = __builtin_bswap16((uint16_t)++own_port);
    result = sys(bind, tunnel_socket, &any, sizeof any);
  }
  checked(format("binding a UDP port from %d to %d", (long)FIRST_PORT, (long)LAST_PORT), result);
}

static void configure(long socket, long request, struct ifreq setting) { checked("configuring a device", sys(ioctl, socket, request, &setting)); }

static void set_address(long socket, long request, struct address address) {
  struct ifreq setting = {.ifr_name = "eth0"};
  union socket_address value = socket_address_of(&address, 0);
  memcpy(&setting.ifr_addr, &value, sizeof value.ipv4);
  configure(socket, request, setting);
}

// Call it in the node's new network namespace.
void open_tunnel_device(struct address address) {
  own_address = address;
  tunnel_device = checked("opening /dev/net/tun", sys(openat, AT_FDCWD, "/dev/net/tun", O_RDWR | O_NONBLOCK));
  configure(tunnel_device, TUNSETIFF, (struct ifreq){.ifr_name = "eth0", .ifr_flags = IFF_TUN | IFF_NO_PI});
  long socket = sys(socket, AF_INET, SOCK_DGRAM);
  set_address(socket, SIOCSIFADDR, address);
  set_address(socket, SIOCSIFNETMASK, (struct address){4, {255, 255, 255, 0}});
  configure(socket, SIOCSIFTXQLEN, (struct ifreq){.ifr_name = "eth0", .ifr_qlen = 8 * BATCH});
  configure(socket, SIOCSIFFLAGS, (struct ifreq){.ifr_name = "eth0", .ifr_flags = IFF_UP});
  configure(socket, SIOCSIFFLAGS, (struct ifreq){.ifr_name = "lo", .ifr_flags = IFF_UP});
  sys(close, socket);
}

static void send_datagram(unsigned char peer, int kind, int request, long packet_size) {
  datagram.key = key, datagram.kind = kind, datagram.sender = own_address.bytes[3], datagram.request = request;
  const union socket_address *to = &peers[peer].address;
  if (to->ipv4.sin_port) sys(sendto, tunnel_socket, &datagram, HEADER_BYTES + packet_size, 0, to, sizeof *to);
}

// Sends zeros in place of a packet, so that no earlier packet reaches a peer for which it was not meant.
static void send_padded(unsigned char peer, int kind, long size) {
  if (!peers[peer].address.ipv4.sin_port) return;
  memset(datagram.packet, 0, (size_t)size);
  send_datagram(peer, kind, 0, size);
}

static void send_packets(void) {
  for (long count = 0, size; count < BATCH && (size = sys(read, tunnel_device, datagram.packet, sizeof datagram.packet)) > 0; count++) {
    struct address destination = destination_of(datagram.packet);
    if (!is_ipv6(&destination)) send_datagram(destination.bytes[3], PACKET, 0, size);
  }
}

static void receive_datagrams(void) {
  for (long count = 0, size; count < BATCH && (size = sys(read, tunnel_socket, &datagram, sizeof datagram)) >= 0; count++) {
    if (size < HEADER_BYTES || !key || datagram.key != key) continue;
    struct peer *sender = &peers[datagram.sender];
    long packet_size = size - HEADER_BYTES;
    if (datagram.kind == KEEPALIVE || packet_size >= mtu) sender->last_heard = nanos(CLOCK_MONOTONIC);
    switch (datagram.kind) {
      case PACKET: sys(write, tunnel_device, datagram.packet, packet_size); break;
      case KEEPALIVE: break;
      case PING: send_datagram(datagram.sender, ECHO, datagram.request, 0); break;
      case ECHO: print(1, format("%d + \n", (long)datagram.request)); break;
      case SIZE_PING: send_padded(datagram.sender, SIZE_ECHO, packet_size); break;
      case SIZE_ECHO: sender->largest_echo = packet_size > sender->largest_echo ? packet_size : sender->largest_echo; break;
    }
  }
}

// KEY. Returns the UDP port.
long start_tunnel(const char *arguments) {
  key = number(arguments);
  return own_port;
}

// PEER ADDRESS PORT: the last byte of a node's address in the tunnel, and where its helper listens.
void add_tunnel_peer(const char *arguments) {
  unsigned char peer = (unsigned char)parse_number(&arguments);
  struct address address = parse_address(&arguments);
  peers[peer] = (struct peer){socket_address_of(&address, parse_number(&arguments)), nanos(CLOCK_MONOTONIC), 0};
  send_padded(peer, KEEPALIVE, mtu);
}

// PEER. Sends it a ping of each size, and returns the largest packet whose echo has arrived after earlier such requests; 0 if none has.
long try_packet_sizes(const char *arguments) {
  unsigned char peer = (unsigned char)number(arguments);
  for (long size = LARGEST_MTU; size >= SMALLEST_MTU && size > peers[peer].largest_echo; size -= MTU_STEP) send_padded(peer, SIZE_PING, size);
  return peers[peer].largest_echo;
}

// SIZE. Sets the largest packet that the node sends.
void set_tunnel_mtu(const char *arguments) {
  mtu = number(arguments);
  long socket = sys(socket, AF_INET, SOCK_DGRAM);
  configure(socket, SIOCSIFMTU, (struct ifreq){.ifr_name = "eth0", .ifr_mtu = (int)mtu});
  sys(close, socket);
}

// PEER. Returns for how many nanoseconds no datagram of the full size has come from it.
long measure_silence(const char *arguments) {
  receive_datagrams();
  return nanos(CLOCK_MONOTONIC) - peers[(unsigned char)number(arguments)].last_heard;
}

// PEER. The response comes when that helper has answered, and so has delivered all packets that were sent before.
void flush_tunnel(long request, const char *arguments) {
  serve_links();
  send_packets();
  send_datagram((unsigned char)number(arguments), PING, (int)request, 0);
}

// Returns when it must be called again, on the monotonic clock.
long serve_tunnel(void) {
  if (tunnel_device < 0) return NEVER;
  receive_datagrams();
  send_packets();
  if (nanos(CLOCK_MONOTONIC) >= next_keepalive) {
    for (long peer = 0; peer < COUNT(peers); peer++) send_padded((unsigned char)peer, KEEPALIVE, mtu);
    next_keepalive = nanos(CLOCK_MONOTONIC) + KEEPALIVE_INTERVAL;
  }
  return next_keepalive;
}
