// Clients send pieces of all sizes to a server in the same process, and check what comes back. There are more connections than a
// batch has offers, their descriptors are used again, and some end with bytes unread. Then it waits for ever.
package main

import (
	"bytes"
	"fmt"
	"io"
	"math/rand"
	"net"
	"sync"
	"time"
)

func serve(listener net.Listener) {
	for {
		connection, err := listener.Accept()
		if err != nil {
			panic(err)
		}
		go func() {
			defer connection.Close()
			// Not as a connection: Go would leave the copying to the kernel.
			io.CopyBuffer(struct{ io.Writer }{connection}, struct{ io.Reader }{connection}, make([]byte, 1500))
		}()
	}
}

func talk(address string, random *rand.Rand) {
	connection, err := net.Dial("tcp", address)
	if err != nil {
		panic(err)
	}
	defer connection.Close()
	for round := 0; round < 30; round++ {
		most := 2000
		if random.Intn(50) == 0 {
			most = 100_000
		}
		sent := make([]byte, 1+random.Intn(most))
		random.Read(sent)
		connection.Write(sent)
		back := make([]byte, len(sent))
		if _, err := io.ReadFull(connection, back); err != nil || !bytes.Equal(sent, back) {
			panic(fmt.Sprint("other bytes came back: ", err))
		}
	}
	connection.Write([]byte("never read"))
}

func main() {
	listener, err := net.Listen("tcp", "127.0.0.1:7000")
	if err != nil {
		panic(err)
	}
	go serve(listener)
	for _, clients := range []int64{1, 3, 20, 5, 2, 4, 6} {
		var all sync.WaitGroup
		for client := int64(0); client < clients; client++ {
			all.Add(1)
			go func(seed int64) {
				defer all.Done()
				talk(listener.Addr().String(), rand.New(rand.NewSource(seed)))
			}(100*clients + client)
		}
		all.Wait()
		fmt.Println(clients, "clients are done at", time.Now().UnixNano())
	}
	select {}
}
