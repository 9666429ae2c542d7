// sarama or franz-go, as the first argument says, sends records of given sizes. send-sizes.ts describes the rest.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kgo"
)

type trial struct {
	topic      string
	key, value []byte
	headers    []kgo.RecordHeader
	settings   map[string]int
}

func main() {
	client, broker := os.Args[1], os.Args[2]
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if strings.HasSuffix(module.Path, "/"+client) {
			fmt.Println(">", strings.TrimPrefix(module.Version, "v"))
		}
	}
	send := map[string]func(string, trial) error{"sarama": sendBySarama, "franz-go": sendByFranz}[client]
	for _, text := range os.Args[3:] {
		if err := send(broker, parseTrial(text)); err != nil {
			fmt.Printf("> %T: %v\n", err, err)
		} else {
			fmt.Println("> ok")
		}
	}
}

func number(text string) int {
	value, err := strconv.Atoi(text)
	if err != nil {
		panic(err)
	}
	return value
}

func parseTrial(text string) trial {
	parts := strings.Split(text, ";")
	parsed := trial{topic: parts[0], value: make([]byte, number(parts[2])), settings: map[string]int{}}
	if parts[1] != "0" {
		parsed.key = make([]byte, number(parts[1]))
	}
	for header := range strings.FieldsSeq(parts[3]) {
		name, value, _ := strings.Cut(header, "=")
		parsed.headers = append(parsed.headers, kgo.RecordHeader{Key: strings.Repeat("h", number(name)), Value: make([]byte, number(value))})
	}
	for setting := range strings.FieldsSeq(parts[4]) {
		name, value, _ := strings.Cut(setting, "=")
		parsed.settings[name] = number(value)
	}
	return parsed
}

func sendBySarama(broker string, t trial) error {
	config := sarama.NewConfig()
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 0
	if limit, ok := t.settings["Producer.MaxMessageBytes"]; ok {
		config.Producer.MaxMessageBytes = limit
	}
	if limit, ok := t.settings["MaxRequestSize"]; ok {
		defer func(before int32) { sarama.MaxRequestSize = before }(sarama.MaxRequestSize)
		sarama.MaxRequestSize = int32(limit)
	}
	producer, err := sarama.NewSyncProducer([]string{broker}, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	message := &sarama.ProducerMessage{Topic: t.topic, Value: sarama.ByteEncoder(t.value)}
	if t.key != nil {
		message.Key = sarama.ByteEncoder(t.key)
	}
	for _, header := range t.headers {
		message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(header.Key), Value: header.Value})
	}
	_, _, err = producer.SendMessage(message)
	return err
}

// With the setting `earlier`, it first sends that many empty records.
func sendByFranz(broker string, t trial) error {
	options := []kgo.Opt{
		kgo.SeedBrokers(broker),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		// An idempotent producer never gives up a batch that may have been written.
		kgo.DisableIdempotentWrite(),
		kgo.RecordRetries(0),
	}
	if limit, ok := t.settings["ProducerBatchMaxBytes"]; ok {
		options = append(options, kgo.ProducerBatchMaxBytes(int32(limit)))
	}
	if limit, ok := t.settings["BrokerMaxWriteBytes"]; ok {
		options = append(options, kgo.BrokerMaxWriteBytes(int32(limit)))
	}
	client, err := kgo.NewClient(options...)
	if err != nil {
		return err
	}
	defer client.Close()
	for range t.settings["earlier"] {
		err = errors.Join(err, client.ProduceSync(context.Background(), &kgo.Record{Topic: t.topic}).FirstErr())
	}
	record := &kgo.Record{Topic: t.topic, Key: t.key, Value: t.value, Headers: t.headers}
	return errors.Join(err, client.ProduceSync(context.Background(), record).FirstErr())
}
