"""api.py STORE: PUT /ITEM answers 200 once the store has acknowledged the item as durable, and GET /ITEM looks it up."""

import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any, Protocol


class Store(Protocol):
    def put(self, item: str) -> None: ...

    def has(self, item: str) -> bool: ...


class Sql:
    def __init__(self, name: str) -> None:
        self.name = name
        self.has_table = False

    def connect(self) -> Any:
        if self.name == "postgres":
            import psycopg2

            return psycopg2.connect(host="store", user="app", dbname="postgres")
        import pymysql

        return pymysql.connect(host="store", user="app", database="app")

    def run(self, statement: str, item: str) -> int:
        with closing(self.connect()) as connection:
            cursor = connection.cursor()
            if not self.has_table:
                cursor.execute("create table if not exists items (id varchar(40) primary key)")
            cursor.execute(statement, [item])
            connection.commit()
            self.has_table = True
            return cursor.rowcount

    def put(self, item: str) -> None:
        self.run("insert into items values (%s)", item)

    def has(self, item: str) -> bool:
        return self.run("select 1 from items where id = %s", item) > 0


class MongoDb:
    def __init__(self) -> None:
        import pymongo

        self.items = pymongo.MongoClient("store", journal=True, serverSelectionTimeoutMS=1000).app.items

    def put(self, item: str) -> None:
        self.items.insert_one({"_id": item})

    def has(self, item: str) -> bool:
        return self.items.find_one({"_id": item}) is not None


class RabbitMq:
    """A durable queue with publisher confirms. A lookup drains it."""

    def __init__(self) -> None:
        import pika

        self.pika = pika
        self.received: set[str] = set()

    def connect(self) -> Any:
        return self.pika.BlockingConnection(self.pika.URLParameters("amqp://app:app@store"))

    def put(self, item: str) -> None:
        with self.connect() as connection:
            channel = connection.channel()
            channel.queue_declare("items", durable=True)
            channel.confirm_delivery()
            channel.basic_publish("", "items", item, self.pika.BasicProperties(delivery_mode=2))

    def has(self, item: str) -> bool:
        if item not in self.received:
            with self.connect() as connection:
                channel = connection.channel()
                channel.queue_declare("items", durable=True)
                while body := channel.basic_get("items")[2]:
                    self.received.add(body.decode())
        return item in self.received


def open_store(name: str) -> Store:
    if name == "mongodb":
        return MongoDb()
    return RabbitMq() if name == "rabbitmq" else Sql(name)


class Items(BaseHTTPRequestHandler):
    store = open_store(sys.argv[1])

    def answer(self) -> None:
        item = self.path[1:]
        try:
            if self.command == "PUT":
                self.store.put(item)
            status = 200 if self.command == "PUT" or self.store.has(item) else 404
        except Exception:  # The store is down, and each client library has its own errors for that.
            status = 503
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_PUT = do_GET = answer


HTTPServer(("", 8000), Items).serve_forever()
