"""A topic with acknowledged writes, and offsets that are committed after the work."""
import functools
from typing import Callable

from confluent_kafka import OFFSET_STORED, Consumer, KafkaException, Producer, TopicPartition

ERRORS = (KafkaException,)
SETTINGS = {"bootstrap.servers": "broker:9092", "socket.timeout.ms": 5000, "reconnect.backoff.max.ms": 1000, "log_level": 0}


@functools.cache
def producer() -> Producer:
    return Producer(SETTINGS | {"acks": "all", "message.timeout.ms": 5000})


def publish(text: str) -> None:
    results = []
    producer().produce("orders", text, on_delivery=lambda error, message: results.append(error))
    while not results:
        producer().poll(0.05)
    if results[0]:
        raise KafkaException(results[0])


def consume(handle: Callable[[str], None]) -> None:
    consumer = Consumer(SETTINGS | {"group.id": "shipping", "enable.auto.commit": False, "auto.offset.reset": "earliest",
                                    "allow.auto.create.topics": True})
    consumer.assign([TopicPartition("orders", 0, OFFSET_STORED)])
    while True:
        message = consumer.poll(5)
        if message is not None and not message.error():
            handle(message.value().decode())
            consumer.commit(message)
