"""A thread waits for ever without a system call."""

import ctypes
import threading
import time

libc = ctypes.CDLL(None)
lock = ctypes.c_int()
libc.pthread_spin_init(ctypes.byref(lock), 0)
libc.pthread_spin_lock(ctypes.byref(lock))
threading.Thread(target=libc.pthread_spin_lock, args=[ctypes.byref(lock)], daemon=True).start()
time.sleep(0.01)
print("it spins", flush=True)
time.sleep(0.1)
