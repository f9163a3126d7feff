package main

import (
	"log"
	"net/http"
	"net/url"
	"os"
)

func main() {
	if _, err := http.PostForm(os.Args[1], url.Values{"order": {"go"}}); err != nil {
		log.Fatal(err)
	}
}
