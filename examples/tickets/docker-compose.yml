x-app: &app
  image: tickets-app
  build: {context: ., target: app, args: [BASE_IMAGE]}
  restart: unless-stopped
  environment:
    FIXES: ${FIXES:-none}
    PAYMENTS_URL: ${PAYMENTS_URL:-https://api.payments.example}
  depends_on:
    migrate: {condition: service_completed_successfully}
    redis: {condition: service_started}

services:
  db:
    image: tickets-postgres
    build: {context: ., target: postgres, args: [BASE_IMAGE]}
    restart: unless-stopped
    # Without this limit, a client that vanishes within a transaction keeps its row locks for hours.
    command: postgres -c idle_in_transaction_session_timeout=30s
    environment: {POSTGRES_USER: box, POSTGRES_PASSWORD: box}
    ports: ["127.0.0.1:15432:5432"]
    volumes: ["pgdata:/var/lib/postgresql/data"]
    healthcheck: {test: [CMD-SHELL, pg_isready -h 127.0.0.1 -U box], interval: 5s}
  redis:
    image: tickets-redis
    build: {context: ., target: redis, args: [BASE_IMAGE]}
    restart: unless-stopped
  migrate:
    <<: *app
    restart: on-failure
    command: python3 -m django migrate --run-syncdb
    depends_on: {db: {condition: service_healthy}}
  web:
    <<: *app
    command: gunicorn --bind 0.0.0.0:8000 --workers 2 "django.core.wsgi:get_wsgi_application()"
    expose: [8000]
    healthcheck: {test: [CMD, curl, -f, "http://localhost:8000/health"], interval: 5s}
  worker:
    <<: *app
    command: python3 -m celery -A box.tasks worker --loglevel info
  collector:
    <<: *app
    command: python3 -m box.collect
  nginx:
    image: tickets-nginx
    build: {context: ., target: nginx, args: [BASE_IMAGE]}
    restart: unless-stopped
    ports: ["127.0.0.1:18080:80"]
    volumes: ["./images/nginx.conf:/etc/nginx/nginx.conf:ro"]
    depends_on: [web]

volumes: {pgdata: {}}
