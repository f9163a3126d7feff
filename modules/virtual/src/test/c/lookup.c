// Prints how many addresses each argument has, the first of them, and its name.
#include <netdb.h>
#include <stdio.h>

int main(int count, char **names) {
  while (*++names) {
    struct addrinfo *first;
    int error = getaddrinfo(*names, 0, &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &first), found = 0;
    if (error) {
      puts(error == EAI_NONAME ? "unknown" : gai_strerror(error));
      continue;
    }
    char address[64], name[256];
    for (struct addrinfo *each = first; each; each = each->ai_next) found++;
    getnameinfo(first->ai_addr, first->ai_addrlen, address, sizeof address, 0, 0, NI_NUMERICHOST);
    getnameinfo(first->ai_addr, first->ai_addrlen, name, sizeof name, 0, 0, 0);
    printf("%d %s %s\n", found, address, name);
  }
}
