name: running
ports: {client: 8000}
attach:
  nodes:
    n1: {client: "127.0.0.1:18001"}
    n2: {client: "127.0.0.1:18002"}
    n3: {client: "127.0.0.1:18003"}
  kill: [sh, -c, "kill -9 $(cat running/{id}/pid)"]
  start: [sh, start.sh, "{id}"]
  pause: [sh, -c, "kill -STOP $(cat running/{id}/pid)"]
  resume: [sh, -c, "kill -CONT $(cat running/{id}/pid)"]
client: [python3, client.py]
claims: {register: linearizable}
