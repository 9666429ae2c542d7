/** What the numbers of a conversation and its analysis are. Published types keep `number`, so that these names stay out of the API. */

/** The position of a frame in its `FrameList`. Where a frame can be missing, -1 stands for none. */
export type FrameIndex = number

/** Microseconds: a duration, or a time since the start of the list. */
export type Micros = number
