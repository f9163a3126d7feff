"""Ways to write a file before a loss of power. The argument names one. Each begins with the synced file `data`: two pages of `o`."""

import ctypes
import errno
import os
import sys
import time

PAGE = 4096
READ, WRITE, SHARED, PRIVATE, MAY_MOVE, LATER, NOW = 1, 2, 1, 2, 1, 1, 4
NO_REPLACE, EXCHANGE, WHITEOUT, HERE, PUNCH = 1, 2, 4, -100, 3
NEW = b"n" * PAGE

libc = ctypes.CDLL(None, use_errno=True)
libc.syscall.restype = ctypes.c_long


def call(name, *arguments):
    numbers = dict(mmap=9, mprotect=10, munmap=11, mremap=25, msync=26, sync_file_range=277, fallocate=285, renameat2=316, openat2=437)
    return libc.syscall(numbers[name], *[ctypes.c_long(each) if isinstance(each, int) else each for each in arguments])


def mapped(pages, rights=READ | WRITE, kind=SHARED):
    return call("mmap", 0, pages * PAGE, rights, kind, data, 0)


def store(memory, *pages):
    for page in pages:
        ctypes.memmove(memory + page * PAGE, NEW, PAGE)


def synced(name, content):
    file = os.open(name, os.O_RDWR | os.O_CREAT)
    os.write(file, content)
    os.fsync(file)
    return file


def writable_later():
    memory = mapped(2, READ)
    call("mprotect", memory, 2 * PAGE, READ | WRITE)
    store(memory, 0, 1)
    call("mprotect", memory, 2 * PAGE, READ)
    call("msync", memory + PAGE, PAGE, NOW)


def remapped():
    store(call("mremap", mapped(1), PAGE, 2 * PAGE, MAY_MOVE), 1)


def grown():
    os.ftruncate(data, 5 * PAGE)
    memory = mapped(5)
    store(memory, 1, 2, 3, 4)
    call("msync", memory + 3 * PAGE, PAGE, NOW)


def unmapped():
    memory = mapped(2)
    store(memory, 0)
    os.fsync(data)
    store(memory, 1)
    call("munmap", memory, 2 * PAGE)


def old_in_memory():
    memory = mapped(2)
    store(memory, 0)
    time.sleep(35)
    store(memory, 1)


def old_when_the_power_goes():
    store(mapped(2), 0)
    time.sleep(4)
    store(mapped(2), 1)
    os.execv("/bin/sleep", ["sleep", "35"])


def young_in_memory():
    store(mapped(2), 0)
    time.sleep(4)


def only_begun():
    memory = mapped(2)
    store(memory, 0, 1)
    call("msync", memory, PAGE, LATER)
    call("sync_file_range", data, PAGE, PAGE, 7)


def private_copy():
    os.pwrite(data, NEW, 0)
    call("msync", mapped(2, kind=PRIVATE), 2 * PAGE, NOW)


def one_descriptor_syncs():
    os.write(os.open("data", os.O_WRONLY | os.O_DSYNC), NEW)
    os.pwrite(data, NEW + NEW, PAGE)


def cut_and_written_through():
    file = os.open("data", os.O_WRONLY | os.O_SYNC)
    os.ftruncate(file, 0)
    os.write(file, NEW)


def one_write_syncs():
    os.pwritev(data, [NEW], 0, os.RWF_DSYNC | os.RWF_APPEND)
    os.pwrite(data, NEW, 0)


def all_synced():
    os.pwrite(data, NEW, 0)
    os.sync()
    os.pwrite(data, NEW, PAGE)


def hole():
    call("fallocate", data, PUNCH, 0, PAGE)


def cut_by_openat2():
    call("openat2", HERE, b"data", (ctypes.c_long * 3)(os.O_WRONLY | os.O_TRUNC, 0, 0), 24)


def cut_by_its_descriptor():
    os.open(f"/proc/self/fd/{data}", os.O_WRONLY | os.O_TRUNC)


def renamed_behind_a_link():
    os.symlink(os.getcwd(), "link")
    os.write(os.open("next", os.O_WRONLY | os.O_CREAT), NEW)
    os.unlink("link/data")
    os.rename("link/next", "link/data")
    os.fsync(os.open(".", os.O_RDONLY))


def only_its_later_name():
    os.unlink("data")
    file = os.open("next", os.O_WRONLY | os.O_CREAT)
    os.link("next", "data")
    os.unlink("next")
    os.write(file, NEW)
    os.fsync(file)
    os.write(file, NEW)


def failed_renames():
    synced("other", b"x")
    os.pwrite(data, NEW, 0)
    assert call("renameat2", HERE, b"data", HERE, b"other", NO_REPLACE) < 0
    assert call("renameat2", HERE, b"data", HERE, b"/tmp/data", 0) < 0
    assert call("renameat2", HERE, b"data", HERE, b"missing/data", 0) < 0
    os.fsync(os.open(".", os.O_RDONLY))


def exchange(one, other):
    assert call("renameat2", HERE, one, HERE, other, EXCHANGE) == 0


def exchanged():
    synced("other", NEW)
    exchange(b"data", b"other")
    assert os.path.getsize("data") == PAGE


def exchanged_before_its_sync():
    file = synced("other", NEW)
    os.write(file, NEW)
    exchange(b"data", b"other")
    os.fsync(data)


def folders_exchanged():
    os.mkdir("first")
    os.mkdir("second")
    os.rename("data", "first/file")
    os.symlink("first/file", "data")
    file = synced("second/file", NEW + NEW)
    exchange(b"first", b"second")
    os.fsync(data)
    os.ftruncate(file, 0)


def synced_in_memory():
    os.unlink("data")
    synced("/dev/shm/data", NEW)


def link_replaced():
    os.mkdir("first")
    os.rename("data", "first/file")
    os.symlink("first", "current")
    os.symlink("current/file", "data")
    os.fsync(data)
    os.symlink("second", "next")
    os.rename("next", "current")


def unknown_ways():
    synced("other", b"x")
    assert call("renameat2", HERE, b"data", HERE, b"other", WHITEOUT) < 0
    assert libc.open(b".", os.O_TMPFILE | os.O_WRONLY, 0o600) < 0 and ctypes.get_errno() == errno.EOPNOTSUPP
    assert libc.open(b"\xff", os.O_CREAT | os.O_WRONLY, 0o600) < 0 and ctypes.get_errno() == errno.EILSEQ
    assert libc.mkdir(b"x/" * 5000, 0o700) < 0 and ctypes.get_errno() == errno.ENAMETOOLONG


data = synced("data", b"o" * 2 * PAGE)
globals()[sys.argv[1]]()
