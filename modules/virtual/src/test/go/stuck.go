// Its only processor is stuck in a read until another goroutine writes, which can run only after Go's monitor has noticed that.
package main

import (
	"fmt"
	"syscall"
	"time"
)

func main() {
	var pipe [2]int
	if err := syscall.Pipe(pipe[:]); err != nil {
		panic(err)
	}
	var longest time.Duration
	for round := 0; round < 200; round++ {
		time.Sleep(time.Duration(round%7) * time.Millisecond)
		begun := time.Now()
		go syscall.Write(pipe[1], []byte{1})
		syscall.Read(pipe[0], make([]byte, 1))
		if took := time.Since(begun); took > longest {
			longest = took
		}
	}
	fmt.Println(longest.Milliseconds())
}
