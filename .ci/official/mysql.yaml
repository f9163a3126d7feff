services:
  server:
    image: &image ${MYSQL_IMAGE:-mysql:8.4}
    environment: {MYSQL_ROOT_PASSWORD: test, MYSQL_DATABASE: test}
    healthcheck: {test: mysqladmin ping -h 127.0.0.1 -ptest}
  client:
    image: *image
    command:
      - mysql -h server -uroot -ptest -Ne 'create table t as select 42 as n; select n from t' test | grep -x 42
