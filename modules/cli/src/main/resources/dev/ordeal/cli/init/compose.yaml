# yaml-language-server: $schema=ordeal.schema.json
# To see whether it starts: ordeal try
# docs/your-application.md leads on from here.

name: %s
cluster: virtual    # a simulation without a real network; attach runs the project on your Docker engine
date: TOMORROW    # the day on which the simulation starts: certificates must be valid then
compose:
  file: %s
  # images: [images.tar]    # from docker save; then no engine is needed
%s

# What clients do. Replace this request by those of your application. ordeal try shows what they send and get.
# For log-ins and ids from the server, see docs/applications/http-apis.md.
operations:
  get: {http: GET /, ok: [2xx, 3xx, 4xx]}
  # order: {http: "POST /products/{key}/orders", body: {order: "{value}"}, refused: [409]}
  # orders: {http: "GET /products/{key}/orders", at: end}

# ordeal explore compares overlapping and interrupted requests with the same requests one after the other.
# See docs/applications/serial.md.
%s

# Ordeal also checks that no service crashes, and that requests work again after the faults.
# Add your own rules in YAML (see docs/applications/checks-without-code.md), or as a program:
# checks: {orders: [python3, check.py]}

# ordeal explore also cuts the power of each service. Name those that need not survive that, such as a cache:
# tolerates: {"power:%s": false}
