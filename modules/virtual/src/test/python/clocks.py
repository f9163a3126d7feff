"""Looks at clocks without a system call in between."""

import os
import time

# As .NET measures its speed.
for doublings in range(20):
    begun = time.monotonic_ns()
    sum(range(1 << doublings))
    if time.monotonic_ns() - begun > 1000:
        print("work takes time")
        break

for _ in range(100):
    begun = [time.monotonic_ns() for _ in range(100)][-1]
    time.sleep(0.001)
    assert time.monotonic_ns() - begun >= 1_000_000
print("a sleep is never shorter")

reading, writing = os.pipe()
if os.fork() == 0:
    for _ in range(100):
        os.write(writing, b"%20d" % [time.time_ns() for _ in range(150)][-1])
    os._exit(0)
print("no other process is ahead", all(int(os.read(reading, 20)) <= time.time_ns() for _ in range(100)))
