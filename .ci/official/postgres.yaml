services:
  server:
    image: &image ${POSTGRES_IMAGE:-postgres:17}
    environment: {POSTGRES_USER: test, POSTGRES_PASSWORD: test}
    healthcheck: {test: pg_isready -h 127.0.0.1 -U test}
  client:
    image: *image
    environment: {PGPASSWORD: test}
    command:
      - psql -h server -U test -At -c 'create table t as select 42' -c 'table t' | grep -x 42
