# A project with everything that a second copy of it would share with the first.
services:
  app:
    build: {context: image, args: {BASE: "${BASE}"}}
    image: ${NAME}-app
    container_name: ${NAME}-app
    command: [perl, /server.pl, /rows/rows, /files/log, /files/uploads/log, /single, /missing/log, /named/log]
    environment: {PEER: "${NAME}-peer", OWN_ADDRESS: "${SUBNET}.5", LITERAL: "a$$b"}
    ports: ["127.0.0.1:${PORT}:8000"]
    volumes:
      - rows:/rows
      - ./files:/files
      - ./single:/single
      - ./missing:/missing
      - named:/named
    networks: {inner: {ipv4_address: "${SUBNET}.5"}}
    depends_on: [peer, mailer]
  peer:
    image: ${BASE}
    container_name: ${NAME}-peer
    command: [perl, /server.pl, /uploads/log]
    volumes: ["./image/server.pl:/server.pl:ro", "./files/uploads:/uploads"]
    networks: [inner]
  mailer:
    image: ${BASE}
    command: [sleep, "600"]
    network_mode: "${MAILER_NETWORK:-none}"
volumes:
  rows: {name: "${NAME}-rows"}
  named: {driver_opts: {type: none, o: bind, device: "${DIRECTORY}/named"}}
networks:
  inner:
    name: ${NAME}-inner
    ipam: {config: [{subnet: "${SUBNET}.0/24"}]}
