# One store, with its default durability, behind a small API. ./run sets the variables.
services:
  store:
    image: ${IMAGE}
    command: [bash, /suite/start.sh, "${STORE}"]
    expose: ["${PORT}"]
    volumes: [".:/suite:ro", "${PROGRAMS}:/opt/store:ro", "data:/data"]
  api:
    image: ${IMAGE}
    command: [python3, -B, /suite/api.py, "${STORE}"]
    volumes: [".:/suite:ro"]
    depends_on: [store]
volumes: {data: {}}
