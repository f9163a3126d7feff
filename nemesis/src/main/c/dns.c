// A name server that knows no name. The Docker engine forwards to it the queries that are not about containers; see ClosedBridge.java.
#include "network.h"

// The parts of a message's header (RFC 1035, section 4.1.1). The flags are in its third and fourth byte.
enum { DNS_PORT = 53, HEADER_SIZE = 12 };
enum { FLAG_RESPONSE = 0x80, FLAG_AUTHORITATIVE = 0x04, FLAG_RECURSION_AVAILABLE = 0x80, RCODE_NXDOMAIN = 3 };

// Answers every query over UDP with NXDOMAIN. It returns only if it cannot listen.
int serve_dns(void) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = __builtin_bswap16(DNS_PORT)};
  long udp = checked("opening a UDP socket", sys(socket, AF_INET, SOCK_DGRAM));
  checked("binding the port of DNS", sys(bind, udp, &any, sizeof any));
  if (failure[0]) return print(2, failure), 1;
  while (1) {
    unsigned char message[MAX_MTU];
    struct sockaddr_in client;
    long size = sys(recvfrom, udp, message, sizeof message, 0, &client, &(int){sizeof client});
    if (size < HEADER_SIZE || message[2] & FLAG_RESPONSE) continue;
    // A response repeats the id and the question of its query, so only the flags change.
    message[2] |= FLAG_RESPONSE | FLAG_AUTHORITATIVE;
    message[3] = FLAG_RECURSION_AVAILABLE | RCODE_NXDOMAIN;
    sys(sendto, udp, message, size, 0, &client, sizeof client);
  }
}
