// Datagrams between two helpers, which take the same way as the packets of their nodes.
#include "network.h"

long probe_socket = -1;

struct probe {
  enum { COUNTED = 0x0dea1, PING, ECHO } kind;
  int value;  // The number of the sending node, or of the request.
};
static long counts[256];

// A socket of IPv6 serves both versions, if the kernel has it. `any` becomes the wildcard address of the socket's family.
long open_udp_socket(union socket_address *any) {
  *any = (union socket_address){.ipv6 = {.sin6_family = AF_INET6}};
  long udp = sys(socket, AF_INET6, SOCK_DGRAM | SOCK_NONBLOCK);
  if (udp >= 0) {
    sys(setsockopt, udp, IPPROTO_IPV6, IPV6_V6ONLY, &(int){0}, sizeof(int));
  } else {
    any->ipv4.sin_family = AF_INET;
    udp = checked("opening a UDP socket", sys(socket, AF_INET, SOCK_DGRAM | SOCK_NONBLOCK));
  }
  enlarge_buffers(udp);
  return udp;
}

static void open_probe_socket(void) {
  union socket_address any;
  probe_socket = open_udp_socket(&any);
  checked("binding a UDP socket", sys(bind, probe_socket, &any, sizeof any));
}

long probe_port(void) {
  union socket_address own = {0};
  if (probe_socket < 0) open_probe_socket();
  sys(getsockname, probe_socket, &own, &(int){sizeof own});
  return __builtin_bswap16(own.ipv4.sin_port);
}

// ADDRESS SCOPE PORT
static union socket_address parse_destination(const char **arguments) {
  struct address address = parse_address(arguments);
  long scope = parse_number(arguments);
  union socket_address to = socket_address_of(&address, parse_number(arguments));
  to.ipv6.sin6_scope_id = (uint32_t)scope;
  return to;
}

static void send_probe(struct probe probe, const union socket_address *to) {
  sys(sendto, probe_socket, &probe, sizeof probe, 0, to, sizeof *to);
}

// ADDRESS SCOPE PORT SENDER COUNT
void send_probes(const char *arguments) {
  union socket_address to = parse_destination(&arguments);
  struct probe probe = {COUNTED, (int)parse_number(&arguments)};
  for (long count = parse_number(&arguments); count > 0; count--) send_probe(probe, &to);
  serve_links();
}

// ADDRESS SCOPE PORT
void send_ping(long request, const char *arguments) {
  union socket_address to = parse_destination(&arguments);
  send_probe((struct probe){PING, (int)request}, &to);
}

long count_probes(long sender) {
  serve_links();
  return counts[sender % COUNT(counts)];
}

void read_probes(void) {
  struct probe probe;
  union socket_address from;
  while (sys(recvfrom, probe_socket, &probe, sizeof probe, 0, &from, &(int){sizeof from}) == sizeof probe) {
    if (probe.kind == COUNTED) counts[(unsigned)probe.value % COUNT(counts)]++;
    if (probe.kind == PING) send_probe((struct probe){ECHO, probe.value}, &from);
    if (probe.kind == ECHO) print(1, format("%d + \n", (long)probe.value));
  }
}
