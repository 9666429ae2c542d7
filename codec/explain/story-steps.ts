/** Written by app/text/story-steps.landing.test.ts from the stories. Do not edit. */

/** The first story step that shows each error, by its name or its condition. */
// prettier-ignore
export const STORY_STEPS_BY_ERROR: Readonly<Record<string, { title: string; step: number; href: string }>> = {
  'OFFSET_OUT_OF_RANGE': {"title":"Where does a consumer start, and what is lag?","step":10,"href":"learn/lag/#out-of-range"},
  'UNKNOWN_TOPIC_OR_PARTITION': {"title":"How is a controller elected, and how does a new topic reach the brokers?","step":11,"href":"learn/kraft/#describe"},
  'NOT_LEADER_OR_FOLLOWER': {"title":"How does a client find the new leader?","step":6,"href":"learn/leader-change/#not-leader"},
  'MESSAGE_TOO_LARGE': {"title":"What do linger.ms and batch.size do, and which partition does a key get?","step":7,"href":"learn/batching/#too-large"},
  'NETWORK_EXCEPTION': {"title":"Why is a retried record stored once?","step":4,"href":"learn/retry/#lost"},
  'NOT_COORDINATOR': {"title":"What happens when a second consumer joins?","step":1,"href":"learn/group/#find"},
  'NOT_ENOUGH_REPLICAS': {"title":"What does acks=all wait for?","step":7,"href":"learn/replication/#last-follower"},
  'ILLEGAL_GENERATION': {"title":"What happens when a second consumer joins?","step":6,"href":"learn/group/#generation"},
  'UNKNOWN_MEMBER_ID': {"title":"Why is my consumer thrown out of its group?","step":5,"href":"learn/evicted/session/#commit-fails"},
  'REBALANCE_IN_PROGRESS': {"title":"What happens when a second consumer joins?","step":4,"href":"learn/group/#heartbeat"},
  'UNSUPPORTED_SASL_MECHANISM': {"title":"What crosses the wire in PLAIN and SCRAM?","step":2,"href":"learn/sasl/#handshake"},
  'ILLEGAL_SASL_STATE': {"title":"What crosses the wire in PLAIN and SCRAM?","step":1,"href":"learn/sasl/#versions"},
  'OUT_OF_ORDER_SEQUENCE_NUMBER': {"title":"Why is a retried record stored once?","step":7,"href":"learn/retry/#next"},
  'INVALID_PRODUCER_EPOCH': {"title":"Why does a consumer wait, and why do offsets skip?","step":10,"href":"learn/transaction/#fenced"},
  'CONCURRENT_TRANSACTIONS': {"title":"Why does a consumer wait, and why do offsets skip?","step":9,"href":"learn/transaction/#takeover"},
  'SASL_AUTHENTICATION_FAILED': {"title":"What crosses the wire in PLAIN and SCRAM?","step":7,"href":"learn/sasl/#refused"},
  'FENCED_LEADER_EPOCH': {"title":"How does a client find the new leader?","step":4,"href":"learn/leader-change/#fenced"},
  'MEMBER_ID_REQUIRED': {"title":"What happens when a second consumer joins?","step":2,"href":"learn/group/#member-id"},
  'PRODUCER_FENCED': {"title":"Why does a consumer wait, and why do offsets skip?","step":10,"href":"learn/transaction/#fenced"},
  'record-too-large': {"title":"What do linger.ms and batch.size do, and which partition does a key get?","step":9,"href":"learn/batching/#never-sent"},
  'poll-timeout': {"title":"Why is my consumer thrown out of its group?","step":4,"href":"learn/evicted/#leave"},
  'session-timeout': {"title":"Why is my consumer thrown out of its group?","step":3,"href":"learn/evicted/session/#removed"},
  'no-offset': {"title":"Where does a consumer start, and what is lag?","step":2,"href":"learn/lag/#latest"},
  'delivery-timeout': {"title":"Why does bootstrap work, but producing fail?","step":5,"href":"learn/bootstrap/#timeout"},
  'unknown-host': {"title":"Why does bootstrap work, but producing fail?","step":3,"href":"learn/bootstrap/#refused"},
  'connection-refused': {"title":"Why does bootstrap work, but producing fail?","step":3,"href":"learn/bootstrap/#refused"},
  'no-connection': {"title":"Why does bootstrap work, but producing fail?","step":3,"href":"learn/bootstrap/#refused"},
}
