// What the parts of the helper share that deal with the network.

// linux/if.h needs only this from the C library's sys/socket.h, whose other definitions clash with the kernel's.
#define _SYS_SOCKET_H
struct sockaddr {
  unsigned short sa_family;
  char sa_data[14];
};

#include <asm/ioctl.h>
#include <asm/socket.h>
#include <linux/if.h>
#include <linux/in.h>
#include <linux/in6.h>

#include "helper.h"

// The C library defines these, not the kernel's headers.
enum { AF_INET = 2, AF_INET6 = 10, AF_NETLINK = 16, AF_PACKET = 17, SOCK_STREAM = 1, SOCK_DGRAM = 2, SOCK_RAW = 3, SOCK_NONBLOCK = O_NONBLOCK };

#define MAX_MTU 1500
#define MAX_ADDRESSES 256

// A rootless engine allows no more than the machine's limit.
INLINE void enlarge_buffers(long socket) {
  int size = 1 << 24;
  if (sys(setsockopt, socket, SOL_SOCKET, SO_RCVBUFFORCE, &size, sizeof size)) sys(setsockopt, socket, SOL_SOCKET, SO_RCVBUF, &size, sizeof size);
  if (sys(setsockopt, socket, SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof size)) sys(setsockopt, socket, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
}

// --- address.c ---

// Of IPv4 or IPv6. Requests and responses have its bytes in hexadecimal.
struct address {
  size_t size;
  unsigned char bytes[16];
};

union socket_address {
  struct sockaddr_in ipv4;
  struct sockaddr_in6 ipv6;
};

INLINE int is_ipv6(const struct address *address) { return address->size == 16; }
INLINE unsigned char family_of(const struct address *address) { return is_ipv6(address) ? AF_INET6 : AF_INET; }
INLINE int is_same_address(const struct address *one, const struct address *other) { return !memcmp(one, other, sizeof *one); }

struct address address_of(const void *bytes, size_t size);
struct address parse_address(const char **text);
const char *address_text(const struct address *address);  // The result lasts until the next call.
struct address destination_of(const void *packet);
union socket_address socket_address_of(const struct address *address, long port);

// --- routes.c ---

uint32_t divert_to_tun(const struct address *address);
void end_diversion(const struct address *address);
void block_neighbour(const struct address *address, uint32_t device);
void unblock_neighbour(const struct address *address, uint32_t device);

// --- probes.c and tunnel.c ---

long open_udp_socket(union socket_address *any);
void open_tunnel_socket(void);
void open_tunnel_device(struct address address);
