"""confluent-kafka (librdkafka) and kafka-python in the roles of the incidents. clients.mjs describes the arguments."""
import itertools
import logging
import random
import sys
import threading
import time

family, role, *pairs = sys.argv[1:]
options = dict(pair.split("=", 1) for pair in pairs)
topic = options["topic"]
topics = topic.split(",")
if "log" in options:
    logging.basicConfig(level=options["log"])
stopped = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), stopped.set()), daemon=True).start()


def ready(*_):
    print("ready", flush=True)


def records():
    if "bases" in options:
        # One record. zstd finds its repeats, but they are too far apart for gzip, which is slow on four letters.
        yield None, bytes(random.choices(b"ACGT", k=40_000)) * (int(options["bases"]) // 40_000)
        return
    for i in itertools.count():
        yield f"{options['client']}-{i}".encode(), f"item-{i}".encode()
        if stopped.wait(1 / int(options.get("rate", 3))):
            return


if family == "librdkafka":
    from confluent_kafka import Consumer, Producer

    config = {name: value for name, value in options.items() if "." in name}
    config |= {"bootstrap.servers": options["brokers"], "client.id": options["client"]}
    if role == "produce":
        producer = Producer(config)
        for key, value in records():
            producer.produce(random.choice(topics), value, key, on_delivery=lambda error, _: error or ready())
            producer.poll(0)
        producer.flush()
    else:
        consumer = Consumer({"group.id": options["group"], "auto.offset.reset": "earliest", **config})
        consumer.subscribe(topics, on_assign=lambda _, partitions: partitions and ready())
        while not stopped.is_set():
            message = consumer.poll(0.1)
            if message is not None and not message.error():
                time.sleep(int(options.get("workMs", 0)) / 1000)
        consumer.close()
else:
    from kafka import KafkaConsumer, KafkaProducer

    config = {"bootstrap_servers": options["brokers"].split(","), "client_id": options["client"]}
    if role == "produce":
        producer = KafkaProducer(**config)
        for key, value in records():
            producer.send(topic, value, key).add_callback(ready)
        producer.close()
    else:
        consumer = KafkaConsumer(topic, group_id=options.get("group"), auto_offset_reset="earliest", **config)
        while not stopped.is_set():
            if consumer.poll(500):
                ready()
        consumer.close()
