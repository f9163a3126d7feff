name: db-scheduler
inherit: none
services:
  db:
    start: [sh, postgres.sh, "{data}"]
    ports: [5432]
  worker:
    start: [java, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, -XX:-UsePerfData, -cp, "{here}:{here}/lib/*", Reports]
    count: 2
    ports: {client: 8000}
    stop_grace_period: 60m    # a report takes 45 minutes
    after: [db]
database: {service: db, driver: postgresql}
operations:
  setup:
    sql:
      - >-
        create table if not exists scheduled_tasks (
          task_name text, task_instance text, task_data bytea, execution_time timestamptz, picked bool, picked_by text,
          last_success timestamptz, last_failure timestamptz, consecutive_failures int, last_heartbeat timestamptz,
          version bigint, priority smallint, primary key (task_name, task_instance))
      - create table if not exists pages (report text, run text, stopping bool, written timestamptz default now())
  order: {http: "PUT /reports/{key}"}
checks:
  # A worker that was cut off may be taken for dead. One that has written a page every minute may not.
  one worker for a report:
    wait: false
    no_rows: >-
      with runs as (
        select report, run, bool_or(stopping) as stopping, min(written) as began, max(written) as ended, count(*) as pages
        from pages group by report, run)
      select a.stopping, a.report from runs a join runs b on a.report = b.report and a.began < b.began and b.began < a.ended
      where a.ended - a.began < (a.pages + 3) * interval '1 minute'
log: {allowed: [FATAL]}    # PostgreSQL's word for a connection that ends
