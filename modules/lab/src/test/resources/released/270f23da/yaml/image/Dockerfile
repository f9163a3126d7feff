ARG BASE_IMAGE=debian:bookworm-slim
FROM $BASE_IMAGE AS build
RUN apt-get update && apt-get install -y --no-install-recommends \
    golang-go golang-github-hashicorp-raft-dev golang-github-hashicorp-raft-boltdb-dev
COPY store.go .
RUN CGO_ENABLED=0 GO111MODULE=off GOPATH=/usr/share/gocode go build -o /raft-store store.go

FROM scratch
COPY --from=build /raft-store /bin/raft-store
ENTRYPOINT ["raft-store"]
