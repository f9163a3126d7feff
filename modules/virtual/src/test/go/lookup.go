// Prints how many addresses each argument has, the first of them, and its name.
package main

import (
	"fmt"
	"net"
	"os"
	"strings"
)

func main() {
	net.DefaultResolver.PreferGo = true
	for _, name := range os.Args[1:] {
		addresses, err := net.LookupHost(name)
		if failure, is := err.(*net.DNSError); is && failure.IsNotFound {
			fmt.Println("unknown")
			continue
		}
		names, _ := net.LookupAddr(addresses[0])
		fmt.Println(len(addresses), addresses[0], strings.TrimSuffix(names[0], "."))
	}
}
