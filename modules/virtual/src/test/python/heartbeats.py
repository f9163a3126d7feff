"""Sleeps a millisecond at a time for five seconds, and prints a heartbeat as its argument says:
counting  after every 50th sleep
clock     when 50 ms have passed on the clock
always    after every sleep
never     not at all
At the end it prints how often it woke, and the longest time without a heartbeat in milliseconds."""
import sys, time

mode = sys.argv[1]
begun = last = time.monotonic()
wakes = longest = 0
while time.monotonic() < begun + 5:
    time.sleep(0.001)
    wakes += 1
    now = time.monotonic()
    if mode == "always" or (mode == "counting" and wakes % 50 == 0) or (mode == "clock" and now - last >= 0.05):
        print("beat", flush=True)
        longest = max(longest, now - last)
        last = now
print(wakes, round(1000 * longest))
