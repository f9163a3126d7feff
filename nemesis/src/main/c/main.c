// Ordeal's helper injects clock and network faults into one real node. It needs no library and no other program.
//
//   ordeal-helper processes   serves a node whose processes have marks; only for its clock
//   ordeal-helper container   serves the node whose PID and network namespaces it shares
//   ordeal-helper machine …   builds the namespaces of a node on an SSH host, and serves its links; see machine.c
//   ordeal-helper sandbox DIR builds the namespaces in which Ordeal handles the nodes' files on an SSH host, and holds them
//   ordeal-helper host …      serves an SSH connection, with a protocol of its own; see host.c
//   ordeal-helper files [DIR] serves a directory, by default /files; see files.c
//   ordeal-helper trial       prints `ok` if this machine lets it shift clocks, and otherwise the reason
//   ordeal-helper init …      and `timeout …` run programs in the node's own container; see init.c
//   ordeal-helper dns         is a name server that knows no name; see dns.c
//   ordeal-helper client …    runs a client program, and redirects its connections to the nodes; see redirect.c
//   ordeal-helper exists PATH
//   ordeal-helper sleep
//
// A server reads lines `ID VERB NUMBERS…`, and responds with `ID + RESULT` or `ID - REASON`. After the line `quit`, or when its input
// ends because Ordeal was killed, it undoes its changes and exits.
//
//   clock AHEAD DRIFT MARK…                 sets the wall clock; see struct shift
//   ahead                                   the number of processes, and how far ahead their clocks are
//   time                                    the real time of the helper's machine
//   addresses                               ADDRESS@DEVICE for each address of the node
//   links (ADDRESS SCOPE DELAY LOST)…       impairs exactly these links; see struct link
//   traffic ADDRESS…                        watches these, and returns those of the last such request that the node has sent to
//   port                                    the UDP port for the probes of other helpers
//   send ADDRESS SCOPE PORT SENDER COUNT    sends probes
//   count SENDER                            how many probes have arrived from a sender
//   ping ADDRESS SCOPE PORT                 responds only when the other helper has
//   pause, resume, stopped                  stop and continue the node's processes, and count the stopped ones
//   tunnel KEY, peer …, flush PEER          connect a machine to the others; see tunnel.c
//   sizes PEER, mtu SIZE, silence PEER      find and set the size of its packets, and watch the path from a peer
#include <linux/poll.h>
#include <linux/signalfd.h>

#include "helper.h"

static const char *served_directory;

static void handle(char *line) {
  const char *verb = line, *arguments, *result = "";
  long request = parse_number(&verb);
  for (arguments = verb; *arguments > ' '; arguments++) {}
  if (*arguments) *(char *)arguments++ = 0;
  failure[0] = 0;
  if (served_directory) {
    result = serve_files(served_directory, verb, arguments);
  } else if (equals(verb, "clock")) {
    set_clock(arguments);
  } else if (equals(verb, "ahead")) {
    result = read_clock();
  } else if (equals(verb, "time")) {
    result = format("%d", nanos(CLOCK_REALTIME));
  } else if (!owns_all_processes) {
    fail("only the links of a container can be changed");
  } else if (equals(verb, "addresses")) {
    result = own_addresses();
  } else if (equals(verb, "traffic")) {
    result = watch_traffic(arguments);
  } else if (equals(verb, "links")) {
    set_links(arguments);
  } else if (equals(verb, "port")) {
    result = format("%d", probe_port());
  } else if (equals(verb, "send")) {
    send_probes(arguments);
  } else if (equals(verb, "count")) {
    result = format("%d", count_probes(number(arguments)));
  } else if (equals(verb, "ping")) {
    send_ping(request, arguments);
    return;
  } else if (equals(verb, "pause")) {
    pause_node();
  } else if (equals(verb, "resume")) {
    resume_node();
  } else if (equals(verb, "stopped")) {
    result = format("%d", count_stopped_processes());
  } else if (equals(verb, "tunnel")) {
    result = format("%d", start_tunnel(arguments));
  } else if (equals(verb, "peer")) {
    add_tunnel_peer(arguments);
  } else if (equals(verb, "sizes")) {
    result = format("%d", try_packet_sizes(arguments));
  } else if (equals(verb, "mtu")) {
    set_tunnel_mtu(arguments);
  } else if (equals(verb, "silence")) {
    result = format("%d", measure_silence(arguments));
  } else if (equals(verb, "flush")) {
    flush_tunnel(request, arguments);
    return;
  } else {
    fail("unknown request");
  }
  if (!failure[0] && strlen(result) > 1000) {  // It may not fit into the buffer of `format`.
    print(1, format("%d + ", request)), print(1, result), print(1, "\n");
    return;
  }
  print(1, failure[0] ? format("%d - %s\n", request, failure) : format("%d + %s\n", request, result));
}

// Returns false at the end of the input.
static int read_requests(void) {
  static char input[16384];
  static long size;
  long count = sys(read, 0, input + size, sizeof input - (unsigned long)size), begin = 0;
  if (count <= 0) return 0;
  size += count;
  for (long at = 0; at < size; at++) {
    if (input[at] != '\n') continue;
    input[at] = 0;
    if (equals(input + begin, "quit")) return 0;
    handle(input + begin);
    begin = at + 1;
  }
  size -= begin;
  memcpy(input, input + begin, (size_t)size);
  return 1;
}

static int serve(void) {
  // Signals for all processes of the node, or for Ordeal's process group, are not meant for the helper.
  sys(rt_sigprocmask, SIG_SETMASK, &(unsigned long){~0UL}, 0, 8);
  long stops = sys(signalfd4, -1, &(unsigned long){1UL << (SIGCHLD - 1)}, 8, SFD_NONBLOCK);
  while (1) {
    struct signalfd_siginfo details;
    sys(read, stops, &details, sizeof details);
    long for_clock = serve_clock(), for_links = serve_links(), next = for_clock < for_links ? for_clock : for_links;
    long for_tunnel = serve_tunnel();
    if (for_tunnel < next) next = for_tunnel;
    long left = next - nanos(CLOCK_MONOTONIC);
    struct __kernel_timespec timeout = {left < 0 ? 0 : left / SECOND, left < 0 ? 0 : left % SECOND};
    struct pollfd inputs[] = {{0, POLLIN, 0}, {(int)traffic_socket, POLLIN, 0}, {(int)stops, POLLIN, 0},
                              {(int)tun, POLLIN, 0}, {(int)probe_socket, POLLIN, 0},
                              {(int)tunnel_socket, POLLIN, 0}, {(int)tunnel_device, POLLIN, 0}};
    sys(ppoll, inputs, COUNT(inputs), next == NEVER ? 0 : &timeout);
    if (inputs[1].revents) read_traffic();
    if (inputs[0].revents && !read_requests()) break;
  }
  set_links("");
  restore_clock();
  return 0;
}

int main(int count, char **arguments) {
  const char *mode = count > 1 ? arguments[1] : "";
  int is_machine = equals(mode, "machine") && count == 6;
  if (is_machine && !build_machine(arguments + 2)) return print(2, failure), 1;
  int is_sandbox = equals(mode, "sandbox") && count == 3;
  if (is_sandbox && !build_sandbox(arguments[2])) return print(2, failure), 1;
  owns_all_processes = is_machine || equals(mode, "container");
  if (equals(mode, "files")) served_directory = count > 2 ? arguments[2] : "/files";
  if (owns_all_processes || served_directory || is_sandbox || equals(mode, "processes")) return serve();
  if (equals(mode, "host") && count > 5) return serve_host(arguments + 2);
  if (equals(mode, "trial")) return try_clock();
  if (equals(mode, "init") && count > 6) return run_node(arguments + 2);
  if (equals(mode, "timeout") && count > 3) return run_with_timeout(arguments + 2);
  if (equals(mode, "dns")) return serve_dns();
  if (equals(mode, "client") && count > 4) return run_client(arguments + 2);
  if (equals(mode, "exists") && count > 2) return sys(faccessat, AT_FDCWD, arguments[2], 0) != 0;
  while (equals(mode, "sleep")) sleep_nanos(3600 * SECOND);
  print(2, "only Ordeal starts this program\n");
  return 2;
}
