/** Errors that only share groups and streams groups have. */
import type { ErrorTable } from './error-notes.ts'

export const SHARE_STREAMS_ERRORS: ErrorTable = {
  INVALID_RECORD_STATE: {
    api: 'ShareAcknowledge',
    causes: [
      {
        title: 'Processing took longer than the record’s lock',
        detail: 'The record became available again, and another member may have it.',
        settings: ['group.share.record.lock.duration.ms'],
      },
    ],
  },
  SHARE_SESSION_NOT_FOUND: {
    api: 'ShareFetch',
    routine: 'often-routine',
    causes: [
      {
        title: 'The connection closed, or the broker restarted',
        detail: 'A share session ends with its connection. Acknowledgements in the refused request are not applied.',
      },
    ],
  },
  INVALID_SHARE_SESSION_EPOCH: {
    api: 'ShareFetch',
    routine: 'often-routine',
    causes: [{ title: 'A request or its response was lost', detail: 'Consumer and broker then count differently.' }],
  },
  SHARE_SESSION_LIMIT_REACHED: {
    api: 'ShareFetch',
    causes: [
      {
        title: 'Too many share consumers fetch from this broker',
        detail: 'Each share consumer has one session on the broker.',
        settings: ['group.share.max.share.sessions'],
      },
    ],
  },
  FENCED_STATE_EPOCH: {
    api: 'WriteShareGroupState',
    routine: 'often-routine',
    causes: [
      {
        title: 'The partition’s state was initialized again',
        detail: 'That happens when the share group’s offsets are reset. The leader still had the earlier state.',
      },
    ],
  },
  STREAMS_INVALID_TOPOLOGY: {
    api: 'StreamsGroupHeartbeat',
    causes: [
      {
        title: 'The topology uses a topic that is not allowed',
        detail: 'The topology names an internal topic of Kafka, or a topic with an invalid name.',
      },
    ],
  },
  STREAMS_INVALID_TOPOLOGY_EPOCH: {
    causes: [
      {
        title: 'Reserved for topology updates',
        detail:
          'Kafka 4.4 does not return this error. A member that joins with a changed topology gets INVALID_REQUEST.',
      },
    ],
  },
  STREAMS_TOPOLOGY_FENCED: {
    causes: [
      {
        title: 'Reserved for topology updates',
        detail: 'Kafka 4.4 does not return this error. A member with an older topology gets the status STALE_TOPOLOGY.',
      },
    ],
  },
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: {
    api: 'StreamsGroupTopologyDescriptionUpdate',
    causes: [
      {
        title: 'The broker’s plug-in for topology descriptions failed',
        settings: ['group.streams.topology.description.plugin.class'],
      },
    ],
  },
}
