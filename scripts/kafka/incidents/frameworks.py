"""Python frameworks with their default settings. Each reads `topic` and writes `output`. clients.mjs describes the arguments."""
import asyncio
import os
import sys
import tempfile

framework, *pairs = sys.argv[1:]
options = dict(pair.split("=", 1) for pair in pairs)
brokers, group, topic, output = (options[name] for name in ("brokers", "group", "topic", "output"))


def ready(*_):
    print("ready", flush=True)


async def run_faust():
    """Counts each value in a table, which needs a repartition topic and a changelog."""
    import faust

    app = faust.App(group, broker=f"kafka://{brokers}", topic_partitions=2, web_enabled=False, web_host="localhost")
    counts = app.Table("counts", default=int)

    @app.agent(app.topic(topic, key_serializer="raw", value_serializer="raw"), sink=[app.topic(output)])
    async def count(stream):
        async for value in stream.group_by(lambda value: value[-1:], name="digit"):
            counts[value[-1]] += 1
            ready()
            yield counts[value[-1]]

    await app.start()
    await asyncio.Future()


async def run_faststream():
    """Three workers, which commit each record."""
    from faststream import AckPolicy
    from faststream.kafka import KafkaBroker

    broker = KafkaBroker(brokers, logger=None)

    @broker.subscriber(topic, group_id=group, max_workers=3, ack_policy=AckPolicy.ACK)
    @broker.publisher(output)
    async def handle(value: str):
        ready()
        return value.upper()

    await broker.start()
    await asyncio.Future()


async def run_bytewax():
    """It has a consumer for each partition, and keeps its offsets to itself."""
    from bytewax import operators
    from bytewax.connectors.kafka import operators as kafka
    from bytewax.dataflow import Dataflow
    from bytewax.testing import run_main

    flow = Dataflow(group)
    records = kafka.input("in", flow, brokers=[brokers], topics=[topic]).oks
    kafka.output("out", operators.inspect("ready", records, ready), brokers=[brokers], topic=output)
    run_main(flow)


# Faust writes to the working directory.
os.chdir(tempfile.mkdtemp())
asyncio.run({"faust": run_faust, "faststream": run_faststream, "bytewax": run_bytewax}[framework]())
