// A goroutine waits for another one in a loop without calls.
package main

import (
	"fmt"
	"runtime"
	"sync/atomic"
	"time"
)

func main() {
	runtime.GC()
	var isDone int32
	go func() {
		time.Sleep(time.Millisecond)
		atomic.StoreInt32(&isDone, 1)
	}()
	for atomic.LoadInt32(&isDone) == 0 {
	}
	fmt.Println("done")
}
