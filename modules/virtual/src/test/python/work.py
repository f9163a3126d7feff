"""What the clocks of the processor show."""

import os
import resource
import threading
import time

OF_THREAD = time.pthread_getcpuclockid(threading.get_ident())


def clocks():
    used = resource.getrusage(resource.RUSAGE_SELF).ru_utime
    return [time.process_time(), time.thread_time(), time.clock_gettime(OF_THREAD), used, os.times().user]


def works():
    end = time.thread_time() + 0.03
    while time.thread_time() < end:
        pass


def moved(action):
    before = clocks()
    action()
    return [after - each > 0.015 for each, after in zip(before, clocks())]


def in_a_thread():
    thread = threading.Thread(target=works)
    thread.start()
    thread.join()


print("work", moved(works))
print("sleep", moved(lambda: time.sleep(10)))
print("another thread", moved(in_a_thread))
print("no child yet", os.times().children_user, flush=True)
if os.fork() == 0:
    works()
    os._exit(0)
usage = os.wait4(-1, 0)[2]
print("child", [0.03 <= each < 0.04 for each in (usage.ru_utime, resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime)])
print(clocks(), tuple(usage))
