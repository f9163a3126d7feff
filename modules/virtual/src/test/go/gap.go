// Two goroutines add to a total, and release the lock between reading and writing it.
package main

import (
	"fmt"
	"sync"
	"time"
)

var lock sync.Mutex
var total int

//go:noinline
func add() {
	lock.Lock()
	before := total
	lock.Unlock()
	lock.Lock()
	total = before + 1
	lock.Unlock()
}

func main() {
	done := make(chan bool)
	for worker := 0; worker < 2; worker++ {
		go func() {
			for i := 0; i < 100; i++ {
				time.Sleep(time.Millisecond)
				add()
			}
			done <- true
		}()
	}
	<-done
	<-done
	fmt.Println(map[bool]string{true: "complete", false: "lost"}[total == 200])
}
