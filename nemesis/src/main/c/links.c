// Cuts, delays and drops the packets that a node sends to other nodes. A route leads them to a TUN device, where we read them, and a raw
// socket sends them on when they are due. No route can divert packets to a link-local address, so those are only cut, as a neighbour.
#include "network.h"

#define ALL_LOST 1000000

// In place of a number of lost packets: all are lost, and the sender is told that there is no route to the host.
#define UNREACHABLE (2 * ALL_LOST)

// For IPv4 and IPv6.
static long raw_sockets[2] = {-1, -1};

static struct link {
  struct address address;
  uint32_t scope;    // The device of a link-local address; otherwise 0.
  uint32_t device;   // Of the direct way.
  long delay, lost;  // Nanoseconds, and packets in a million or UNREACHABLE.
  int is_wanted;
} links[MAX_ADDRESSES];
static long link_count;

// The packets that wait, in the order in which they are due.
static struct packet {
  struct packet *next;
  long due, size;
  uint32_t device;
  char bytes[MAX_MTU];
} packets[16384], *first, *last, *unused;
static long packet_count;

static int open_raw_socket(const struct address *address) {
  long *raw = &raw_sockets[is_ipv6(address)];
  if (*raw >= 0) return 1;
  *raw = checked("opening a raw socket", sys(socket, family_of(address), SOCK_RAW | SOCK_NONBLOCK, IPPROTO_RAW));
  enlarge_buffers(*raw);
  return *raw >= 0;
}

static void add_link(struct link link) {
  if (link_count == COUNT(links)) {
    fail("the node has too many links");
  } else if (link.scope) {
    block_neighbour(&link.address, link.scope);
    if (!failure[0]) links[link_count++] = link;
  } else if (open_raw_socket(&link.address) && (link.device = divert_to_tun(&link.address))) {
    links[link_count++] = link;
  }
}

static void remove_link(struct link *link) {
  if (link->scope) {
    unblock_neighbour(&link->address, link->scope);
  } else {
    end_diversion(&link->address);
  }
  *link = links[--link_count];
}

static struct link *find_link(struct address address, uint32_t scope) {
  for (long i = 0; i < link_count; i++) {
    if (is_same_address(&links[i].address, &address) && links[i].scope == scope) return &links[i];
  }
  return 0;
}

// ADDRESS SCOPE DELAY LOST, for each impaired link.
void set_links(const char *arguments) {
  for (long i = 0; i < link_count; i++) links[i].is_wanted = 0;
  while (*arguments) {
    struct link wanted = {.address = parse_address(&arguments), .is_wanted = 1};
    wanted.scope = (uint32_t)parse_number(&arguments);
    wanted.delay = parse_number(&arguments);
    wanted.lost = parse_number(&arguments);
    if (wanted.scope && wanted.lost < ALL_LOST) continue;
    struct link *link = find_link(wanted.address, wanted.scope);
    if (link) {
      wanted.device = link->device;
      *link = wanted;
    } else {
      add_link(wanted);
    }
    if (failure[0]) return;
  }
  for (long i = link_count - 1; i >= 0; i--) {
    if (!links[i].is_wanted) remove_link(&links[i]);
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

static void put_checksum(unsigned char *to, const unsigned char *bytes, long size, long sum) {
  for (long i = 0; i < size; i++) sum += i % 2 ? bytes[i] : bytes[i] << 8;
  while (sum >> 16) sum = (sum & 0xffff) + (sum >> 16);
  to[0] = (unsigned char)(~sum >> 8), to[1] = (unsigned char)~sum;
}

// Answers a packet with "host unreachable" (RFC 792) or "address unreachable" (RFC 4443), as if from its destination.
static void reject(const struct packet *packet, int is_version_6) {
  unsigned char reply[256] = {0};
  long header = is_version_6 ? 40 : 20, address = is_version_6 ? 16 : 4, source = header - 2 * address;
  long quoted = packet->size < 128 ? packet->size : 128, size = header + 8 + quoted;
  memcpy(reply + source, packet->bytes + source + address, (size_t)address);
  memcpy(reply + source + address, packet->bytes + source, (size_t)address);
  memcpy(reply + header + 8, packet->bytes, (size_t)quoted);
  if (is_version_6) {
    reply[0] = 0x60, reply[5] = (unsigned char)(size - header), reply[6] = IPPROTO_ICMPV6, reply[7] = 64;
    reply[header] = 1, reply[header + 1] = 3;
    put_checksum(reply + header + 2, reply + source, size - source, size - header + IPPROTO_ICMPV6);
  } else {
    reply[0] = 0x45, reply[3] = (unsigned char)size, reply[8] = 64, reply[9] = IPPROTO_ICMP;
    put_checksum(reply + 10, reply, header, 0);
    reply[header] = 3, reply[header + 1] = 1;
    put_checksum(reply + header + 2, reply + header, size - header, 0);
  }
  sys(write, tun, reply, size);
}

// While all buffers are in use, packets are lost, as in a full queue of a router.
static void read_packets(void) {
  static struct packet overflow;
  for (long count = 0; count < COUNT(packets); count++) {
    if (!unused && packet_count < COUNT(packets)) unused = &packets[packet_count++];
    struct packet *packet = unused ? unused : &overflow;
    packet->size = sys(read, tun, packet->bytes, sizeof packet->bytes);
    if (packet->size <= 0) return;
    struct link *link = find_link(destination_of(packet->bytes), 0);
    if (link && link->lost == UNREACHABLE) reject(packet, is_ipv6(&link->address));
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
    struct address destination = destination_of(packet->bytes);
    union socket_address to = socket_address_of(&destination, 0);
    long raw = raw_sockets[is_ipv6(&destination)];
    // Naming the device keeps the packet from taking our route again.
    if (is_ipv6(&destination)) {
      sys(setsockopt, raw, SOL_SOCKET, SO_BINDTOIFINDEX, &packet->device, sizeof packet->device);
    } else {
      sys(setsockopt, raw, IPPROTO_IP, IP_UNICAST_IF, &(uint32_t){__builtin_bswap32(packet->device)}, sizeof(uint32_t));
    }
    sys(sendto, raw, packet->bytes, packet->size, 0, &to, sizeof to);
    first = packet->next;
    packet->next = unused;
    unused = packet;
  }
}

// Returns when it must be called again, on the monotonic clock.
long serve_links(void) {
  if (probe_socket >= 0) read_probes();
  if (tun >= 0) read_packets();
  send_due_packets();
  return first ? first->due : NEVER;
}
