// Addresses of both versions of IP.
#include "network.h"

#include <linux/ip.h>
#include <linux/ipv6.h>

struct address address_of(const void *bytes, size_t size) {
  struct address address = {.size = size};
  memcpy(address.bytes, bytes, size);
  return address;
}

struct address parse_address(const char **text) {
  struct address address = {0};
  for (; **text > ' ' && address.size < sizeof address.bytes; *text += 2) {
    address.bytes[address.size++] = (unsigned char)number((char[]){'0', 'x', (*text)[0], (*text)[1], 0});
  }
  *text += **text == ' ';
  return address;
}

const char *address_text(const struct address *address) {
  static char text[2 * sizeof address->bytes + 1];
  for (size_t i = 0; i < 2 * address->size; i++) text[i] = "0123456789abcdef"[address->bytes[i / 2] >> (i % 2 ? 0 : 4) & 15];
  text[2 * address->size] = 0;
  return text;
}

struct address destination_of(const void *packet) {
  const struct iphdr *ipv4 = packet;
  const struct ipv6hdr *ipv6 = packet;
  return ipv4->version == 4 ? address_of(&ipv4->daddr, sizeof ipv4->daddr) : address_of(&ipv6->daddr, sizeof ipv6->daddr);
}

union socket_address socket_address_of(const struct address *address, long port) {
  // Both versions have the family and the port in the same place.
  union socket_address result = {.ipv6 = {.sin6_family = family_of(address), .sin6_port = __builtin_bswap16((uint16_t)port)}};
  memcpy(is_ipv6(address) ? (void *)&result.ipv6.sin6_addr : &result.ipv4.sin_addr, address->bytes, address->size);
  return result;
}
