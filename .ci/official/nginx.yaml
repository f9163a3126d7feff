services:
  server:
    image: &image ${NGINX_IMAGE:-nginx:stable}
    healthcheck: {test: "curl -fs http://127.0.0.1/"}
    stop_grace_period: 10s
  client:
    image: *image
    command:
      - curl -fs http://server/ | grep 'Welcome to nginx'
