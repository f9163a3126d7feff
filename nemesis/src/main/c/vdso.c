// Shifts the wall clock of one process. Programs read the time through functions that Linux maps into each process, the vDSO; see
// vdso(7). A write to /proc/PID/mem changes only that process's copy. We put a stub into the unused end of the vDSO, and make the
// functions jump to it. The stub asks the kernel for the time, and adds the shift that it finds in its data.
#include <linux/auxvec.h>
#include <linux/elf.h>

#include "helper.h"

// A shift ends by itself unless it is written again, so that no clock stays wrong if the helper is killed.
#define LEASE (5 * SECOND)

// A new shift goes into the slot that is not in use. Then one byte changes, so no thread reads half of a shift.
struct stub_data {
  struct slot {
    struct shift shift;
    long until;
  } slots[2];
  unsigned char generation;
};

// --- The stub. It runs in the other process, so it must not refer to anything outside its section. ---

#define STUB __attribute__((section("stub"), noinline, used)) static
__asm__(".pushsection stub, \"ax\"\n.balign 8\nstub_data: .zero 72\n.popsection");
_Static_assert(sizeof(struct stub_data) == 72, "the size in the line above");
extern const char __start_stub[], __stop_stub[];

INLINE volatile struct stub_data *own_data(void) {
  volatile struct stub_data *data;
#ifdef __aarch64__
  __asm__("adr %0, stub_data" : "=r"(data));
#else
  __asm__("lea stub_data(%%rip), %0" : "=r"(data));
#endif
  return data;
}

INLINE long shown_time(volatile struct stub_data *data, long real) {
  while (1) {
    unsigned char generation = data->generation;
    __atomic_thread_fence(__ATOMIC_ACQUIRE);
    volatile struct slot *slot = &data->slots[generation & 1];
    struct shift shift = {slot->shift.since, slot->shift.ahead, slot->shift.drift};
    long until = slot->until;
    __atomic_thread_fence(__ATOMIC_ACQUIRE);
    if (generation == data->generation) return real < until ? shifted(&shift, real) : real;
  }
}

STUB long stub_clock_gettime(int clock, struct __kernel_timespec *time) {
  long result = sys(clock_gettime, clock, time);
  unsigned wall_clocks = 1 << CLOCK_REALTIME | 1 << CLOCK_REALTIME_COARSE | 1 << CLOCK_REALTIME_ALARM | 1 << CLOCK_TAI;
  if (result || (unsigned)clock > CLOCK_TAI || !(wall_clocks >> clock & 1)) return result;
  // The shift is computed from the real time, since CLOCK_TAI is ahead of that.
  struct __kernel_timespec now = {time->tv_sec, time->tv_nsec};
  if (clock == CLOCK_TAI) sys(clock_gettime, CLOCK_REALTIME, &now);
  long real = now.tv_sec * SECOND + now.tv_nsec;
  long shown = time->tv_sec * SECOND + time->tv_nsec + shown_time(own_data(), real) - real;
  time->tv_sec = shown / SECOND;
  time->tv_nsec = shown % SECOND;
  return 0;
}

STUB long stub_gettimeofday(struct __kernel_old_timeval *time, void *zone) {
  if (time) {
    struct __kernel_timespec now;
    stub_clock_gettime(CLOCK_REALTIME, &now);
    time->tv_sec = now.tv_sec;
    time->tv_usec = now.tv_nsec / 1000;
  }
  return zone ? sys(gettimeofday, 0, zone) : 0;
}

STUB long stub_time(long *seconds) {
  struct __kernel_timespec now;
  stub_clock_gettime(CLOCK_REALTIME_COARSE, &now);
  if (seconds) *seconds = now.tv_sec;
  return now.tv_sec;
}

// --- Installing it. All 64-bit processes of a kernel have the same vDSO, so the helper reads its own. ---

#ifdef __aarch64__
#define PREFIX "__kernel_"
#define JUMP_SIZE 8
#else
#define PREFIX "__vdso_"
#define JUMP_SIZE 5
#endif

static struct function {
  const char *name;
  const void *replacement;
  long offset;  // In the vDSO; 0 if it has no such function.
  char jump[JUMP_SIZE];
} functions[] = {{.name = PREFIX "clock_gettime", .replacement = stub_clock_gettime},
                 {.name = PREFIX "gettimeofday", .replacement = stub_gettimeofday},
                 {.name = PREFIX "time", .replacement = stub_time}};

static long stub_offset, data_offset;

static void encode_jump(struct function *function) {
  long distance = stub_offset + ((const char *)function->replacement - __start_stub) - function->offset;
#ifdef __aarch64__
  uint32_t bti_c = 0xd503245f, branch = 0x14000000 | ((uint32_t)((distance - 4) / 4) & 0x3ffffff);
  memcpy(function->jump, (uint32_t[]){bti_c, branch}, JUMP_SIZE);
#else
  function->jump[0] = (char)0xe9;
  memcpy(function->jump + 1, &(int32_t){(int32_t)(distance - JUMP_SIZE)}, 4);
#endif
}

int prepare_stub(void) {
  if (!own_vdso) return fail("the kernel gives programs no vDSO"), 0;
  const Elf64_Ehdr *header = (const void *)own_vdso;
  const Elf64_Shdr *sections = (const void *)(own_vdso + header->e_shoff);
  // The stub may cover the section headers at the end, which no program needs.
  long end = ((const char *)(sections + header->e_shnum) - own_vdso + 4095) & -4096;
  stub_offset = (end - (__stop_stub - __start_stub)) & -16;
  data_offset = stub_offset + ((const char *)own_data() - __start_stub);
  for (const Elf64_Shdr *section = sections; section < sections + header->e_shnum; section++) {
    if (section->sh_flags & SHF_ALLOC && (long)(section->sh_offset + section->sh_size) > stub_offset) {
      return fail("the vDSO of this kernel has no room for a patch"), 0;
    }
    if (section->sh_type != SHT_DYNSYM) continue;
    const Elf64_Sym *symbols = (const void *)(own_vdso + section->sh_offset);
    for (const Elf64_Sym *symbol = symbols; symbol < symbols + section->sh_size / sizeof *symbol; symbol++) {
      for (struct function *function = functions; function < functions + COUNT(functions); function++) {
        if (!equals(function->name, own_vdso + sections[section->sh_link].sh_offset + symbol->st_name)) continue;
        function->offset = (long)symbol->st_value;
        encode_jump(function);
      }
    }
  }
  if (!functions[0].offset) fail("the vDSO of this kernel has no clock_gettime");
  return functions[0].offset != 0;
}

// Whether a thread at this offset in the vDSO would resume in the middle of one of our jumps.
int is_in_patched_code(long offset) {
  for (struct function *function = functions; function < functions + COUNT(functions); function++) {
    if (function->offset && offset > function->offset && offset < function->offset + JUMP_SIZE) return 1;
  }
  return 0;
}

struct process {
  long pid, memory, vdso;
  int is_patched;
};

// False without a failure if the process has ended.
static int open_process(long pid, struct process *process) {
  process->pid = pid;
  // The descriptor belongs to the program that runs now: after an exec, it reads and writes nothing.
  process->memory = sys(openat, AT_FDCWD, format("/proc/%d/mem", pid), O_RDWR);
  if (process->memory < 0) {
    char status[512];
    int has_ended = read_file(format("/proc/%d/stat", pid), status, sizeof status) < 0 || after(status, ") Z ");
    if (!has_ended && process->memory != -ESRCH) checked(format("opening /proc/%d/mem", pid), process->memory);
    return 0;
  }
  long auxv[128];
  long size = read_file(format("/proc/%d/auxv", pid), (char *)auxv, sizeof auxv);
  process->vdso = 0;
  for (long i = 0; i + 1 < size / 8; i += 2) {
    if (auxv[i] == AT_SYSINFO_EHDR) process->vdso = auxv[i + 1];
  }
  char header[sizeof(Elf64_Ehdr)], entry[JUMP_SIZE];
  long count = size <= 0 ? 0 : sys(pread64, process->memory, header, sizeof header, process->vdso);
  if (count == sizeof header && !memcmp(header, own_vdso, sizeof header) &&
      sys(pread64, process->memory, entry, JUMP_SIZE, process->vdso + functions[0].offset) == JUMP_SIZE) {
    process->is_patched = !memcmp(entry, functions[0].jump, JUMP_SIZE);
    return 1;
  }
  if (count) fail(format("process %d does not have the kernel's 64-bit vDSO", pid));
  sys(close, process->memory);
  return 0;
}

static int poke(struct process *process, long offset, const void *bytes, long size) {
  long result = sys(pwrite64, process->memory, bytes, size, process->vdso + offset);
  if (result == -EIO) {
    // With proc_mem.force_override=ptrace, only the tracer of the main thread may write to read-only memory.
    become_tracer(process->pid);
    result = sys(pwrite64, process->memory, bytes, size, process->vdso + offset);
  }
  return checked("writing to /proc/PID/mem", result) == size;
}

// A write may have to trace the process, so there is none while it has this shift with a fresh lease.
static int write_slot(struct process *process, const struct shift *shift) {
  struct stub_data data;
  if (sys(pread64, process->memory, &data, sizeof data, process->vdso + data_offset) != sizeof data) return 0;
  struct slot *current = &data.slots[data.generation & 1], next = {*shift, nanos(CLOCK_REALTIME) + LEASE};
  if (!memcmp(&current->shift, shift, sizeof *shift) && next.until - current->until < LEASE / 10) return 1;
  return poke(process, data_offset + (++data.generation & 1) * (long)sizeof next, &next, sizeof next) &&
         poke(process, data_offset + (long)offsetof(struct stub_data, generation), &data.generation, 1);
}

static void write_jumps(struct process *process, int restores) {
  // The first function shows whether a process is patched, so it comes last.
  for (long i = COUNT(functions) - 1; i >= 0; i--) {
    long offset = functions[i].offset;
    if (offset && !poke(process, offset, restores ? own_vdso + offset : functions[i].jump, JUMP_SIZE)) return;
  }
  process->is_patched = !restores;
}

// Returns whether the process has the shift now.
int write_shift(long pid, const struct shift *shift, enum patching patching) {
  struct process process;
  if (!open_process(pid, &process)) return 0;
  if (patching == PATCH_CODE && !process.is_patched && stop_threads(pid, process.vdso) &&
      poke(&process, stub_offset, __start_stub, __stop_stub - __start_stub)) {
    write_jumps(&process, 0);
  }
  int is_written = process.is_patched && write_slot(&process, shift);
  if (patching == RESTORE_CODE && process.is_patched && stop_threads(pid, process.vdso)) write_jumps(&process, 1);
  sys(close, process.memory);
  return is_written;
}

// Computes from the memory of the process how far ahead its clock is. False if it cannot be read.
int read_ahead(long pid, long *ahead) {
  struct process process;
  if (!open_process(pid, &process)) return 0;
  struct stub_data data = {0};
  int is_read = !process.is_patched || sys(pread64, process.memory, &data, sizeof data, process.vdso + data_offset) == sizeof data;
  long real = nanos(CLOCK_REALTIME);
  *ahead = shown_time(&data, real) - real;
  sys(close, process.memory);
  return is_read;
}

// Reads the time as other programs do.
long own_wall_nanos(void) {
  struct __kernel_timespec time;
  ((int (*)(int, void *))(own_vdso + functions[0].offset))(CLOCK_REALTIME, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}
