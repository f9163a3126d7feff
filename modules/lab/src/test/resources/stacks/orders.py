"""orders.py api|worker: the API stores an order and announces it through the broker, and the worker ships it.

The bug: if the API dies between its commit and its publish, nobody ships the order. With FIXED=yes, the table is also an outbox.
"""
import contextlib, importlib, os, sys, threading, time
from typing import Callable, Iterator

import psycopg2

import web

broker = importlib.import_module(os.environ["BROKER"] + "_client")
FIXED = os.environ["FIXED"] == "yes"


@contextlib.contextmanager
def transaction() -> Iterator[psycopg2.extensions.cursor]:
    connection = psycopg2.connect(host="db", user="postgres", connect_timeout=3, keepalives_idle=3, keepalives_interval=1)
    with contextlib.closing(connection), connection:
        yield connection.cursor()


def until_done(work: Callable[[], None]) -> None:
    while True:
        try:
            return work()
        except (psycopg2.Error, *broker.ERRORS) as error:
            print("trying again after", type(error).__name__, flush=True)
            time.sleep(1)


def migrate() -> None:
    with transaction() as sql:
        sql.execute("create table if not exists orders (id text primary key, shipped boolean not null default false)")


def order(method: str, name: str) -> str:
    with transaction() as sql:
        sql.execute("insert into orders values (%s)", [name])
    until_done(lambda: broker.publish(name))
    return name


def relay() -> None:
    while True:
        with transaction() as sql:
            sql.execute("select id from orders where not shipped")
            waiting = sql.fetchall()
        for (name,) in waiting:
            broker.publish(name)
        time.sleep(10)


def ship(name: str) -> None:
    with transaction() as sql:
        sql.execute("update orders set shipped = true where id = %s", [name])


if sys.argv[1] == "worker":
    until_done(lambda: broker.consume(lambda name: until_done(lambda: ship(name))))
else:
    until_done(migrate)
    if FIXED:
        threading.Thread(target=until_done, args=[relay], daemon=True).start()
    web.serve(order, psycopg2.Error)
