"""Changes files with one system call after the other, logs which of them have failed, and then runs store.py."""
import ctypes, os, runpy, struct, sys

program = os.path.join(os.path.dirname(os.path.abspath(__file__)), "store.py")
os.chdir(sys.argv[2])
libc = ctypes.CDLL(None)
IO_SETUP, IO_GETEVENTS, IO_SUBMIT = 206, 208, 209
PWRITE, FSYNC = 1, 2
context = ctypes.c_ulong()
libc.syscall(IO_SETUP, 1, ctypes.byref(context))


def create(name):
    return os.open(name, os.O_CREAT | os.O_RDWR)


def submit(opcode, file):
    data = ctypes.create_string_buffer(b"data")
    address, size = (ctypes.addressof(data), 4) if opcode == PWRITE else (0, 0)
    request = ctypes.create_string_buffer(struct.pack("QIIHhIQQqQII", 0, 0, 0, opcode, 0, file, address, size, 0, 0, 0, 0))
    assert libc.syscall(IO_SUBMIT, context, 1, ctypes.byref(ctypes.c_void_p(ctypes.addressof(request)))) == 1
    completion = ctypes.create_string_buffer(32)
    libc.syscall(IO_GETEVENTS, context, 1, 1, completion, None)
    result = struct.unpack("QQqq", completion.raw)[2]
    if result < 0:
        raise OSError(-result, "")


source = create("source")
os.write(source, b"data")
pipe = os.pipe()
os.write(pipe[1], b"data")
os.makedirs("removed", exist_ok=True)
for name in "shortened", "emptied":
    create(name)
calls = {
    "aio-write": lambda: submit(PWRITE, create("submitted")),
    "aio-fsync": lambda: submit(FSYNC, create("submitted")),
    "sendfile": lambda: os.sendfile(create("sent"), source, 0, 4),
    "splice": lambda: os.splice(pipe[0], create("spliced"), 4),
    "copy_file_range": lambda: os.copy_file_range(source, create("copied"), 4, 0),
    "truncate": lambda: os.truncate("shortened", 0),
    "O_TRUNC": lambda: os.open("emptied", os.O_WRONLY | os.O_TRUNC),
    "device": lambda: create("/dev/null"),
    "mkdir": lambda: os.mkdir("directory"),
    "rmdir": lambda: os.rmdir("removed"),
    "link": lambda: os.link("source", "linked"),
    "symlink": lambda: os.symlink("source", "symbolic"),
}
for name, call in calls.items():
    try:
        call()
    except FileExistsError:
        pass
    except OSError as error:
        os.write(2, f"{name} returned {error.errno}\n".encode())
runpy.run_path(program)
