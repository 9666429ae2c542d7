// franz-go and sarama in the roles of the incidents. clients.mjs describes the arguments.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

var options = map[string]string{"rate": "3"}

func main() {
	for _, pair := range os.Args[3:] {
		name, value, _ := strings.Cut(pair, "=")
		options[name] = value
	}
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	run := map[string]func(context.Context, string, []string){"franz-go": runFranz, "sarama": runSarama}[os.Args[1]]
	run(ctx, os.Args[2], strings.Split(options["brokers"], ","))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func report(err error) {
	if err == nil {
		fmt.Println("ready")
	} else {
		fmt.Println(err)
	}
}

func eachRecord(ctx context.Context, send func(key, value []byte)) {
	for i := 0; ctx.Err() == nil; i++ {
		send(fmt.Append(nil, "key-", i), fmt.Append(nil, "item-", i))
		time.Sleep(time.Second / time.Duration(must(strconv.Atoi(options["rate"]))))
	}
}

// `password`: log in with PLAIN.
func runFranz(ctx context.Context, role string, brokers []string) {
	config := []kgo.Opt{kgo.SeedBrokers(brokers...), kgo.ClientID(options["client"]), kgo.DefaultProduceTopic(options["topic"])}
	if password := options["password"]; password != "" {
		config = append(config, kgo.SASL(plain.Auth{User: "shop", Pass: password}.AsMechanism()))
	}
	if role == "consume" {
		config = append(config, kgo.ConsumerGroup(options["group"]), kgo.ConsumeTopics(options["topic"]))
	}
	client := must(kgo.NewClient(config...))
	defer client.Close()
	if role == "produce" {
		eachRecord(ctx, func(key, value []byte) {
			client.Produce(ctx, kgo.KeySliceRecord(key, value), func(_ *kgo.Record, err error) { report(err) })
		})
	}
	for ctx.Err() == nil {
		report(client.PollFetches(ctx).Err())
	}
}

// `refresh`: fetch metadata before each record.
func runSarama(ctx context.Context, role string, brokers []string) {
	config := sarama.NewConfig()
	config.ClientID = options["client"]
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	client := must(sarama.NewClient(brokers, config))
	defer client.Close()
	topic := options["topic"]
	if role == "produce" {
		producer := must(sarama.NewSyncProducerFromClient(client))
		defer producer.Close()
		eachRecord(ctx, func(key, value []byte) {
			if options["refresh"] != "" {
				client.RefreshMetadata(topic)
			}
			_, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Key: sarama.ByteEncoder(key), Value: sarama.ByteEncoder(value)})
			report(err)
		})
		return
	}
	group := must(sarama.NewConsumerGroupFromClient(options["group"], client))
	defer group.Close()
	for ctx.Err() == nil {
		group.Consume(ctx, []string{topic}, handler{})
	}
}

type handler struct{}

func (handler) Setup(sarama.ConsumerGroupSession) error   { report(nil); return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		session.MarkMessage(message, "")
	}
	return nil
}
