"""Makes each simulated system call by its number, and prints its name with what it did. The arguments are NAME=NUMBER."""
import ctypes, errno, fcntl, mmap, os, select, signal, socket, stat, struct, subprocess, sys, termios, time

NUMBERS = {name: int(number) for name, number in (word.split("=") for word in sys.argv[1:])}
AT_FDCWD, AT_SYMLINK_NOFOLLOW, AT_REMOVEDIR = -100, 0x100, 0x200
libc = ctypes.CDLL(None, use_errno=True)
libc.syscall.restype = ctypes.c_long
out = ctypes.create_string_buffer(4096)
OUT = ctypes.addressof(out)


def syscall(name, *arguments):
    padded = arguments + (0,) * (6 - len(arguments))
    result = libc.syscall(NUMBERS[name], *[ctypes.c_long(each) if isinstance(each, int) else each for each in padded])
    return errno.errorcode[ctypes.get_errno()] if result == -1 else result


def say(name, *facts):
    print(name + ":", *facts, flush=True)


def check(name, *arguments, show=lambda result: result):
    """Does nothing on an architecture without the call."""
    if name in NUMBERS:
        ctypes.memset(out, 0, len(out))
        result = syscall(name, *arguments)
        say(name, result if isinstance(result, str) else show(result))
        return result


def longs(*values):
    return ctypes.create_string_buffer(struct.pack(f"{len(values)}q", *values))


def written(layout, offset=0):
    return struct.unpack_from(layout, out, offset)


def text(size):
    return out.raw[:size]


def new(name, content=b"0123456789"):
    fd = os.open(name, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o644)
    os.pwrite(fd, content, 0)
    return fd


def flags(fd):
    return os.get_blocking(fd), os.get_inheritable(fd)


LETTERS = ctypes.create_string_buffer(b"abcde")
FROM_LETTERS = longs(ctypes.addressof(LETTERS), 2, ctypes.addressof(LETTERS) + 3, 2)
TO_OUT = longs(OUT, 1, OUT + 1, 2)


def reading_and_writing():
    reader, writer = os.pipe()
    check("write", writer, b"xyz", 3)
    check("writev", writer, FROM_LETTERS, 2)
    check("ioctl", reader, termios.FIONREAD, out, show=lambda _: written("i"))
    check("read", reader, out, 2, show=text)
    check("readv", reader, TO_OUT, 2, show=text)
    check("write", reader, b"x", 1)
    file = new("file")
    content = lambda result: (result, os.pread(file, 40, 0))
    for fd in file, writer:
        check("pwrite64", fd, b"x", 1, 1, show=content)
        check("pwritev", fd, FROM_LETTERS, 2, 3, show=content)
        check("pwritev2", fd, FROM_LETTERS, 2, 0, 0, os.RWF_APPEND, show=content)
        check("preadv", fd, TO_OUT, 2, 1, show=text)
        check("preadv2", fd, TO_OUT, 2, 2, show=text)
    check("sendfile", writer, file, longs(2), 3)
    check("sendfile", writer, file, longs(-1), 3)
    check("splice", reader, 0, file, longs(14), 99, show=content)
    check("copy_file_range", new("source"), longs(5), file, longs(0), 2, show=content)
    check("ftruncate", file, 4, show=content)
    check("truncate", b"file", 2, show=content)
    check("fallocate", file, 0, 0, 6, show=content)
    for name in "fsync", "fdatasync", "syncfs", "sync_file_range":
        for fd in file, 999, os.open(".", os.O_PATH):
            check(name, fd)
    check("fsync", writer)
    check("fallocate", os.open("file", os.O_RDONLY), 0, 0, 9)
    check("vmsplice", writer, FROM_LETTERS, 2, show=lambda size: (size, os.read(reader, 99)))
    check("sync")
    check("flock", file, fcntl.LOCK_EX)
    check("flock", os.open("file", os.O_RDONLY), fcntl.LOCK_SH | fcntl.LOCK_NB)


def aio():
    PREAD, PWRITE, FDSYNC, PWRITEV = 0, 1, 3, 8
    file, completions, read = new("aio"), os.eventfd(0), ctypes.create_string_buffer(20)
    check("io_setup", 0, out)
    check("io_setup", 4, out)
    (context,) = written("q")

    def submit(opcode, fd, buffer, size, offset):
        address = ctypes.addressof(buffer) if buffer else 0
        iocb = ctypes.create_string_buffer(struct.pack("q8xH2xi3q8x2i", 70 + opcode, opcode, fd, address, size, offset, 1, completions))
        check("io_submit", context, 1, longs(ctypes.addressof(iocb)))

    event = lambda count: (count, written("q8xq"), os.eventfd_read(completions), read.value)
    for request in (PWRITE, file, LETTERS, 3, 1), (PWRITEV, file, FROM_LETTERS, 2, 8), (FDSYNC, file, None, 0, 0), (PREAD, file, read, 20, 0):
        submit(*request)
        check("io_getevents", context, 1, 4, out, show=event)
    submit(PWRITE, os.open("aio", os.O_RDONLY), LETTERS, 1, 0)
    check("io_pgetevents", context, 1, 4, out, longs(0, 1000))
    for _ in range(2):
        check("io_destroy", context)


def descriptors():
    both = os.O_NONBLOCK | os.O_CLOEXEC
    check("pipe", out, show=lambda _: [flags(fd) for fd in written("2i")])
    check("pipe2", out, both, show=lambda _: [flags(fd) for fd in written("2i")])
    check("eventfd", 3, show=os.eventfd_read)
    counter = check("eventfd2", 9, both | os.EFD_SEMAPHORE, show=lambda fd: (flags(fd), os.eventfd_read(fd)))
    for too_much in -1, -2:
        check("write", counter, longs(too_much), 8)
    check("inotify_init", show=flags)
    check("inotify_init1", both, show=flags)
    copy = lambda fd: (fd, flags(fd), os.eventfd_read(fd))
    check("dup", counter, show=copy)
    check("dup2", counter, 200, show=copy)
    check("dup3", counter, 201, os.O_CLOEXEC, show=copy)
    check("fcntl", counter, fcntl.F_DUPFD, 201, show=copy)
    check("close", 201, show=lambda _: syscall("read", 201, out, 8))
    check("close_range", 200, 300, show=lambda _: syscall("read", 202, out, 8))


def names():
    os.mkdir("d")
    directory = os.open("d", os.O_RDONLY)
    listing = lambda _: [(name, stat.filemode(os.lstat("d/" + name).st_mode)) for name in sorted(os.listdir("d"))]
    check("creat", b"d/a", 0o600, show=listing)
    check("open", b"d/a", os.O_CREAT | os.O_EXCL)
    check("link", b"d/a", b"d/b", show=listing)
    check("rename", b"d/b", b"d/c", show=listing)
    check("unlink", b"d/c", show=listing)
    check("mkdir", b"d/e", 0o700, show=listing)
    check("rmdir", b"d/e", show=listing)
    check("mknod", b"d/f", stat.S_IFIFO | 0o600, show=listing)
    check("symlink", b"a", b"d/g", show=listing)
    check("readlink", b"d/g", out, 9, show=text)
    check("openat", directory, b"h", os.O_CREAT, 0o640, show=listing)
    check("openat2", directory, b"i", longs(os.O_CREAT, 0o600, 0), 24, show=listing)
    check("linkat", directory, b"h", AT_FDCWD, b"d/j", show=listing)
    check("renameat", directory, b"j", directory, b"k", show=listing)
    check("renameat2", directory, b"k", directory, b"i", 1)
    check("mkdirat", directory, b"l", 0o700, show=listing)
    check("unlinkat", directory, b"l")
    check("unlinkat", directory, b"l", AT_REMOVEDIR, show=listing)
    check("mknodat", directory, b"m", stat.S_IFIFO | 0o600, show=listing)
    check("symlinkat", b"h", directory, b"n", show=listing)
    check("readlinkat", directory, b"n", out, 9, show=text)
    check("getdents64", directory, out, 8)
    check("getdents64", directory, out, len(out))


def status():
    file = new("old")
    os.symlink("old", "link")
    mtime = lambda _: os.stat("old").st_mtime_ns
    check("utime", b"old", longs(1, 2), show=mtime)
    check("utimes", b"old", longs(1, 2, 3, 4), show=mtime)
    check("futimesat", AT_FDCWD, b"old", longs(1, 2, 5, 6), show=mtime)
    check("utimensat", file, 0, longs(1, 2, 7, 8), show=mtime)
    size = lambda _: written("q", 48)
    check("stat", b"link", out, show=size)
    check("lstat", b"link", out, show=size)
    check("fstat", file, out, show=size)
    check("fstat", file, 8)
    check("newfstatat", AT_FDCWD, b"link", out, AT_SYMLINK_NOFOLLOW, show=size)
    check("statx", AT_FDCWD, b"link", 0, 0x7FF, out, show=lambda _: (written("q", 40), written("qi", 112)))
    longest_name = lambda _: written("q", 64)
    check("statfs", b".", out, show=longest_name)
    check("statfs", b"missing", out)
    check("fstatfs", file, out, show=longest_name)


def status_times():
    file = new("stamped")
    stamps = lambda: [getattr(os.fstat(file), name) for name in ("st_atime_ns", "st_mtime_ns", "st_ctime_ns")]

    def moves(name, *arguments):
        before = stamps()
        time.sleep(0.02)
        check(name, *arguments, show=lambda _: [old != now for old, now in zip(before, stamps())])

    for name, *target in ("chmod", b"stamped"), ("fchmod", file), ("fchmodat", AT_FDCWD, b"stamped"), ("chmod", b"missing"):
        moves(name, *target, 0o600)
    for name, *target in ("chown", b"stamped"), ("lchown", b"stamped"), ("fchown", file), ("fchownat", AT_FDCWD, b"stamped"):
        moves(name, *target, os.getuid(), -1)
    for prefix, target in ("", b"stamped"), ("l", b"stamped"), ("f", file):
        moves(prefix + "setxattr", target, b"user.a", b"1", 1)
        moves(prefix + "removexattr", target, b"user.a")
    omitted = (0, (1 << 30) - 2)
    for times in omitted + omitted, (5, 0) + omitted, omitted + (-6, 7):
        moves("utimensat", file, 0, longs(*times))
    say("utimensat", stamps()[:2])
    moves("pwrite64", file, b"x", 1)
    moves("linkat", AT_FDCWD, b"stamped", AT_FDCWD, b"second")
    moves("renameat", AT_FDCWD, b"second", AT_FDCWD, b"third")
    moves("unlinkat", AT_FDCWD, b"third")
    moves("unlinkat", AT_FDCWD, b"stamped")
    moves("fchmod", file, 0o601)


def memory():
    file = new("mapped", b"m" * 4096 + b"n" * 4096)
    address = check("mmap", 0, 4096, mmap.PROT_READ, mmap.MAP_SHARED, file, show=lambda at: ctypes.string_at(at, 2))
    check("mmap", 0, 1 << 20, mmap.PROT_READ | mmap.PROT_EXEC, mmap.MAP_PRIVATE, file, show=lambda at: ctypes.string_at(at, 2))
    check("mprotect", address, 4096, mmap.PROT_READ | mmap.PROT_WRITE)
    check("pkey_mprotect", address, 4096, mmap.PROT_READ | mmap.PROT_WRITE, -1)
    address = check("mremap", address, 4096, 8192, 1, show=lambda at: ctypes.string_at(at + 4095, 2))
    ctypes.memset(address, ord("w"), 1)
    check("msync", address, 8192, 4, show=lambda _: os.pread(file, 2, 0))
    check("msync", address + 1, 1, 4)
    check("msync", 4096, 4096, 4)
    check("futex", out, 0, 0, longs(0, 10**9))
    check("futex", out, 0, 1)
    check("futex", out, 0, 0, longs(0, 1000))
    check("futex", out, 1, 1)


def polling():
    ready = os.eventfd(1)
    check("epoll_create", 1, show=flags)
    epoll = check("epoll_create1", os.O_CLOEXEC, show=flags)
    for _ in range(2):
        check("epoll_ctl", epoll, 1, ready, longs(select.EPOLLIN, 77))
    for name in "epoll_wait", "epoll_pwait", "epoll_pwait2":
        check(name, epoll, out, 4, 0, 0, 8, show=lambda count: (count, written("2q")))
    for name in "poll", "ppoll":
        fds = ctypes.create_string_buffer(struct.pack("ihhihh", ready, select.POLLIN, 0, 999, select.POLLIN, 0))
        check(name, fds, 2, show=lambda count: (count, struct.unpack_from("6xh6xh", fds)))
    for name in "select", "pselect6":
        readable = longs(1 << ready | 1 << os.eventfd(0))
        check(name, 63, readable, show=lambda count: (count, readable.raw == longs(1 << ready).raw))


def sockets():
    server = check("socket", socket.AF_INET, socket.SOCK_STREAM | socket.SOCK_CLOEXEC, show=flags)
    check("setsockopt", server, socket.SOL_SOCKET, socket.SO_REUSEADDR, longs(1), 4)
    check("getsockopt", server, socket.SOL_SOCKET, socket.SO_REUSEADDR, out, longs(4), show=lambda _: written("i"))
    check("bind", server, struct.pack("HH4B8x", socket.AF_INET, 0, 127, 0, 0, 1), 16)
    check("listen", server, 4)
    check("getsockname", server, out, longs(16), show=lambda _: written("H2x4B"))
    address = text(16)
    client, second = socket.socket().detach(), socket.socket().detach()
    check("connect", client, address, 16)
    check("getpeername", client, out, longs(16), show=lambda _: text(16) == address)
    accepted = check("accept4", server, 0, 0, socket.SOCK_CLOEXEC, show=flags)
    check("connect", second, address, 16)
    check("accept", server, out, longs(16), show=lambda fd: (flags(fd), written("H2x4B")))
    check("sendto", client, b"hello", 5)
    check("recvfrom", accepted, out, 9, show=text)
    check("shutdown", client, socket.SHUT_WR, show=lambda _: os.read(accepted, 9))
    syscall("setsockopt", client, socket.SOL_SOCKET, socket.SO_LINGER, longs(1), 8)
    os.close(client)
    hangup = select.poll()
    hangup.register(accepted, 0)
    hangup.poll()
    check("getpeername", accepted, out, longs(16))
    check("socketpair", socket.AF_UNIX, socket.SOCK_DGRAM, 0, out)
    one, other = written("2i")
    messages = lambda iov: longs(*[0, 0, ctypes.addressof(iov), 2, 0, 0, 0, 0] * 2)
    check("sendmsg", one, messages(FROM_LETTERS))
    check("recvmsg", other, messages(TO_OUT), show=text)
    check("sendmmsg", one, messages(FROM_LETTERS), 2)
    check("recvmmsg", other, messages(TO_OUT), 2, show=lambda count: (count, text(3)))


def clocks():
    is_now = lambda _: abs(written("q")[0] - time.time()) < 60
    check("clock_gettime", time.CLOCK_REALTIME, out, show=is_now)
    check("gettimeofday", out, show=is_now)
    check("time", out, show=is_now)
    check("clock_getres", time.CLOCK_MONOTONIC, out, show=lambda _: (0, 0) < written("2q") <= (0, 10**7))
    check("times", out, show=lambda _: written("q")[0] / 100 <= time.process_time())
    check("getrusage", 0, out, show=lambda _: written("q")[0] <= time.process_time())
    tells_time = lambda _: abs(written("q", 72)[0] - time.time()) < 60
    check("adjtimex", out, show=tells_time)
    check("clock_adjtime", time.CLOCK_REALTIME, out, show=tells_time)
    check("nanosleep", longs(-1, 0))
    start = time.monotonic()
    check("nanosleep", longs(0, 10**7), show=lambda _: time.monotonic() - start >= 0.01)
    check("clock_nanosleep", time.CLOCK_MONOTONIC, 0, longs(0, 10**7), show=lambda _: time.monotonic() - start >= 0.02)


def timers():
    setting = lambda _: (written("2q"), round(written("q", 16)[0], -3))
    timerfd = check("timerfd_create", time.CLOCK_MONOTONIC, os.O_NONBLOCK, show=flags)
    check("timerfd_settime", timerfd, 0, longs(1, 2, 3000, 0), out, show=setting)
    check("timerfd_gettime", timerfd, out, show=setting)
    check("timer_create", time.CLOCK_MONOTONIC, 0, out)
    (timer,) = written("i")
    check("timer_settime", timer, 0, longs(3, 4, 4000, 0), out, show=setting)
    check("timer_gettime", timer, out, show=setting)
    check("timer_getoverrun", timer)
    check("timer_delete", timer)
    check("timer_delete", 99)
    check("setitimer", signal.ITIMER_REAL, longs(5, 6, 5000, 0), out, show=setting)
    check("getitimer", signal.ITIMER_REAL, out, show=setting)
    for which in signal.ITIMER_VIRTUAL, signal.ITIMER_PROF, 3:
        check("setitimer", which, longs(5, 0, 5000, 0), out, show=setting)
        check("setitimer", which, longs(0, 0, 0, 0), out, show=setting)
    check("alarm", 0, show=lambda left: round(left, -3))


def signals():
    pid, usr1 = os.getpid(), signal.SIGUSR1
    mask, queued = longs(1 << usr1 - 1), struct.pack("3i116x", usr1, 0, -1)
    signal.pthread_sigmask(signal.SIG_BLOCK, [usr1])
    received = lambda _: signal.sigwaitinfo([usr1]).si_code
    check("tkill", pid, usr1, show=received)
    check("tgkill", pid, pid, usr1, show=received)
    check("rt_sigqueueinfo", pid, usr1, queued, show=received)
    check("rt_tgsigqueueinfo", pid, pid, usr1, queued, show=received)
    check("kill", pid, usr1)
    for _ in range(2):
        check("rt_sigtimedwait", mask, 0, longs(0, 1000), 8)
    for name in "signalfd", "signalfd4":
        check(name, -1, mask, 8, show=lambda fd: (os.kill(pid, usr1), os.read(fd, 128)[0]))
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.setitimer(signal.ITIMER_REAL, 0.02, 0.02)
    check("rt_sigaction", signal.SIGALRM, 0, out, 8, show=lambda _: written("q") > (1,))
    check("pause")
    check("rt_sigsuspend", mask, 8)
    signal.setitimer(signal.ITIMER_REAL, 0)


def processes():
    exit_code = lambda pid: os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    check("fork", show=lambda pid: exit_code(pid) if pid else os._exit(1))
    check("clone", signal.SIGCHLD, show=lambda pid: exit_code(pid) if pid else os._exit(2))
    shell = (ctypes.c_char_p * 4)(b"sh", b"-c", b"exit 5", None)
    for name, *arguments in ("exit", 3), ("exit_group", 4), ("execve", b"/bin/sh", shell), ("execveat", AT_FDCWD, b"/bin/sh", shell):
        say(name, exit_code(os.fork() or syscall(name, *arguments)))
    # subprocess uses vfork, whose child must not return into an interpreter.
    say("vfork", subprocess.call(["/bin/sh", "-c", "exit 6"]))
    check("wait4", os.fork() or os._exit(7), out, show=lambda _: written("i"))
    check("waitid", os.P_PID, os.fork() or os._exit(8), out, os.WEXITED, show=lambda _: written("i", 24))
    check("wait4", -1)
    check("set_tid_address", out, show=lambda tid: tid == os.getpid())
    for dumpable in 0, 1:
        check("prctl", 4, dumpable, show=lambda _: (syscall("prctl", 3), os.fstat(new("file")).st_size))
    check("sched_yield")
    check("unshare", 0x200)
    check("setns", 999)
    check("ptrace", 16, 1 << 22)  # PTRACE_ATTACH to a thread that does not exist
    check("ptrace", 17, os.getpid())  # PTRACE_DETACH from one that is not traced


def machine():
    check("uname", out, show=lambda _: (text(6), written("8s", 4 * 65)))
    check("sysinfo", out, show=lambda _: written("q", 32) > written("q", 40) > (0,))
    check("getrandom", out, 32, show=lambda size: (size, len(set(text(32))) > 8))
    check("getcpu", out, show=lambda _: written("i")[0] in os.sched_getaffinity(0))
    size = check("sched_getaffinity", 0, 1024, out, show=lambda size: any(text(size)))
    check("sched_setaffinity", 0, size, text(size))
    check("sched_setaffinity", 0, 8, longs(0))
    check("sched_getaffinity", 1 << 22, 1024, out)
    limit = lambda _: written("2q")
    check("setrlimit", 7, longs(600, 500))
    check("setrlimit", 7, longs(500, 600))
    check("prlimit64", 0, 7, longs(400, 600), out, show=limit)
    check("getrlimit", 7, out, show=limit)
    check("dup3", new("file"), 400)
    check("getrlimit", 16, out)
    check("prlimit64", 1 << 22, 7, 0, out)
    check("setrlimit", 1, longs(12, -1), show=lambda _: (syscall("pwrite64", new("file"), b"abc", 3, 10), syscall("ftruncate", new("file"), 13)))
    check("mlock", out, 1)
    check("mlock2", out, 1)
    check("mlockall", 2)
    check("mount", b"none", b"missing", b"tmpfs")


os.umask(0o022)
for part in reading_and_writing, aio, descriptors, names, status, status_times, memory, polling, sockets, clocks, timers, signals, processes, machine:
    part()
