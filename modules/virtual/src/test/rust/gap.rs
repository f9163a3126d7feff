// Two threads add to a total, and release the lock between reading and writing it.
use std::{sync::Mutex, thread, time::Duration};

static TOTAL: Mutex<u32> = Mutex::new(0);

#[inline(never)]
fn add() {
    let before = *TOTAL.lock().unwrap();
    *TOTAL.lock().unwrap() = before + 1;
}

fn work() {
    for _ in 0..100 {
        thread::sleep(Duration::from_millis(1));
        add();
    }
}

fn main() {
    let other = thread::spawn(work);
    work();
    other.join().unwrap();
    println!("{}", if *TOTAL.lock().unwrap() == 200 { "complete" } else { "lost" });
}
