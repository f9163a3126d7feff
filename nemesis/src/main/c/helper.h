// What the parts of the helper share. main.c describes the program.
#include <stddef.h>
#include <stdint.h>

#include <asm/unistd.h>
#include <linux/errno.h>
#include <linux/fcntl.h>
#include <linux/signal.h>
#include <linux/time.h>
#include <linux/time_types.h>
#include <linux/wait.h>

#define MILLI 1000000L
#define SECOND 1000000000L
#define NEVER INT64_MAX
#define COUNT(array) ((long)(sizeof(array) / sizeof *(array)))
#define SIGNAL_BIT(signal) (1UL << ((signal) - 1))
#define INLINE static inline __attribute__((always_inline))

INLINE long distance(long one, long other) { return one > other ? one - other : other - one; }

// --- linux.c: what a C library would provide ---

INLINE long call6(long nr, long a, long b, long c, long d, long e, long f) {
#ifdef __aarch64__
  register long x8 __asm__("x8") = nr, x0 __asm__("x0") = a, x1 __asm__("x1") = b, x2 __asm__("x2") = c;
  register long x3 __asm__("x3") = d, x4 __asm__("x4") = e, x5 __asm__("x5") = f;
  __asm__ volatile("svc 0" : "+r"(x0) : "r"(x8), "r"(x1), "r"(x2), "r"(x3), "r"(x4), "r"(x5) : "memory");
  return x0;
#else
  register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = f;
  __asm__ volatile("syscall" : "+a"(nr) : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9) : "rcx", "r11", "memory");
  return nr;
#endif
}

// Makes a system call, and returns its result or a negative errno.
#define sys(name, ...) SYS_PADDED(__NR_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define SYS_PADDED(nr, a, b, c, d, e, f, ...) call6(nr, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

extern char **environment;
extern const char *own_vdso;

void *memcpy(void *to, const void *from, size_t size);
void *memset(void *to, int byte, size_t size);
int memcmp(const void *one, const void *other, size_t size);
size_t strlen(const char *text);
int equals(const char *one, const char *other);
const char *after(const char *text, const char *prefix);  // What follows the first `prefix` in the text, or null.
long parse_number(const char **text);                     // Decimal, or hexadecimal after 0x. Moves past it, and past blanks.
long number(const char *text);
const char *format(const char *pattern, ...);  // Knows %s and %d, for a long. The result lasts for the next three calls.
void print(long fd, const char *text);
long read_file(const char *path, char *to, long size);  // Terminates the text with a zero byte.
long nanos(long clock);
void sleep_nanos(long duration);
long fork_process(void);

// Calls `visit` with each entry of a directory but . and .., and with a descriptor of that directory. `path` must not be a link.
void each_entry(long parent, const char *path, void (*visit)(long directory, const char *name, void *context), void *context);

// Calls `visit` with each entry of a directory whose name is a number.
void each_number(const char *directory, void (*visit)(long entry, long context), long context);

// Why the current request has failed; empty if it has not. `fail` keeps the first reason.
extern char failure[256];
void fail(const char *reason);
long checked(const char *what, long result);  // Fails if the result is an errno.

// --- vdso.c: the wall clock of a process ---

// The clock shows the real time + ahead + (real time - since) * drift / 1024, in nanoseconds.
struct shift {
  long since, ahead, drift;
};

INLINE long shifted(const struct shift *shift, long real) {
  return real + shift->ahead + ((real - shift->since) * shift->drift >> 10);
}

int prepare_stub(void);
int is_in_patched_code(long offset);
enum patching { KEEP_CODE, PATCH_CODE, RESTORE_CODE };
int write_shift(long pid, const struct shift *shift, enum patching patching);
int read_ahead(long pid, long *ahead);
long own_wall_nanos(void);

// --- threads.c: the threads of processes whose clock is shifted ---

#define MAX_CALLS_WITHOUT_DEADLINE 500

char state_of(long tid);  // As in /proc/PID/stat, but X also for a zombie.
void become_tracer(long tid);
int stop_threads(long pid, long vdso);
void trace_threads(long pid);
void forget_unseen_threads(void);
void release_threads(void);
long serve_threads(void);

// --- clock.c: the wall clock of a node ---

extern struct shift node_shift;
extern int owns_all_processes;
int belongs_to_node(long pid);
void set_clock(const char *arguments);
const char *read_clock(void);
long serve_clock(void);
void restore_clock(void);
void note_exec(long pid);

// --- trial.c: whether this machine lets the helper shift clocks ---

int try_clock(void);

// --- links.c, routes.c, probes.c and traffic.c: the packets that a node sends to other nodes ---

extern long tun, probe_socket, traffic_socket;
const char *own_addresses(void);
void set_links(const char *arguments);
long probe_port(void);
void send_probes(const char *arguments);
void send_ping(long request, const char *arguments);
long count_probes(long sender);
void read_probes(void);
const char *watch_traffic(const char *arguments);
void read_traffic(void);
long serve_links(void);

// --- dns.c: the name server of a network without a way out ---

int serve_dns(void);

// --- files.c: the files of a volume or a bind mount ---

const char *serve_files(const char *root, const char *verb, const char *arguments);
void delete_directory(const char *path);

// --- init.c: running programs in an image that has no shell ---

int run_node(char **arguments);
int run_with_timeout(char **arguments);
long search_and_execute(char **command);
int exit_code(int status);

// --- redirect.c: client programs that follow the addresses which the nodes advertise ---

int run_client(char **arguments);

// --- rootfs.c and confine.c: what keeps a node from changing its SSH host ---

// Makes a new root for the caller's mount namespace, from the files of an image or, if `image` is empty, from those of the host.
// The run's directory appears at `run_target`.
void enter_new_root(const char *name, const char *run_directory, const char *run_target, const char *image);
void bind_or_fail(const char *source, const char *target, long flags);  // `flags` are those of the new mount, such as MS_RDONLY.

// Makes the kernel's settings in /proc read-only, and limits the capabilities from the next execve on. It needs a mount namespace of its own.
void confine_process(void);

// --- host.c, machine.c, tunnel.c and pause.c: nodes on a host that Ordeal reaches by SSH ---

extern long tunnel_socket, tunnel_device;
int serve_host(char **arguments);
int build_machine(char **arguments);
int build_sandbox(const char *run_directory);
long start_tunnel(const char *arguments);
void add_tunnel_peer(const char *arguments);
long try_packet_sizes(const char *arguments);
void set_tunnel_mtu(const char *arguments);
long measure_silence(const char *arguments);
void flush_tunnel(long request, const char *arguments);
long serve_tunnel(void);
void pause_node(void);
void resume_node(void);
long count_stopped_processes(void);
