"""A durable queue with publisher confirms and manual acknowledgements."""
import contextlib
from typing import Callable, Iterator

import pika

ERRORS = (pika.exceptions.AMQPError, pika.adapters.utils.connection_workflow.AMQPConnectorException, OSError)


@contextlib.contextmanager
def open_channel() -> Iterator[pika.adapters.blocking_connection.BlockingChannel]:
    with pika.BlockingConnection(pika.URLParameters("amqp://broker?heartbeat=5")) as connection:
        channel = connection.channel()
        channel.queue_declare("orders", durable=True)
        yield channel


def publish(text: str) -> None:
    with open_channel() as channel:
        channel.confirm_delivery()
        channel.basic_publish("", "orders", text, pika.BasicProperties(delivery_mode=2))


def consume(handle: Callable[[str], None]) -> None:
    with open_channel() as channel:
        for delivery, _, body in channel.consume("orders"):
            handle(body.decode())
            channel.basic_ack(delivery.delivery_tag)
    raise ConnectionError("the broker cancelled the consumer")
