// Two threads add to a total, and release the lock between reading and writing it.
#include <cstdio>
#include <mutex>
#include <thread>

struct Counter {
    std::mutex lock;
    int total = 0;

    __attribute__((noinline)) void add() {
        std::unique_lock<std::mutex> guard(lock);
        int before = total;
        guard.unlock();
        guard.lock();
        total = before + 1;
    }
};

int main() {
    Counter counter;
    auto work = [&] {
        for (int i = 0; i < 100; i++) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
            counter.add();
        }
    };
    std::thread other(work);
    work();
    other.join();
    puts(counter.total == 200 ? "complete" : "lost");
}
