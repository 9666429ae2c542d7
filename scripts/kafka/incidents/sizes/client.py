"""librdkafka sends records of given sizes. send-sizes.ts describes the arguments and the output."""
import sys

from confluent_kafka import KafkaException, Producer, libversion


def send(broker: str, trial: str) -> str:
    topic, key, value, headers, settings = trial.split(";")
    config = dict(setting.split("=") for setting in settings.split())
    producer = Producer({"bootstrap.servers": broker, "retries": 0, "log_level": 0, **config})
    sizes = [header.split("=") for header in headers.split()]
    errors = []
    try:
        producer.produce(
            topic,
            key=bytes(int(key)) or None,
            value=bytes(int(value)),
            headers=[("h" * int(name), bytes(int(size))) for name, size in sizes],
            on_delivery=lambda error, _: errors.append(error),
        )
    except KafkaException as error:
        return f"not sent: {error}"
    producer.flush()
    return "ok" if errors[0] is None else f"sent: {errors[0]!r}"


print(">", libversion()[0])
for trial in sys.argv[2:]:
    print(">", send(sys.argv[1], trial))
