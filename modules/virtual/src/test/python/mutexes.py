"""A mutex lets a second thread in only when its owner has unlocked it, or has died."""
import ctypes, mmap, os, signal, threading, time

libc = ctypes.CDLL(None)
PTHREAD_PRIO_NONE, PTHREAD_PRIO_INHERIT, FUTEX_WAITERS = 0, 1, 1 << 31
signal.signal(signal.SIGUSR1, lambda *_: None)


def new_mutex(protocol):
    mutex = (ctypes.c_uint * 16).from_buffer(mmap.mmap(-1, 64))
    attributes = ctypes.create_string_buffer(8)
    libc.pthread_mutexattr_setpshared(attributes, 1)
    libc.pthread_mutexattr_setrobust(attributes, 1)
    libc.pthread_mutexattr_setprotocol(attributes, protocol)
    libc.pthread_mutex_init(mutex, attributes)
    return mutex


def until(condition):
    while not condition():
        time.sleep(0.001)


def waiter(mutex):
    def enter():
        print("enters", libc.pthread_mutex_lock(mutex), libc.pthread_mutex_consistent(mutex), libc.pthread_mutex_unlock(mutex))

    thread = threading.Thread(target=enter)
    thread.start()
    until(lambda: mutex[0] & FUTEX_WAITERS)
    return thread


for protocol in PTHREAD_PRIO_NONE, PTHREAD_PRIO_INHERIT:
    mutex = new_mutex(protocol)
    libc.pthread_mutex_lock(mutex)
    second = waiter(mutex)
    os.system("true")
    signal.pthread_kill(second.ident, signal.SIGUSR1)
    second.join(0.05)
    print("waits after a child has ended, and after a signal:", second.is_alive())
    libc.pthread_mutex_unlock(mutex)
    second.join()

    owner = os.fork() or (libc.pthread_mutex_lock(mutex), signal.pause())
    until(lambda: mutex[0])
    heir = waiter(mutex)
    os.kill(owner, signal.SIGKILL)
    heir.join()
